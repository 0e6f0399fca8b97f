"""On the laptop, the components disable the forms that it would refuse, and date the others."""

import re

import pytest
from django.template import Context, Template

from boucle.foundation.core import viewer
from boucle.site.access import controls, routes
from tests.architecture.templates_helpers import TEMPLATES, short

# The laptop accepts what these pages post.
ALWAYS_ACCEPTED = (
    *("crisis/news/", "crisis/shelters/", "crisis/team/", "initiatives/", "mutual_aid/", "tasks/"),
    *("demo/", "server/busy", "standby/laptop"),
)


@pytest.mark.parametrize("source", ["{% post_form target %}<input>{% endpost_form %}", '{% post_button "Go" target %}'])
@pytest.mark.parametrize(
    ("path", "target", "is_accepted"),
    [
        ("/state/", "", False),
        ("/state/", "/room/1/log/?back=overview#line", True),
        ("/room/1/log/", "?back=overview", True),
        ("/room/1/log/", "standby:overview", False),
        ("/room/1/signals/", "", True),  # its buttons mark signals as read
    ],
)
def test_a_form_is_disabled_or_dated_only_on_the_laptop(rf, source, path, target, is_accepted):
    request = rf.get(path)
    context = Context({"target": target, "csrf_token": "token"})
    with viewer.render_for(request):
        on_site = Template(source).render(context)
        controls.mark_on_laptop(request, last_exchange="noon")
        on_laptop = Template(source).render(context)
    assert 'value="token"' in on_site and "disabled" not in on_site and "exchange_key" not in on_site
    assert ("<fieldset disabled" in on_laptop) != is_accepted
    assert ('name="exchange_key" value="noon"' in on_laptop) == is_accepted


def test_a_form_that_the_laptop_may_refuse_is_a_component():
    for path in TEMPLATES:
        for tag in re.findall(r'<form[^>]*method="post"[^>]*>', path.read_text(encoding="utf-8")):
            if route := re.search(r"action=\"{% url '(?:(\w+):)?(\w+)'", tag):
                assert route[2] in routes.ON_LAPTOP.get(route[1] or "", "").split(), path
            else:
                assert short(path).startswith(ALWAYS_ACCEPTED), path
