"""Network reachability: a node is supplied if links in service connect it to a source.

Gates cannot express this, as two nodes needing "any neighbour" would keep each other up. Unsupplied nodes become the
outages of a run.
"""

from collections.abc import Sequence

import numpy as np
import scipy

from boucle.before.dominos.engine.model import Flags, Longs


def unsupplied(count: int, links: Longs, in_service: Flags, sources: Sequence[int]) -> Flags:
    """Flag the nodes that no source reaches. `links` has one undirected (from, to) row per link."""
    used = links[in_service]
    graph = scipy.sparse.coo_array((np.ones(len(used), np.int8), (used[:, 0], used[:, 1])), (count, count))
    _, component = scipy.sparse.csgraph.connected_components(graph, directed=False)
    alive = np.zeros(count, bool)
    alive[component[np.asarray(sources, np.int64)]] = True
    found: Flags = ~alive[component]
    return found
