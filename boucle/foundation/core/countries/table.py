"""The columns of a country's table. Their defaults serve a country that has none."""

from collections.abc import Mapping
from datetime import date
from typing import Any, NamedTuple

from django.utils.translation import gettext_lazy as _

Text = Any  # a lazy translation


class Link(NamedTuple):
    label: Text
    url: str


class Licence(NamedTuple):
    code: str  # SPDX
    name: str
    url: str


class Emergency(NamedTuple):
    """How to call for help. `sentences` and `others` hold HTML."""

    sentences: tuple[Text, ...] = (_("Call <b>112</b>."),)
    buttons: tuple[Link, ...] = ()  # beside 112
    others: Text = ""
    in_sms: Text = _("call 112")
    directory: tuple[tuple[Text, str], ...] = ()  # whose number it is, and the number, as a plan prints them


class Alerting(NamedTuple):
    """The national alerting system, into which staff paste an alert."""

    advice: Text = _("Boucle only reaches its subscribers: paste this text into your alerting system.")
    long_name: Text = _("Broadcast to an area")
    short_name: Text = _("Text message")
    is_cell_broadcast: bool = True  # which limits the long text
    without_sirens: tuple[str, Text] | None = None  # the title and text that replace the siren in the leaflet
    dam_signal: Text = ""  # what the leaflet adds to the siren, in a town below a dam


class Accessibility(NamedTuple):
    standard: Text = _("to the European standard EN 301 549")
    recourse: Link | None = None


class PrivacyLaw(NamedTuple):
    """What national law and guidance add to the GDPR, for the data protection officer's file."""

    assessment: Text = ""
    health: Text = _("Name the national law that allows it to be processed.")
    breach: Text = ""


class Country(NamedTuple):
    code: str = ""
    time_zone: str = "Europe/Paris"
    languages: tuple[str, ...] = ("fr", "en")  # of every alert, and offered first
    language_areas: Mapping[str, tuple[str, ...]] = {}  # prefixes of territories' codes
    licence: Licence = Licence(
        "etalab-2.0", "Licence Ouverte 2.0", "https://www.etalab.gouv.fr/licence-ouverte-open-licence/"
    )
    example_point: tuple[float, float] = (45.7712, 4.8803)  # latitude and longitude, in the hints of forms
    accessibility: Accessibility = Accessibility()
    privacy_authority: Link | None = None
    privacy_law: PrivacyLaw = PrivacyLaw()
    emergency: Emergency = Emergency()
    alerting: Alerting = Alerting()
    official_sites: tuple[Link, ...] = ()
    warning_sources: tuple[str, ...] = ()  # the names of the presets that staff may follow
    gauge_networks: str = ""
    has_risk_register: bool = False  # a national list of each commune's risks
    risk_register: Text = _("No national list of risks is available for this country: enter them one by one.")
    absent_hazards: frozenset[str] = frozenset()  # not offered in forms
    geocode: str = ""  # the name of the official list of communes' codes
    has_inclusion_portal: bool = False  # data·inclusion
    has_disciplines: bool = False
    leaflet_name: str = ""  # the legal name of the leaflet for residents
    hall: Text = _("Town hall")
    mayor: Text = _("The mayor")
    command_post: Text = _("Municipal command post")
    medical_devices_task: Text = _("With the social services, plan help for people on a medical device")
    shedding_facts: tuple[Text, ...] = ()  # to note when load shedding is announced
    councils_installed: date | None = None  # a day by which the last elected councils had taken office
    model_words: Mapping[str, str] = {}  # replaced, in order, in the French model situations


ELSEWHERE = Country()
