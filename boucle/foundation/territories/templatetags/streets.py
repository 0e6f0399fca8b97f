"""Template tags for the maps' tile configuration."""

from django import template

from boucle.foundation.territories.basemap import photos, tile_source

register = template.Library()
register.simple_tag(tile_source.get_tile_config)


@register.simple_tag(takes_context=True)
def get_staff_map(context: template.Context) -> dict[str, photos.Provider | None]:
    """Return what a map offers only on a staff page. The page's security policy then admits the photos' host."""
    request = context.get("request")
    if request is None or not getattr(request, "is_staff_route", False):
        return {}
    request.photo_provider = photos.get_provider()
    return {"photos": request.photo_provider}
