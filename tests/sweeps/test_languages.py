"""Every page and message that a resident meets in a crisis is complete in each language offered."""

import json
import re
from contextlib import contextmanager
from unittest import mock

import polib
import pytest
from django.db.models import Q
from django.template import loader
from django.test import Client
from django.test.signals import template_rendered
from django.urls import reverse
from django.utils.translation.trans_real import DjangoTranslation
from lxml import html

from boucle.during.crisis.alerts.engine import phrases
from boucle.foundation.core import languages
from boucle.foundation.messages.enums import RESIDENT_TEMPLATES
from boucle.foundation.territories.models import Territory
from boucle.site.languages.routes import RESIDENT_ROUTES
from config import translations
from tests.sweeps import residents
from tests.sweeps.facts import FLOOD_NAME, build_real_town
from tests.sweeps.readings import list_showing, walk_site

pytestmark = [pytest.mark.essential, pytest.mark.slow, pytest.mark.usefixtures("db")]
PARTIAL_LANGUAGES = ("nl", "de")
USED_TEMPLATE = re.compile(r"""\{% (?:include|extends) ["']([^"']+)""")
# What the story does not show. The messages of each file are all for residents.
UNPLAYED_TEMPLATES = "site/errors/*.html site/saved/*.html server/busy.html territories/addresses.html"
PARTLY_TRANSLATED = {"messages/mail/help.txt": "mutual aid goes on in the site's language after its receipt"}
MODULES = """
    core/formatting.py core/page_cache/fallback.py offline/views.py risks/advice.py situations/model_phrases.py
    people/views/receipts.py subscribers/actions/subscriptions.py alerts/public_orders.py
    guard/forms.py territories/forms.py addresses/fields.py core/fields.py core/images.py contribution_pages.py
    reporting/forms.py reporting/progress.py reporting/views.py alerts/changes.py alerts/display.py alerts/banner.py
    registry/navigation.py templatetags/languages.py
"""
FRENCH_WORDS = re.compile(r"(?i)\b(vous|votre|vos|les|pour|avec|dans|est|pas|et|aux?|une|sur|\w{3,}ez|janvier|côté)\b")
ENGLISH_WORDS = re.compile(r"(?i)\b(the|your?|and|with|this)\b")
SHOWN = "//*[not(self::script or self::style)]/text() | //@aria-label | //@placeholder | //@title | //@alt"
MIN_LEAK_LENGTH = 8  # shorter words are found inside French ones
MAX_PAGE_BYTES = 50_000


@contextmanager
def record_use():
    """Yield the messages that were asked for in Dutch or German, and the templates that were rendered in them."""
    asked, templates = set(), set()

    def note_template(template, **_signal):
        is_ours = template.name and not template.name.startswith("django/")
        if is_ours and languages.get_language_code() in PARTIAL_LANGUAGES:
            templates.add(template.name)

    def watch(name):
        def translate(catalogue, message, *others):
            if catalogue.language()[:2] in PARTIAL_LANGUAGES:
                context, _separator, text = message.rpartition("\x04")
                asked.add((context, text))
            return original(catalogue, message, *others)

        original = getattr(DjangoTranslation, name)
        return mock.patch.object(DjangoTranslation, name, translate)

    template_rendered.connect(note_template)
    with watch("gettext"), watch("ngettext"):
        yield asked, templates
    template_rendered.disconnect(note_template)


def list_template_messages(names):
    """Return the messages of these templates and of those that they use, in every branch."""
    waiting, seen, found = list(set(names) - PARTLY_TRANSLATED.keys()), set(names), set()
    while waiting:
        source = loader.get_template(waiting.pop()).template.source
        found.update(translations.extract_template_ids(source))
        waiting += set(USED_TEMPLATE.findall(source)) - seen
        seen.update(waiting)
    return found


def list_unplayed_messages():
    root = translations.ROOT / "boucle"
    paths = [path for each in UNPLAYED_TEMPLATES.split() for path in root.rglob(f"templates/{each}")]
    names = [path.as_posix().rpartition("/templates/")[2] for path in paths]
    found = list_template_messages([*names, *(f"messages/mail/{each}.txt" for each in RESIDENT_TEMPLATES)])
    for module in MODULES.split():
        [path] = root.rglob(module)
        found.update(translations.extract_python_ids(path.read_text(encoding="utf-8")))
    return found


