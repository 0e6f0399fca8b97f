"""A URL resolver that skips the routes that cannot match. Django tries each of several hundred in turn."""

from functools import cache, cached_property

from django.urls import ResolverMatch, URLPattern, URLResolver
from django.urls.resolvers import RoutePattern

Route = URLPattern | URLResolver


class IndexedResolver(URLResolver):
    """Includes routes without a prefix, and tries only those that may start with the path's first segment, in order."""

    def __init__(self, routes: list[Route]) -> None:
        super().__init__(RoutePattern(""), routes)

    def resolve(self, path: str) -> ResolverMatch:
        narrowed = self._by_segment.get(path.partition("/")[0])
        return narrowed.resolve(path) if narrowed else super().resolve(path)

    @cached_property
    def _by_segment(self) -> dict[str, URLResolver]:
        return {segment: _narrow(self, segment) for segment in _list_segments(self) if segment is not None}


@cache
def _list_segments(route: Route) -> set[str | None]:
    """Return the first segments that a route can match. None stands for any segment."""
    if isinstance(route, URLResolver) and not str(route.pattern):
        return {segment for each in route.url_patterns for segment in _list_segments(each)}
    segment, slash, _rest = str(route.pattern).partition("/")
    is_whole = bool(slash) or isinstance(route, URLPattern)
    return {segment if is_whole and isinstance(route.pattern, RoutePattern) and "<" not in segment else None}


def _narrow(resolver: URLResolver, segment: str) -> URLResolver:
    routes = [
        _narrow(each, segment) if isinstance(each, URLResolver) and not str(each.pattern) else each
        for each in resolver.url_patterns
        if _list_segments(each) & {segment, None}
    ]
    return URLResolver(resolver.pattern, routes, resolver.default_kwargs, resolver.app_name, resolver.namespace)
