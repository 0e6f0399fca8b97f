"""SQL written by hand is run on both engines at each push."""

from tests import engines


def test_each_package_with_raw_sql_lists_the_tests_that_run_it() -> None:
    written = {
        "/".join(path.relative_to(engines.ROOT).parts[:3])
        for path in (engines.ROOT / "boucle").rglob("*.py")
        if "migrations" not in path.parts and engines.WRITTEN_SQL.search(path.read_text("utf-8"))
    }
    assert written == set(engines.SQL_OF_OUR_OWN)


def test_the_listed_engine_tests_exist() -> None:
    named = [path for paths in engines.SQL_OF_OUR_OWN.values() for path in paths] + list(engines.END_TO_END)
    for entry in (*named, *engines.REPEATS):
        path, _, test = entry.partition("[")[0].partition("::")
        assert (engines.ROOT / path).exists(), entry
        assert not test or f"def {test}(" in (engines.ROOT / path).read_text("utf-8"), entry
