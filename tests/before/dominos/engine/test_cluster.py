"""The same computations on a real local cluster."""

from collections.abc import Iterator
from typing import Any

import pytest

from boucle.before.dominos.engine import cases, draws, parallel, ranking
from boucle.before.dominos.runs import cluster as runs_cluster
from tests.before.dominos.engine.rankings_helpers import evening, valley

pytestmark = pytest.mark.slow

DAY = 24 * 60


@pytest.fixture(scope="module")
def cluster() -> Iterator[Any]:
    from distributed import Client, LocalCluster  # slow to load: only by the worker that needs it

    with (
        LocalCluster(n_workers=2, threads_per_worker=1, processes=False, dashboard_address=None) as machines,
        Client(machines) as client,
    ):
        yield client


def times(shared: int, task: int) -> int:
    return shared * task


@pytest.mark.parametrize("workers", [1, 2])
def test_results_are_returned_in_task_order(workers: int) -> None:
    assert parallel.parallel_map(times, 3, [5, 1, 4], workers=workers) == [15, 3, 12]
    assert parallel.parallel_map(times, 3, [], workers=workers) == []


def test_a_cluster_does_not_change_the_results(cluster: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(draws, "MAX_BATCH_CELLS", 120)
    monkeypatch.setattr(cases, "MAX_BATCH_CELLS", 30)
    model = valley()
    assert parallel.parallel_map(times, 3, [5, 1, 4], cluster=cluster) == [15, 3, 12]
    alone = draws.draw(model, evening(), DAY, 60, seed=3)
    assert draws.draw(model, evening(), DAY, 60, seed=3, cluster=cluster).total.tolist() == alone.total.tolist()
    assert ranking.single(model, DAY, cluster=cluster) == ranking.single(model, DAY)


def test_only_large_runs_go_to_the_configured_cluster(cluster, settings, closed_port, monkeypatch):
    settings.BOUCLE = {**settings.BOUCLE, "DASK": cluster.scheduler.address}
    with runs_cluster.connect(services=10, draws=1000) as client:
        assert client is None
    with runs_cluster.connect(services=1000, draws=1000) as client:
        assert client.submit(times, 6, 7).result() == 42
    monkeypatch.setattr(runs_cluster, "CONNECT_SECONDS", 0.2)
    settings.BOUCLE = {**settings.BOUCLE, "DASK": f"tcp://127.0.0.1:{closed_port}"}
    with runs_cluster.connect(services=1000, draws=1000) as client:
        assert client is None
