"""Template tag for the maps' tile configuration."""

from django import template

from boucle.foundation.territories.basemap import tile_source

register = template.Library()
register.simple_tag(tile_source.get_tile_config)
