"""Opening a page, or pressing a button that says it only shows something, changes no plan, record or case."""

import re

from tests.sweeps import routes

# How a button's words start when they promise nothing more than a look.
PREVIEW = re.compile(
    r"(Actualiser|Afficher|Aperçu|Calculer|Chercher|Comparer|Essayer|Lire|Prévisualiser|Rechercher|Relire|Vérifier|Voir)\b"
)
# Any look may leave these: who read somebody's details, the visitor's session, and the call to redraw other pages.
TRACES = {
    "django_session",
    "exchange_registeraccess",
    "lifecycle_contactreading",
    "live_channel",
    "live_event",
    "open_items_change",
    "personal_data_access",
    "watch_caseaccess",
    "watch_registeraccess",
}
# What else a look may write: (reason, routes, tables).
EXCEPTIONS = [
    (
        "a participant's first visit is noted, with the group's answers that they were shown",
        "consultations:answer consultations:take_part",
        "consultations_panellist consultations_sheet consultations_shown consultations_voice",
    ),
    ("a village's log notes that its group has read an emergency", "crisis:escalated", "watch_logentry watch_room"),
    ("recovery codes are shown only once", "mfa_view_recovery_codes", "mfa_authenticator"),
    ("a crisis's empty room is created when it is first needed", "moderation:situation_close", "watch_room"),
    ("some gateways report by GET", "sms:webhook", "sms_gatewaystate"),
    (
        "an alert is checked as a draft, of which those who may approve it are told",
        "crisis:change_alert crisis:change_order crisis:end_order crisis:give_order crisis:write_alert",
        "outgoing_letter watch_publicalert watch_publicalert_communes",
    ),
    ("a draft report saves its text at each button", "crisis:write_report", "watch_situationreport"),
    ("“Lire maintenant” asks for a feed to be fetched", "crisis:change_source", "territories_territory watch_source"),
    (
        "an uploaded file is kept until its import is confirmed",
        "library:import opendata:import opendata:import_run plans:import_document",
        "library_draft opendata_importrow opendata_importrun plans_attachment",
    ),
    (
        "“Chercher quelqu’un d’autre” dismisses a volunteer: it is no search",
        "mutual_aid:answer_need",
        "exchange_match exchange_need exchange_notification outgoing_letter",
    ),
]
MAY_BE_REFUSED = {
    "a map's script asks for it, and does without": "crisis:street_lines",
}
# These may show more than `prose.MAX_WORDS` before anything is unfolded.
MAY_BE_LONG = {
    "it is a document, to read through or to print": """
        crisis:handover crisis:log crisis:unaccounted plans:offline_copy plans:offline_lasting site:guide
        site:processing_record consultations:report
    """,
}
# No page of the scene answers a GET on these.
UNOPENED = {
    "it needs an identity provider": """
        account/oidc/<str:provider_id>/login/ account/oidc/<str:provider_id>/login/callback/ openid_connect_callback
        openid_connect_login openid_connect_logout_callback socialaccount_login_error
    """,
    "it needs a browser's authenticator": "mfa_edit_webauthn mfa_remove_webauthn",
    "it exists on the demo site only": "demo:components demo:try messages:mailbox messages:mailbox_mail",
    "it exists on a standby laptop only": "standby:laptop standby:laptop_sms standby:sign_in",
    "it needs a worker, backups or a setting": "server:metrics server:ready site:backup opendata:import_report",
    "it needs downloaded street outlines": "crisis:street_lines territories:street_tile",
    "it needs a secret that only a program has": "opendata:api-1:follow sms:webhook",
    "it needs a speech program: foundation/voice/sip_story.py": "crisis:alert_audio",
    "it only answers 404": "opendata:api-1:api-root opendata:not_found",
    "another route has its path, and answers the GET": """
        account_set_password opendata:api-1:propose opendata:api-1:revise opendata:api-1:withdraw
    """,
}


def test_no_look_changes_anything(crawl):
    previews = [request for request in crawl.posts if PREVIEW.match(request.button)]
    changes = {
        f"{request} writes {tables}" for request in [*crawl.gets, *previews] if (tables := list_changed(request))
    }
    assert sorted(changes) == []


def test_every_route_is_looked_at(crawl):
    answered = {request.route for request in crawl.gets if request.status < 400 or request.status == 405}
    assert sorted(routes.list_routes("GET").keys() - answered - routes.list_named(UNOPENED)) == []


def test_no_link_of_a_page_is_dead(crawl):
    dead = [request for request in crawl.gets if request.page and request.status in (403, 404, 405, 500)]
    assert [str(request) for request in dead if request.route not in routes.list_named(MAY_BE_REFUSED)] == []


def test_no_page_is_too_long_to_work_from(crawl):
    too_long = crawl.long_pages.keys() - routes.list_named(MAY_BE_LONG)
    assert {route: crawl.long_pages[route] for route in too_long} == {}


def list_changed(request):
    allowed = [tables.split() for _reason, names, tables in EXCEPTIONS if request.route in names.split()]
    return sorted(request.tables.difference(TRACES, *allowed))
