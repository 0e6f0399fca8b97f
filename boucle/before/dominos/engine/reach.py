"""Find the nodes of a network that no working link connects to a source.

The caller passes these nodes to the simulation as outages. Ordinary dependencies cannot model such a network: two nodes
that each need "any neighbour" would keep each other up after losing the source.
"""

from collections.abc import Sequence

import numpy as np
import scipy

from boucle.before.dominos.engine.model import Flags, Longs


def unsupplied(count: int, links: Longs, in_service: Flags, sources: Sequence[int]) -> Flags:
    """Return a mask of the nodes that no source can reach. Each row of `links` is an undirected edge."""
    used = links[in_service]
    graph = scipy.sparse.coo_array((np.ones(len(used), np.int8), (used[:, 0], used[:, 1])), (count, count))
    _, component = scipy.sparse.csgraph.connected_components(graph, directed=False)
    alive = np.zeros(count, bool)
    alive[component[np.asarray(sources, np.int64)]] = True
    found: Flags = ~alive[component]
    return found
