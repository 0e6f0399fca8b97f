"""No page, document or message of a site names an institution, a law or a default of the other country."""

import re
from pathlib import Path

import pytest
from django.conf import settings
from django.core import mail
from django.test import Client
from django.urls import reverse
from django.utils.translation import gettext, pgettext

from boucle.foundation.core import countries, languages
from boucle.foundation.lifecycle import jobs
from boucle.foundation.messages.jobs import send_all_due
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.territories.actions import open_territory
from config import translations
from tests.factories import contributions
from tests.sweeps import routes
from tests.sweeps.facts import build_real_town
from tests.sweeps.foreign_words import FOREIGN
from tests.sweeps.readings import read_text, walk_site
from tests.tiers import IS_EXHAUSTIVE, sample

pytestmark = [pytest.mark.essential, pytest.mark.slow, pytest.mark.usefixtures("db", "gateway")]
TOWNS = {"BE": "Esneux", "FR": "Nantua"}
OF_BOTH = {
    "the API is the same on every site": "opendata:openapi",
    "an author may choose any open licence": "library:propose library:new_session",
}
# The sources of messages that only a French site shows, by reason.
ONLY_IN_FRANCE = {
    "France's table, and the defaults that Belgium's replaces": "countries/france.py countries/table.py",
    "forms leave out the hazards, types and duties of the other country": (
        "situations/enums.py recovery/enums.py plans/enums.py dominos/wording.py law/deadlines.py"
    ),
    "only a French group writes an intermunicipal plan": (
        "adoption/approvals.py interview/group_forms.py printing/groups.py sections/command_posts.py "
        "entries/lines.html work/adopt.html"
    ),
    "a Belgian site cannot follow or import these French sources": (
        "risk_import.py sources/actions/levels.py sources/error_messages.py sources/presets.py sources/sources.html "
        "setup/forms.py setup/checklist.html"
    ),
    "a file may come under any licence": "opendata/forms.py",
    "the command line names the sources of both countries": "diagnostics.py",
    "the demo's towns": "boucle/demo/",
}
ONLY_IN_BELGIUM = {
    "Belgium's table": "countries/belgium.py",
    "only a Belgian plan has disciplines and the governor's approval": (
        "adoption/approvals.py plans/enums.py printing/annexes.py printing/documents.py"
    ),
    "only a Belgian crisis has a phase": "crisis/enums.py crisis/phases/",
    "a French site is not offered this source": "sources/presets.py",
}
OF_A_RECORD = ("/room/", "/s/", "/f/")  # the URLs of a commune's pages that do not name it
MARGIN = 40
PAGES_PER_ROUTE = 4 if IS_EXHAUSTIVE else 1


def read_everything(town, language, is_its_own=lambda url: True):
    """Yield each text with its route: what the public and an administrator who coordinates can open, then messages."""
    type(town.user).objects.filter(pk=town.user.pk).update(is_staff=True)
    town.client.defaults["HTTP_ACCEPT_LANGUAGE"] = language
    town.publish()
    public = ["/", reverse("site:territory", args=[town.place.slug]), reverse("offline:worker"), "/no-such-page/"]
    with town.flood() as board:
        staff = [board, reverse("site:setup"), reverse("plans:plan", args=[town.plan.slug])]
        for client, urls in ((Client(HTTP_ACCEPT_LANGUAGE=language), public), (town.client, staff)):
            pages = walk_site(client, urls, pages_per_route=PAGES_PER_ROUTE)
            yield from ((route, read_text(each)) for route, each in pages if is_its_own(each.wsgi_request.path))
        while jobs.process_outbox():
            pass
        send_all_due()
        yield from (("emails", f"{each.subject} {each.body}") for each in mail.outbox)
        yield from (("sms", each.text) for each in OutgoingSms.objects.all())


def list_foreign(texts, country):
    found = {}
    for route, text in texts:
        for each in FOREIGN[country].finditer(text) if route not in routes.list_named(OF_BOTH) else ():
            around = " ".join(text[max(each.start() - MARGIN, 0) : each.end() + MARGIN].split())
            found.setdefault((route, each[0]), f"{route}: {around}")
    return sorted(found.values())


@pytest.mark.parametrize("site", sample(["BE fr", "BE en", "FR fr"], ["BE fr"]))
def test_a_site_names_nothing_of_the_other_country(site):
    country, language = site.split()
    texts = list(read_everything(build_real_town(TOWNS[country], country), language))
    assert len({route for route, _text in texts}) > 150
    assert not (found := list_foreign(texts, country)), "\n".join(found)
    [own] = [words for code, words in FOREIGN.items() if code != country]
    assert any(own.search(text) for route, text in texts if route == "site:territory")


def test_a_belgian_commune_keeps_its_words_on_a_site_that_also_serves_france():
    town = build_real_town(TOWNS["BE"], "BE")
    open_territory(territory=contributions.commune())
    texts = read_everything(town, "fr", lambda url: town.place.slug in url or url.startswith(OF_A_RECORD))
    assert not (found := list_foreign(texts, "BE")), "\n".join(found)


def test_no_template_asks_which_country_it_is_in():
    asks = re.compile(r"""\{%[^%]*(country|emergency)[\w.]* *(==|!=|in) *["'](fr|be)["']""", re.IGNORECASE)
    templates = Path(settings.ROOT, "boucle").rglob("templates/**/*.*")
    assert [each.name for each in templates if asks.search(each.read_text(encoding="utf-8"))] == []


@pytest.mark.parametrize(
    ("country", "exceptions"), [(countries.BELGIUM, ONLY_IN_FRANCE), (countries.FRANCE, ONLY_IN_BELGIUM)]
)
def test_no_message_that_a_crawl_might_miss_names_the_other_country(country, exceptions):
    excepted = routes.list_named(exceptions)
    found = []
    for (context, message), path in translations.collect_used_ids().items():
        with languages.use_language("fr", country):
            text = pgettext(context, message) if context else gettext(message)
        if FOREIGN[country.code].search(text) and not any(each in path.as_posix() for each in excepted):
            found.append(f"{path.relative_to(settings.ROOT)}: {text}")
    assert not found, "\n".join(sorted(found))
