"""A list, print or export that has more rows than it holds says so. A paginated one also leads to the rest.

The limits that may stay unsaid are in `cuts.UNSAID`, since the crawl does not try them.
"""

from tests.sweeps import cuts, limits, routes

# These files have a paginator that the crawl does not try.
UNSHOWN = {
    "its list is empty in the scene": """
        after/lessons/register/neighbours.py after/lessons/steps/views/dashboard.py foundation/tasks/views.py
        site/data_rights/views.py
    """,
    "the crawl does not open its tab": "commons/opendata/api/docs.py during/crisis/workspace/views/open_items.py",
}


def test_no_list_leaves_rows_out_without_saying_so(crawl):
    assert sorted(str(cut) for cut in crawl.long_lists if cut.fault) == []


def test_every_paginator_is_tried(crawl):
    untried = limits.list_paginations() - {cut.limit for cut in crawl.long_lists}
    assert {str(each).partition(":")[0] for each in untried} - routes.list_named(UNSHOWN) == set()


def test_limits_of_each_sort_are_tried(crawl):
    assert {type(cut.limit) for cut in crawl.long_lists} == {limits.Constant, limits.Pagination, limits.TemplateSlice}


def test_every_exception_is_still_a_limit():
    found = [*limits.map_constants().values(), *limits.map_template_slices().values()]
    assert routes.list_named(cuts.UNSAID) - {str(limit) for each in found for limit in each} == set()
