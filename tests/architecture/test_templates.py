"""Templates: all used, no inline script or style, no overlong lines."""

import re

from tests.architecture.templates_helpers import ROOT, TEMPLATES, short

MAX_LINE_LENGTH = 160
SOURCES = [
    path.read_text(encoding="utf-8")
    for pattern in ("*.py", "templates/**/*.html", "templates/**/*.txt")
    for path in (ROOT / "boucle").rglob(pattern)
]


def is_found_by_convention(name: str) -> bool:
    """allauth looks its own templates up by name."""
    return name.startswith(("account/", "mfa/", "socialaccount/", "allauth/", "usersessions/"))


def test_every_template_is_used() -> None:
    everything = "\n".join(SOURCES)
    unused = [
        short(path)
        for path in TEMPLATES
        if short(path) not in everything
        and not is_found_by_convention(short(path))
        and not is_built_dynamically(short(path))
    ]
    assert unused == []


def is_built_dynamically(name: str) -> bool:
    """Whether the name is built from a prefix and a variable, with the folder or the rest of the path named in code."""
    rest = name.partition("/")[2].removesuffix(".html")
    if "/" in rest and any(f'"{rest}"' in source for source in SOURCES):
        return True
    folder = name.rsplit("/", 1)[0] + "/"
    return any(f'"{folder}' in source and "{" in source for source in SOURCES if folder in source)


def test_no_template_line_is_too_long() -> None:
    long = [
        f"{short(path)}:{number}"
        for path in TEMPLATES
        for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1)
        if len(line) > MAX_LINE_LENGTH
    ]
    assert long == []


def test_no_template_has_an_inline_style_or_handler() -> None:
    bad = re.compile(r"""\s(style|on[a-z]+)\s*=\s*["']""")
    guilty = [short(path) for path in TEMPLATES if bad.search(path.read_text(encoding="utf-8"))]
    assert guilty == []


def test_no_template_has_an_inline_script() -> None:
    script = re.compile(r"<script(?![^>]*\bsrc=)(?![^>]*type=\"application/(json|ld\+json)\")[^>]*>")
    assert [short(path) for path in TEMPLATES if script.search(path.read_text(encoding="utf-8"))] == []


def test_no_template_loads_external_resources() -> None:
    outside = re.compile(r"""<(script|img|link|iframe|source)[^>]*\b(src|href)=["'](https?:)?//""")
    assert [short(path) for path in TEMPLATES if outside.search(path.read_text(encoding="utf-8"))] == []


def test_no_page_sets_the_no_referrer_policy() -> None:
    """With `no-referrer`, browsers post `Origin: null`, which is rejected.

    URLs still do not leak to other sites: see SECURE_REFERRER_POLICY.
    """
    assert [source[:200] for source in SOURCES if "no-referrer" in source or 'name="referrer"' in source] == []
