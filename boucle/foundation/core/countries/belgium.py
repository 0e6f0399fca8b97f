"""Belgium."""

from datetime import date

from django.utils.translation import gettext_lazy as _

from boucle.foundation.core.countries.table import (
    Accessibility,
    Alerting,
    Country,
    Emergency,
    Licence,
    Link,
    PrivacyLaw,
)

FLANDERS = "02000 1 20001 23 24 3 4 7"
GERMAN_SPEAKING_COMMUNES = "63001 63012 63013 63023 63040 63048 63061 63067 63087"

BELGIUM = Country(
    code="BE",
    time_zone="Europe/Brussels",
    languages=("fr", "nl", "de", "en"),
    language_areas={
        "nl": tuple(f"BE-{each}" for each in FLANDERS.split()),
        "de": tuple(f"BE-{each}" for each in GERMAN_SPEAKING_COMMUNES.split()),
    },
    licence=Licence("CC-BY-4.0", "CC BY 4.0", "https://creativecommons.org/licenses/by/4.0/"),
    example_point=(50.4674, 4.8718),
    accessibility=Accessibility(
        _("to the European standard EN 301 549, which Belgian law applies under Directive (EU) 2016/2102"),
        Link("Unia", "https://www.unia.be/"),
    ),
    privacy_authority=Link(_("the Data Protection Authority"), "https://www.autoriteprotectiondonnees.be/"),
    privacy_law=PrivacyLaw(
        assessment=_("See also the Data Protection Authority’s list of processing (decision 01/2019)."),
        health=_(
            "The public interest rests on the law of 15 May 2007 and the royal decree of 22 May 2019: have this "
            "checked. Article 9 of the law of 30 July 2018 asks for the list of the categories of people who have "
            "access, and binds them to confidentiality."
        ),
        breach=_("Use the portal of the Data Protection Authority, in a national language. It does not take emails."),
    ),
    emergency=Emergency(
        sentences=(
            _("Call <b>112</b>; the police: <b>101</b>."),
            _("If you have a hearing or speech impairment: the <b>112 BE</b> app, by text."),
        ),
        buttons=(Link(_("101 police"), "tel:101"),),
        others=_('In writing: the 112 BE app. Suicide prevention: <a href="tel:080032123">0800 32 123</a>.'),
        directory=(
            (_("Emergency centre (fire brigade, ambulance)"), "112"),
            (_("Police (emergencies)"), "101"),
            (_("Storm or flood, with no danger to life"), "1722"),
            (_("Poison centre"), "070 245 245"),
        ),
    ),
    alerting=Alerting(
        advice=_(
            "Boucle only reaches its subscribers. BE-Alert is launched by the mayor, the governor or the minister: "
            "paste this text there."
        ),
        long_name=_("BE-Alert: email, voice, screens"),
        short_name=_("BE-Alert: text message"),
        is_cell_broadcast=False,
        # Belgium has dismantled its national sirens.
        without_sirens=("BE-Alert", _("The authorities warn by SMS, call or email. Sign up at be-alert.be.")),
    ),
    official_sites=(Link("IRM", "https://www.meteo.be/"), Link("BE-Alert", "https://www.be-alert.be/")),
    warning_sources=("BE-Alert", "IRM (MeteoAlarm)"),
    gauge_networks="SPW, VMM, HIC",
    risk_register=_(
        "Belgium publishes no national list of the risks of each municipality: write them here one by one, from"
        " your own inventory of risks."
    ),
    # No Belgian source warns of "power", the strain on the grid.
    absent_hazards=frozenset({"cyclone", "volcano", "avalanche", "power"}),
    geocode="NIS",
    has_disciplines=True,
    hall=_("Municipal offices"),
    mayor=_("The burgomaster"),
    command_post=_("Municipal crisis centre"),
    medical_devices_task=_("With the CPAS and home nurses, plan help for people on a medical device"),
    shedding_facts=(_("Tranche of the load-shedding plan (1 to 8), from the grid operator’s list of streets"),),
    councils_installed=date(2024, 12, 10),
    model_words={
        "le **15** ou le **112**": "le **112**",
        "le **18** ou le **112**": "le **112**",
        "le **15**": "le **112**",
        "appelez le **115**": "appelez le CPAS de la commune",
        "le **3919**, jour et nuit, ou envoyez un SMS au **114**": "le **0800 30 030**, jour et nuit",
        "la mairie": "la commune",
        # Templates stored by earlier releases hold these two.
        "Appelez le **115**": "Appelez le CPAS de la commune",
        "Le **3919** répond jour et nuit ; par SMS, le **114**": "Le **0800 30 030** répond jour et nuit",
    },
)
