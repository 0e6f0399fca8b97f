"""France."""

from datetime import date

from django.utils.translation import gettext_lazy as _

from boucle.foundation.core.countries.table import Accessibility, Alerting, Country, Emergency, Link, PrivacyLaw

FRANCE = Country(
    code="FR",
    accessibility=Accessibility(
        _("to the French accessibility standard (RGAA 4.1)"),
        Link(
            _("the Défenseur des droits (free of charge: Libre réponse 71120, 75342 Paris CEDEX 07)"),
            "https://www.defenseurdesdroits.fr/",
        ),
    ),
    privacy_authority=Link(_("the CNIL"), "https://www.cnil.fr/fr/plaintes"),
    privacy_law=PrivacyLaw(
        assessment=_("See the CNIL’s guidelines and its list of processing (decisions 2018-326 and 2018-327)."),
        health=_(
            "The public interest rests on articles L. 731-3 of the Code de la sécurité intérieure and L. 121-6-1 of "
            "the Code de l’action sociale et des familles. Have this checked, and whether the host must be certified "
            "for health data (HDS)."
        ),
        breach=_("Use the CNIL’s online service, notifications.cnil.fr."),
    ),
    emergency=Emergency(
        sentences=(
            _("Call <b>15</b>, <b>18</b> or <b>112</b>."),
            _("By text message, if you have a hearing or speech impairment: <b>114</b>."),
        ),
        buttons=(Link(_("15 ambulance"), "tel:15"), Link(_("18 fire brigade"), "tel:18")),
        others=_(
            'Police: <a href="tel:17">17</a>. By SMS: <a href="sms:114">114</a>. '
            'Suicide prevention: <a href="tel:3114">3114</a>.'
        ),
        in_sms=_("call 112, or text 114"),
        directory=(
            (_("European emergency number"), "112"),
            (_("Fire and rescue service"), "18"),
            (_("Ambulance (SAMU)"), "15"),
            (_("Police or gendarmerie"), "17"),
            (_("Emergencies by SMS (for deaf or hard of hearing people)"), "114"),
            (_("Gas emergencies (GRDF)"), "0 800 47 33 33"),
        ),
    ),
    alerting=Alerting(
        advice=_(
            "Boucle only reaches its subscribers. FR-Alert is launched by the prefect: send this text to the "
            "prefecture."
        ),
        long_name=_("FR-Alert"),
        dam_signal=_(
            "**Dam failure: walk to high ground at once.** Nearest the dam, its signal is a foghorn: "
            "blasts of 2 s, with pauses of 3 s, for at least 2 min."
        ),
    ),
    official_sites=(
        Link("Vigilance Météo-France", "https://vigilance.meteofrance.fr/"),
        Link("Vigicrues", "https://www.vigicrues.gouv.fr/"),
    ),
    warning_sources=("Météo-France (MeteoAlarm)", "Vigilance Météo-France", "Vigicrues", "Ecowatt (RTE)"),
    gauge_networks="Hub’Eau",
    has_risk_register=True,
    risk_register=_(
        "The national list of the risks of each commune: in France the file “risques” of GASPAR, from Géorisques. "
        "Only the communes of this plan are taken."
    ),
    geocode="INSEE",
    has_inclusion_portal=True,
    leaflet_name="DICRIM",
    medical_devices_task=_("With the CCAS and the ARS, plan help for people on a medical device"),
    councils_installed=date(2026, 4, 1),
)
