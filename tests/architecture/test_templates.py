"""Templates: all used, no inline script or style, no overlong lines."""

import re

from tests.architecture.templates_helpers import ROOT, TEMPLATES, short

MAX_LINE_LENGTH = 160
SOURCES = [
    path.read_text(encoding="utf-8")
    for pattern in ("*.py", "templates/**/*.html", "templates/**/*.txt")
    for path in (ROOT / "boucle").rglob(pattern)
]
FOUND_BY_ALLAUTH = ("account/", "mfa/", "socialaccount/", "allauth/", "usersessions/", "429.html")
FOUND_BY_CONVENTION = (*FOUND_BY_ALLAUTH, "site/errors/", "site/texts/guide_")  # named after a status, or a role
QUOTED_NAME = re.compile(r"""["'}]([\w/.-]+)(?=["'{])""")


def test_every_template_is_used() -> None:
    quoted = {name for source in SOURCES for name in QUOTED_NAME.findall(source)}
    names = [name for name in map(short, TEMPLATES) if not name.startswith(FOUND_BY_CONVENTION)]
    assert [name for name in names if not is_named(name, quoted)] == []


def is_named(name: str, quoted: set[str]) -> bool:
    """Code gives the whole name, or joins two parts of it, as in `f"plans/law/{template}.html"`."""
    spellings = {name, name.partition(".")[0]}
    halves = ({each[:cut], each[cut:]} for each in spellings for cut in range(len(each)))
    return name in quoted or any(pair <= quoted for pair in halves)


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
