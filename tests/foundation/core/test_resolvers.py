"""The indexed resolver finds the same views as Django's."""

import uuid

from django.urls import Resolver404, URLResolver, get_resolver
from django.urls.resolvers import RegexPattern

from config import urls
from tests.docs.surface import list_routes


def describe_match(resolver, path):
    try:
        match = resolver.resolve(path)
    except Resolver404:
        return None
    return match.func, match.view_name, match.app_names, match.route, match.kwargs


def test_every_route_resolves_as_without_the_index():
    plain = URLResolver(RegexPattern("^/"), urls.routes)
    routes = ["/" + route.lstrip("/") for route in list_routes()]
    paths = {route.replace("*", value) for route in routes for value in ("12", str(uuid.uuid4()))}
    expected = {path: describe_match(plain, path) for path in (*paths, "/nowhere/", "/t", "//")}
    assert {path: describe_match(get_resolver(), path) for path in expected} == expected
    assert sum(map(bool, expected.values())) > len(routes) / 2
