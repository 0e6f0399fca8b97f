"""The places where the code cuts a list short, and what a page shows once its list is too long.

No scene is long enough for every limit. So a paginator is told that it has more rows, and another limit is lowered.
"""

import ast
import functools
import importlib
import re
import sys
from collections import defaultdict
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from unittest import mock

from django.core.paginator import Page, Paginator
from django.template import engines
from django.template.loaders.filesystem import Loader

import boucle

SOURCE = Path(boucle.__file__).parent
TEMPLATE_SLICE = re.compile(r"""\|slice:["']:(\d+)["']""")
TAG = re.compile(r"{%.*?%}|{{.*?}}", re.DOTALL)
ADDED_ROWS = 7000  # more than any page holds
MONITOR = 4  # an id that `sys.monitoring` leaves free


@dataclass(frozen=True)
class Constant:
    """A module's constant, at which it slices a list."""

    module: str
    expression: str

    def __str__(self):
        return f"{self.module.removeprefix('boucle.')}:{self.expression}"

    def set_to(self, size):
        *path, name = self.expression.split(".")
        owner = functools.reduce(getattr, path, importlib.import_module(self.module))
        return mock.patch.object(owner, name, size)


@dataclass(frozen=True)
class TemplateSlice:
    """A number at which a template slices a list."""

    template: str
    number: str

    def __str__(self):
        return f"{self.template}:{self.number}"

    @contextmanager
    def set_to(self, size):
        """The number changes in every tag, since others count what is left or list the rest."""
        read = Loader.get_contents
        [cached] = engines["django"].engine.template_loaders

        def read_changed(loader, origin):
            source = read(loader, origin)
            if origin.template_name != self.template:
                return source
            return TAG.sub(lambda tag: re.sub(rf"\b{self.number}\b", str(size), tag[0]), source)

        with mock.patch.dict(cached.get_template_cache), mock.patch.object(Loader, "get_contents", read_changed):
            cached.get_template_cache.pop(self.template, None)
            yield


@dataclass(frozen=True)
class Pagination:
    """A call to `Paginator`."""

    file: str
    line: int

    def __str__(self):
        return f"{Path(self.file).relative_to(SOURCE)}:{self.line}"

    @contextmanager
    def lengthen(self):
        """Yield the pages that this call's paginators give, now that they count more rows than they have."""
        pages = []
        count, get_page = Paginator.count.real_func, Paginator._get_page

        def count_more(paginator):
            return count(paginator) + (ADDED_ROWS if paginator.made_by == self else 0)

        def note_page(paginator, *arguments):
            page = get_page(paginator, *arguments)
            if paginator.made_by == self:
                pages.append(page)
            return page

        counted = functools.cached_property(count_more)
        counted.__set_name__(Paginator, "count")
        with _signing_paginators(set()), mock.patch.multiple(Paginator, count=counted, _get_page=note_page):
            yield pages


def list_paginations():
    return {
        Pagination(str(path), node.lineno)
        for path, tree in _parse_source(r"Paginator\(")
        for node in ast.walk(tree)
        if isinstance(node, ast.Call) and ast.unparse(node.func) == "Paginator"
    }


@functools.cache
def map_constants():
    """Return the constants that bound a slice, by file. One named for a LENGTH cuts a text, not a list."""
    found = defaultdict(set)
    for path, tree in _parse_source(r"\[:.*[A-Z]{3}|islice\("):
        module = ".".join(path.relative_to(SOURCE.parent).with_suffix("").parts)
        names = {name for node in ast.walk(tree) for name in _list_bounds(node) if "LENGTH" not in name}
        found[str(path)] = {Constant(module, name) for name in names}
    return dict(found)


@functools.cache
def map_template_slices():
    """Return the slices of each template, by its name. One of a single row is a choice, not a limit."""
    found = {}
    for path in SOURCE.glob("**/templates/**/*.html"):
        name = path.as_posix().partition("/templates/")[2]
        numbers = set(TEMPLATE_SLICE.findall(path.read_text())) - {"1"}
        found[name] = {TemplateSlice(name, number) for number in numbers}
    return found


@contextmanager
def watching():
    """Yield a set, which gets the constants that the code goes through, and the paginations that a page shows."""
    met = set()
    constants, read_row, has_next = map_constants(), Page.__getitem__, Page.has_next

    def note_call(code, _offset):
        own = constants.get(code.co_filename, ())
        used = [each for each in own if each.expression.rpartition(".")[2] in code.co_names]
        met.update(used)
        return None if used else sys.monitoring.DISABLE

    def note_row(page, index):
        row = read_row(page, index)
        met.add(page.paginator.made_by)
        return row

    def note_pager(page):
        met.add(page.paginator.made_by)
        return has_next(page)

    sys.monitoring.use_tool_id(MONITOR, __name__)
    sys.monitoring.register_callback(MONITOR, sys.monitoring.events.PY_START, note_call)
    sys.monitoring.set_events(MONITOR, sys.monitoring.events.PY_START)
    try:
        with _signing_paginators(met), mock.patch.multiple(Page, __getitem__=note_row, has_next=note_pager):
            yield met
    finally:
        sys.monitoring.free_tool_id(MONITOR)


def list_template_slices(response):
    return {each for template in response.templates for each in map_template_slices().get(template.name, ())}


def _signing_paginators(met):
    create = Paginator.__init__

    def create_signed(paginator, *arguments, **options):
        caller = sys._getframe(1)
        paginator.made_by = Pagination(caller.f_code.co_filename, caller.f_lineno)
        create(paginator, *arguments, **options)
        if isinstance(paginator.object_list, range):  # its caller fetches the rows
            met.add(paginator.made_by)

    return mock.patch.object(Paginator, "__init__", create_signed)


def _parse_source(pattern):
    for path in SOURCE.rglob("*.py"):
        source = path.read_text()
        if re.search(pattern, source):
            yield path, ast.parse(source)


def _list_bounds(node):
    if isinstance(node, ast.Slice) and node.lower is None and node.upper is not None:
        bound = node.upper
    elif isinstance(node, ast.Call) and ast.unparse(node.func).endswith("islice"):
        bound = node.args[-1]
    else:
        return []
    return re.findall(r"(?<![\w.])(?:[a-z_]+\.)?[A-Z][A-Z_]+\b(?![.(])", ast.unparse(bound))
