"""The CSS embedded in each tile, in the site's light and dark colours.

A tile is 256 pixels wide at its own zoom, and twice as wide at the next. Media queries on the tile's width keep labels
the same size on screen, and reveal more labels as the tile grows.
"""

from functools import cache

from boucle.foundation.territories.basemap.kinds import ROADS, SURFACES, TILE_SIZE, WIDTHS, ZOOMS, Kind

LIGHT_COLOURS = {
    "land": "#f1ede4",
    "wood": "#d6e4ca",
    "green": "#e2edd6",
    "water": "#b9d7e3",
    "building": "#e2dbcd",
    "wall": "#cfc6b5",
    "edge": "#c2b8a5",
    "street": "#ffffff",
    "main": "#fbe9bd",
    "great": "#f6d29b",
    "path": "#b5a88f",
    "rail": "#8b919b",
    "ink": "#1d2129",
    "soft": "#535a66",
    "blue": "#27577a",
}
DARK_COLOURS = {
    "land": "#181c21",
    "wood": "#1b2b20",
    "green": "#203126",
    "water": "#17394a",
    "building": "#2a313a",
    "wall": "#38404b",
    "edge": "#0f1215",
    "street": "#3e4651",
    "main": "#5c5337",
    "great": "#6f5a35",
    "path": "#5b5f62",
    "rail": "#6f7680",
    "ink": "#eceae4",
    "soft": "#b4bac4",
    "blue": "#9ccbe4",
}
KIND_COLOURS = {
    Kind.WOOD: "wood",
    Kind.GREEN: "green",
    Kind.WATER: "water",
    Kind.BUILDING: "building",
    Kind.STREAM: "water",
    Kind.RIVER: "water",
    Kind.PATH: "path",
    Kind.SERVICE: "street",
    Kind.RAILWAY: "rail",
    Kind.STREET: "street",
    Kind.TERTIARY: "street",
    Kind.SECONDARY: "main",
    Kind.PRIMARY: "main",
    Kind.MOTORWAY: "great",
}
FONT = 'system-ui,-apple-system,"Segoe UI",Roboto,"Noto Sans","Liberation Sans",sans-serif'
FONT_SIZE = 11.5  # pixels, for street names
LABEL_STYLES = {"city": ("a", 1.6), "town": ("b", 1.4), "village": ("c", 1.2), "quarter": ("d", 1), "water": ("e", 1)}


def get_casing_width(zoom: int) -> int:
    """Return the road outline's width in tile units; 0 where roads are thin."""
    return {14: 3, 16: 5}.get(zoom, 0)


@cache
def build_tile_css(zoom: int) -> str:
    rules = [
        f":root{{{_format_css_variables(LIGHT_COLOURS)}}}@media(prefers-color-scheme:dark){{:root{{{_format_css_variables(DARK_COLOURS)}}}}}"
    ]
    rules.append("path{fill:none;stroke-linejoin:round;stroke-linecap:round}.l{fill:var(--land)}")
    rules.append(".u{stroke:var(--edge);stroke-width:6;opacity:.5}")
    for kind, colour in KIND_COLOURS.items():
        width = 0 if kind in SURFACES else WIDTHS[kind][ZOOMS.index(zoom)]
        if kind in SURFACES:
            rules.append(f".k{kind:d}{{fill:var(--{colour})}}")
        elif width:
            rules.append(f".k{kind:d}{{stroke:var(--{colour});stroke-width:{width}}}")
            if get_casing_width(zoom) and kind in ROADS:
                rules.append(f".e{kind:d}{{stroke:var(--edge);stroke-width:{width + 2 * get_casing_width(zoom)}}}")
    if zoom == ZOOMS[-1]:
        rules.append(f".k{Kind.BUILDING:d}{{stroke:var(--wall);stroke-width:2}}")
        rules.append(f".k{Kind.PATH:d}{{stroke-dasharray:16 14}}")
    return "".join(rules) + _build_label_css(zoom)


def _format_css_variables(colours: dict[str, str]) -> str:
    return ";".join(f"--{name}:{colour}" for name, colour in colours.items())


def _build_label_css(zoom: int) -> str:
    """Return the CSS that sizes a tile's labels. Classes `h1` to `h3` hide labels until the tile is enlarged."""
    pixel = TILE_SIZE // 256
    rules = [
        f"text{{font:500 1em {FONT};text-anchor:middle;dominant-baseline:central;fill:var(--ink);"
        "stroke:var(--land);stroke-width:.28em;stroke-linejoin:round;paint-order:stroke}"
        f"svg{{font-size:{FONT_SIZE * pixel:g}px}}.h1,.h2,.h3{{display:none}}"
    ]
    rules += [f".{css_class} text{{font-size:{size}em}}" for css_class, size in LABEL_STYLES.values() if size != 1]
    rules.append(".a text,.b text,.c text{font-weight:650}.d text{fill:var(--soft);letter-spacing:.06em}")
    rules.append(".e text{fill:var(--blue);font-style:italic}")
    deeper = 3 if zoom == ZOOMS[-1] else 1
    for step in range(1, deeper + 1):
        size = (FONT_SIZE + step) * pixel / 2**step
        rules.append(f"@media(min-width:{180 * 2**step}px){{svg{{font-size:{size:g}px}}.h{step}{{display:inline}}}}")
    return "".join(rules)
