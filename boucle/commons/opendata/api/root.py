"""The NinjaAPI instance, with its renderer, error handlers and routers."""

from typing import Any

from django.http import HttpRequest
from ninja import NinjaAPI
from ninja.renderers import BaseRenderer

from boucle.commons.opendata.api import fiches, follow, lookups, problems
from boucle.commons.opendata.exports import json_page


class OrjsonRenderer(BaseRenderer):
    media_type = "application/json"

    def render(self, request: HttpRequest, data: Any, *, response_status: int) -> Any:
        return json_page.encode_json(data)


api = NinjaAPI(
    title="Boucle",
    version="1",
    urls_namespace="api-1",
    docs_url=None,  # we serve our own page at /api/, because django-ninja's needs inline scripts
    openapi_url=None,
    renderer=OrjsonRenderer(),
)
problems.register_handlers(api)
api.add_router("", fiches.router)
api.add_router("", follow.router)
api.add_router("", lookups.router)
