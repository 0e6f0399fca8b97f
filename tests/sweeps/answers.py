"""What the sweeps' visitor types: by the kind of field, and by route where only a particular answer will do.

An answer is a value, a list of values, or a function of the form that returns either.
"""

import re
import time

from allauth.mfa.totp.internal import auth as totp
from django.conf import settings

from boucle.demo import seed
from boucle.demo.consultations import consent
from boucle.demo.villeurbanne import context as villeurbanne
from boucle.during.crisis.models import LogEntry
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.sms.models import OutgoingSms
from boucle.together.consultations import queries as consultations_queries
from boucle.together.consultations.ballots.actions import answers as ballots_answers
from boucle.together.consultations.panel import actions as panel_actions
from tests.factories import library
from tests.sweeps import files

MEMBER = "prudence@boucle.example"  # who has a second factor
TOTP_SECRET = "MJXXKY3MMVRG65LDNRSWE33VMNWGKYTP"
NEW_PASSWORD = "sept barques sous la pluie"
WORDS = "La cave de la salle des fêtes prend l’eau"
EMAIL, PHONE = "camille@boucle.example", "06 39 98 00 42"

BY_TYPE = {"email": EMAIL, "tel": PHONE, "url": "https://boucle.example/t/voisine/", "password": NEW_PASSWORD}
BY_NAME = {"phone": PHONE, "email": EMAIL, "lat": "45.7667", "lon": "4.8803"}


def tick_all(name):
    return lambda form: [field.get("value") for field in form.fields if field.get("name") == name]


def choose(name, index):
    return lambda form: [value for value in form.node.xpath("//select[@name=$name]//@value", name=name) if value][index]


def table(text):
    return lambda _form: files.build_table(text)


def compute_code(form):
    """The code of an authenticator app, for the secret that the page shows or else the member's."""
    [secret] = form.node.xpath("//*[@id='authenticator_secret']/@value") or [TOTP_SECRET]
    return totp.format_hotp_value(totp.hotp_value(secret, int(time.time()) // 30))


def copy_words(form):
    """Some words of the log entry that the page shows."""
    return LogEntry.objects.get(room=form.page_url.split("/")[2], number=form.page_url.split("/")[4]).text.split()[-1]


def paste_own_link(_form):
    """The private link of an actor of the directory."""
    return settings.ORIGIN + lifecycle_queries.build_private_path(
        Contribution.objects.filter(kind="actor").latest("pk")
    )


def recall_earlier_code(form):
    """Another code with which the same panellist has taken part."""
    panellist = consultations_queries.find_panellist_by_code(form.page_url.split("/")[2])
    code = panel_actions.issue_extra_code(panellist=panellist, user=panellist.consultation.facilitator).code
    ballots_answers.get_or_create_participant(code=code)
    return code


def copy_texted_code(_form):
    return re.search(r"\d{4,}", OutgoingSms.objects.latest("pk").text)[0]


LIST_OF_PEOPLE = "Morel, 3, 12 rue du Lac"
POOL = "id;name;email;age\n" + "".join(
    f"p{number};Personne {number};p{number}@boucle.example;jeune\n" for number in range(4)
)
RECORDS = "Nom;Fonction;Téléphone;Adresse\nOdile Vasseur;Astreinte;06 39 98 00 52;3 rue du Lac\n"
COLLEAGUE = {"email": villeurbanne.MAYOR.email}
BY_ROUTE = {
    "account_login": {"login": MEMBER, "password": seed.PASSWORD},
    "account_change_password": {"oldpassword": seed.PASSWORD},
    "account_reauthenticate": {"password": seed.PASSWORD},
    "account_reset_password": {"email": MEMBER},
    "account_request_login_code": {"email": MEMBER},
    "mfa_activate_totp": {"code": compute_code},
    "mfa_authenticate": {"code": compute_code},
    "mfa_reauthenticate": {"code": compute_code},
    "site:code": {"code": consent.CODE},
    "site:circle_code": {"code": consent.CODE},
    "site:workshop_code": {"code": consent.CODE},
    "consultations:panel_draw": {"pool": table(POOL), "quotas": table("category,value,min,max\nage,jeune,2,2\n")},
    "consultations:paper": {"item_1": "1"},
    "consultations:paper_import": {"file": table("1;2\n1;0\n")},
    "consultations:rejoin": {"code": recall_earlier_code},
    "consultations:survey_import": {"file": table("Question\nQui vous a prévenu ?\n")},
    "consultations:coding_read": {"codes": tick_all("codes")},
    "crisis:confirm_subscription": {"code": copy_texted_code},
    "crisis:hosted_shelter": {"lines": LIST_OF_PEOPLE},
    "crisis:import_entries": {"file": table("Heure;Événement\n00:00;Le pont est fermé\n")},
    "crisis:redact_line": {"passages": copy_words},
    "crisis:shelter": {"lines": LIST_OF_PEOPLE},
    "crisis:shelter_link": {"lines": LIST_OF_PEOPLE},
    "directory:map_links": {"source": choose("source", 0), "target": choose("target", -1)},
    "directory:meet": {"link": paste_own_link},
    "dominos:schedule": {"start": "4", "end": "6"},
    "library:import": {"file": lambda _form: files.build_text(library.REPORT)},
    "opendata:import": {
        "file": table("Titre;Description;Thème;Commune\nSoupe du soir;Pour tous.;Manger;Villeurbanne\n")
    },
    "plans:choose_way": {"way": lambda form: tick_all("way")(form)[0]},
    "plans:chronology": {"file": table("Date;Heure;Événement\n01/02/2031;18:00;Le pont est fermé\n")},
    "plans:entries_import": {"file": table(RECORDS)},
    "town:import": {"file": table(RECORDS)},
    "workshops:card": {"photo": lambda _form: files.build_image(), "description": WORDS},
    "workshops:lab_members": {"waiting": tick_all("waiting")},
    "plans:propose": {"proposed": WORDS},
    "workshops/<str:reference>/lead/<slug:command>/": COLLEAGUE,
    "workshops/<str:reference>/lead/hand-over/": COLLEAGUE,
    "workshops/<str:reference>/lead/group/": {"cards": tick_all("cards")},
}


def build_values(answer, form):
    answer = answer(form) if callable(answer) else answer
    return answer if isinstance(answer, list) else [answer]


def list_texts(field):
    """Return what might suit a text field, the likeliest first."""
    expected = BY_TYPE.get(field.get("type")) or BY_NAME.get(field.get("name"))
    if expected:
        return [expected]
    words = WORDS[: int(field.get("maxlength", len(WORDS)))]
    return [words, "2", PHONE, EMAIL, BY_TYPE["url"]]
