"""Template whitespace is stripped from pages."""

from pathlib import Path

import pytest
from django.template import Engine

from boucle.foundation.core import templates

SOURCE = """\
<ul class="plain{% if is_small %} small{% endif %}">
  {% for name in names %}
    <li>
      <a
        href="/"
        >
        {{ name }}
      </a>,
      who
      {% if is_late %}
        came late
      {% elif is_small %}
        came
      {% endif %}
      today
    </li>
  {% endfor %}
</ul>
"""


@pytest.fixture
def engine(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Engine:
    (tmp_path / "list.html").write_text(SOURCE, encoding="utf-8")
    (tmp_path / "list.txt").write_text(SOURCE, encoding="utf-8")
    monkeypatch.setattr(templates.Loader, "get_dirs", lambda self: [tmp_path])
    return Engine(loaders=["boucle.foundation.core.templates.Loader"])


def test_a_page_has_no_white_space_beside_a_block_and_one_space_in_a_line(engine: Engine) -> None:
    page = engine.render_to_string("list.html", {"names": ["Ana", "Li"], "is_small": True})
    lines = (f'<li><a href="/">{name}</a>, who came today</li>' for name in ("Ana", "Li"))
    assert page.strip() == f'<ul class="plain small">{"".join(lines)}</ul>'


def test_an_email_template_is_left_unchanged(engine: Engine) -> None:
    assert "\n      who\n" in engine.render_to_string("list.txt", {"names": ["Ana"]})


def test_a_template_is_left_unchanged_when_errors_display_its_lines(engine: Engine) -> None:
    engine.debug = True
    assert "\n      who\n" in engine.render_to_string("list.html", {"names": ["Ana"]})