def check_translated(messages):
    ours = messages & translations.collect_used_ids().keys()
    for language in PARTIAL_LANGUAGES:
        missing = sorted(ours & translations.find_missing(language).keys())
        assert not missing, "\n".join(f"{language}: {each}" for each in missing)


def list_leaks_to_staff(texts, language):
    """Return the translations that a resident's request stored, and that the crisis team then reads.

    A call script rightly gives the words of an order in the household's language.
    """
    [path] = translations.list_catalogues(language)
    of_orders = json.dumps(phrases.load_phrases(), ensure_ascii=False).lower()
    of_scripts = {text for _context, text in list_template_messages(["crisis/people/where_to_go.html"])}
    entries = [each for each in polib.pofile(str(path)) if each.msgid not in (each.msgstr, *of_scripts)]
    shown = [each for each in entries if len(each.msgstr) > MIN_LEAK_LENGTH and each.msgstr.lower() not in of_orders]
    return [(route, each.msgid) for each in shown for route in list_showing(texts, each.msgstr)]


def is_foreign(text):
    """A title or an option cannot mark the crisis's name, which the town typed."""
    words = re.sub(r"http\S+", "", text.replace(FLOOD_NAME, ""))
    return bool(FRENCH_WORDS.search(words) or ENGLISH_WORDS.search(words))


def list_foreign_words(page, language):
    """Return the page's texts that are French or English, although nothing marks them so."""
    document = html.document_fromstring(page.text)
    assert document.get("lang") == language, page.wsgi_request.path
    found = []
    for text in document.xpath(SHOWN):
        holder = text.getparent().getparent() if text.is_tail else text.getparent()
        is_unmarked = holder.xpath("ancestor-or-self::*[@lang][1]/@lang") == [language]
        if is_unmarked and is_foreign(text):
            found.append(" ".join(text.split()))
    return found


@pytest.mark.parametrize(
    ("name", "country", "browser", "language"),
    [
        ("Eupen", "BE", "pl", "de"),
        pytest.param("Nantua", "FR", "nl-NL,nl;q=0.9,en;q=0.8", "nl", marks=pytest.mark.exhaustive),
    ],
)
def test_a_resident_reads_a_whole_crisis_in_their_language(gateway, name, country, browser, language):
    resident = residents.Resident(build_real_town(name, country), accept_language=browser)
    with record_use() as (asked, templates):
        emails = residents.live_through_a_flood(resident)
    check_translated(asked | list_template_messages(templates) | list_unplayed_messages())
    assert residents.list_routes_seen(resident) >= RESIDENT_ROUTES
    pages = [page for page in resident.pages if page.get("Content-Type", "").startswith("text/html") and page.content]
    foreign = {words for page in pages for words in list_foreign_words(page, language)}
    texts = [
        *(f"{each.subject} {each.body}" for each in emails),
        *(text for number, text in gateway.sent if number == residents.MOBILE),
    ]
    assert len(emails) >= 3 and len(texts) >= len(emails) + 3
    foreign |= {each for each in texts if is_foreign(each)}
    assert not foreign, "\n".join(sorted(foreign))
    assert list_leaks_to_staff(resident.staff_texts, language) == []
    assert max(len(page.sent_content) for page in pages) < MAX_PAGE_BYTES


def test_the_demos_towns_show_no_untranslated_message(demo):
    """They have what the story lacks: listings, shelters, checked facts, official warnings and a recovery."""
    places = Territory.objects.filter(Q(is_open=True) | Q(situations__isnull=False)).distinct()
    homes = [reverse("site:territory", args=[each.slug]) for each in places]
    with record_use() as (asked, templates):
        pages = list(walk_site(Client(headers={"Accept-Language": "de"}), ["/", *homes], RESIDENT_ROUTES))
    assert len(pages) > 2 * len(homes)
    check_translated(asked | list_template_messages(templates))
