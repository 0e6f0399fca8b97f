"""The routes of the crisis room."""

from django.urls import path

from boucle.during.crisis import views
from boucle.during.crisis.alerts.subscribers import views as subscribers_views
from boucle.during.crisis.alerts.views import media, notices, public, staff
from boucle.during.crisis.enums import VerificationLevel
from boucle.during.crisis.group import views as group_views
from boucle.during.crisis.log import entry_views
from boucle.during.crisis.log import views as log_views
from boucle.during.crisis.maps import views as maps_views
from boucle.during.crisis.neighbour_sites import views as neighbour_sites_views
from boucle.during.crisis.orders import views as orders_views
from boucle.during.crisis.orders.decrees import views as decrees
from boucle.during.crisis.orders.views import check_address
from boucle.during.crisis.people.views import (
    calls,
    case,
    doors,
    people,
    picker,
    placing,
    reach,
    regrouping,
    resident_news,
    staff_news,
    teams,
    unaccounted,
)
from boucle.during.crisis.phases import views as phases
from boucle.during.crisis.reports.views import figures, readers, reports
from boucle.during.crisis.shelters.views import register, shelters
from boucle.during.crisis.signals.reporting.views import PAGES
from boucle.during.crisis.signals.views import accuracy, pages, triage, verification
from boucle.during.crisis.sources import views as sources_views
from boucle.during.crisis.sources.gauges import views as gauges_views
from boucle.during.crisis.sources.proposals import views as proposals_views
from boucle.during.crisis.teams import views as teams_views
from boucle.during.crisis.teams.views import resource_list
from boucle.during.crisis.workspace.views import board, start
from boucle.during.crisis.workspace.views import handover as handover_views
from boucle.during.crisis.workspace.views.alarms import follow_alarms
from boucle.during.crisis.workspace.views.open_items import open_item_list, work_list
from boucle.foundation.offline import views as views_offline
from boucle.foundation.offline.views import serve_worker

LOG = "room/<int:number>/log/"
inbox = path("t/<slug:slug>/neighbour-sites/inbox/", neighbour_sites_views.inbox, name="neighbour_inbox")
REPORT = "room/<int:number>/reports/<uuid:uid>/"
SIGNAL = "room/<int:number>/signals/<int:signal>/"


app_name = "crisis"

patterns = [  # staff routes
    path("rooms/", views.room_list, name="rooms"),
    path("room/<int:number>/role/", handover_views.choose_role, name="role"),
    # Board
    path("open-items/", open_item_list, name="open_items"),
    path("room/<int:number>/", board.room_dashboard, name="board"),
    path("room/<int:number>/communes/", group_views.group_board, name="group_board"),
    path("open-items/alarms/", follow_alarms, name="alarms"),
    path("open-items/escalated/", group_views.escalated_list, name="escalated"),
    # Workspace
    path("t/<slug:slug>/crisis/new/", start.start_crisis, name="start"),
    path("room/<int:number>/tasks/", teams_views.task_board, name="tasks"),
    path("join/<int:number>/<str:key>/", teams_views.join_any_team, name="join"),
    path("doors/<int:pk>/<str:key>/join/", teams_views.join_team, name="join_team"),
    # News
    path("room/<int:number>/signals/call/", staff_news.record_call, name="call"),
    path("room/<int:number>/people/add/", staff_news.add_case, name="add_party"),
    # People
    path("room/<int:number>/people/", people.people_list, name="people"),
    path("room/<int:number>/people/offers/", picker.offer_cases, name="offers"),
    path("t/<slug:slug>/hosted-shelters/<int:pk>/offers/", picker.offer_cases_to_host, name="hosted_shelter_offers"),
    path("shelter/<int:pk>/<str:key>/offers/", picker.offer_cases_by_link, name="shelter_offers"),
    path("room/<int:number>/people/next-call/", calls.next_call, name="next_call"),
    path("room/<int:number>/people/unaccounted/", unaccounted.unaccounted_list, name="unaccounted"),
    path("room/<int:number>/people/<int:pk>/note/", case.answer_note, name="party_note"),
    path("room/<int:number>/people/round/", calls.start_round, name="round"),
    path("room/<int:number>/people/accesses/", people.access_log, name="people_accesses"),
    path("room/<int:number>/people/<int:pk>/", case.case_detail, name="party"),
    path("room/<int:number>/people/<int:pk>/same/", regrouping.find_same, name="party_same"),
    path("room/<int:number>/people/<int:pk>/correct/", regrouping.correct_case, name="party_correct"),
    path("room/<int:number>/people/<int:pk>/place/", placing.place_case, name="party_place"),
    path("room/<int:number>/people/unplaced/", placing.list_unplaced, name="unplaced"),
    path("room/<int:number>/people/<int:pk>/split/", regrouping.split_case, name="party_split"),
    *(
        path(f"room/<int:number>/people/<int:pk>/{verb}/", case.act_on_case, {"verb": verb}, name=f"party_{verb}")
        for verb in ("claim", "outside", "link", "unlink", "request")
    ),
    path("room/<int:number>/people/<int:pk>/team/", teams.send_team, name="party_team"),
    path("room/<int:number>/field/", teams.team_list, name="field_staff"),
    path("room/<int:number>/doors/", teams.team_list, name="door_streets"),  # released as a page of its own
    path("room/<int:number>/doors/<int:pk>/", teams.team_sheet, name="team_sheet"),
    path("doors/<int:pk>/<str:key>/", doors.team_page, name="doors"),
    path("doors/<int:pk>/<str:key>/<int:door>/", doors.door_detail, name="door"),
    # Shelters
    path("room/<int:number>/shelters/", shelters.shelter_list, name="shelters"),
    path("room/<int:number>/shelters/<int:pk>/", register.shelter_register, name="shelter"),
    path("room/<int:number>/shelters/<int:pk>/settings/", shelters.shelter_settings, name="shelter_settings"),
    path("t/<slug:slug>/hosted-shelters/<int:pk>/", register.hosted_register, name="hosted_shelter"),
    path("t/<slug:slug>/hosted-shelters/<int:pk>/settings/", shelters.hosted_settings, name="hosted_shelter_settings"),
    path("shelter/<int:pk>/<str:key>/", register.shelter_link, name="shelter_link"),
    path("room/<int:number>/resources/", resource_list, name="resources"),
    # Neighbour sites
    path("room/<int:number>/neighbour-sites/", neighbour_sites_views.room_site_list, name="room_neighbour_sites"),
    path("room/<int:number>/requests/new/", neighbour_sites_views.create_request, name="new_request"),
    path("t/<slug:slug>/requests/<int:number>/assign/", neighbour_sites_views.assign_request, name="assign_request"),
    path("t/<slug:slug>/neighbour-sites/", neighbour_sites_views.site_list, name="neighbour_sites"),
    path("t/<slug:slug>/neighbour-sites/new/", neighbour_sites_views.edit_site, name="new_neighbour_site"),
    path("t/<slug:slug>/neighbour-sites/<int:number>/", neighbour_sites_views.edit_site, name="neighbour_site"),
    # Zones
    path("room/<int:number>/map/", maps_views.operational_map, name="map"),
    path("room/<int:number>/map/streets.json", maps_views.street_lines, name="street_lines"),
    path("room/<int:number>/map/<int:zone_id>/", maps_views.zone_detail, name="zone"),
    path("room/<int:number>/map/<int:zone_id>/act/", maps_views.act_on_zone, name="act_on_zone"),
    # Log
    path(LOG, log_views.entry_list, name="log"),
    path(f"{LOG}lines/", log_views.sync_entries, name="sync_entries"),
    path(f"{LOG}tick/", entry_views.acknowledge_entry, name="acknowledge_entry"),
    path(f"{LOG}<int:line>/", entry_views.entry_detail, name="line"),
    path(f"{LOG}<int:line>/emergency/", entry_views.follow_entry, name="follow_line"),
    path(f"{LOG}<int:line>/no-danger/", entry_views.rule_out_danger, name="rule_out_danger"),
    path(f"{LOG}<int:line>/redact/", entry_views.redact_entry, name="redact_line"),
    path(f"{LOG}<int:line>/files/", entry_views.add_attachments, name="add_line_files"),
    path(f"{LOG}<int:line>/files/<int:file>/", entry_views.download_attachment, name="line_file"),
    # Handover
    path("room/offline.js", serve_worker, name="offline_worker"),
    path("room/<int:number>/handover/", handover_views.handover_detail, name="handover"),
    path("room/<int:number>/log/reader/", log_views.session_status, name="reader"),
    path("room/<int:number>/log/file/", log_views.import_entries, name="import_entries"),
    # Signals
    path("room/<int:number>/signals/", work_list, name="signals"),
    path("room/<int:number>/signals/<int:signal>/", pages.signal_detail, name="signal"),
    path("room/<int:number>/signals/<int:signal>/sort/", triage.triage_signal, name="sort_signal"),
    path("room/<int:number>/signals/<int:signal>/do/", triage.act_on_signal, name="act_on_signal"),
    path("room/<int:number>/signals/quality/", accuracy.classifier_quality, name="reading_quality"),
    path("room/<int:number>/signals/photo/<int:message>/", pages.message_photo, name="photo"),
    # Transfers
    path("rooms/pass-on/<slug:kind>/<int:number>/", group_views.pass_on, name="pass_on"),
    path("room/<int:number>/transfers/<int:pk>/", group_views.transfer_detail, name="transfer"),
    # Verification
    path(f"{SIGNAL}take/", verification.claim_signal, name="take_signal"),
    path(f"{SIGNAL}let-go/", verification.release_signal, name="release_signal"),
    path(
        f"{SIGNAL}confirm/", verification.decide_signal, {"level": VerificationLevel.CONFIRMED}, name="confirm_signal"
    ),
    path(f"{SIGNAL}deny/", verification.decide_signal, {"level": VerificationLevel.DENIED}, name="deny_signal"),
    path(f"{SIGNAL}take-back/", verification.retract_decision, name="retract_decision"),
    path(f"{SIGNAL}notice/", verification.publish_notice, name="write_notice"),
    path(f"{SIGNAL}notice/end/", verification.end_notice, name="end_notice"),
    path("t/<slug:slug>/checked/", notices.notice_list, name="notices"),
    path("t/<slug:slug>/checked/clusters/", notices.map_clusters, name="notice_clusters"),
    path("checked/<str:reference>/", notices.notice_detail, name="notice"),
    path("checked/<str:reference>/card/", notices.notice_card, name="notice_card"),
    # Sources
    path("t/<slug:slug>/sources/", sources_views.source_list, name="sources"),
    path("t/<slug:slug>/sources/look/", sources_views.preview_source, name="look_at_source"),
    path("t/<slug:slug>/sources/add/", sources_views.create_source, name="add_source"),
    path("t/<slug:slug>/sources/file/", sources_views.import_messages, name="import_messages"),
    path("t/<slug:slug>/sources/official/", sources_views.enable_preset, name="enable_preset"),
    path("t/<slug:slug>/sources/gauges/", gauges_views.choose_gauge, name="choose_gauge"),
    path("t/<slug:slug>/sources/gauges/<int:number>/", gauges_views.gauge_detail, name="gauge"),
    path("plans/<slug:slug>/scenarios/<int:number>/triggers/", proposals_views.trigger_list, name="triggers"),
    path("source/<int:number>/", sources_views.update_source, name="change_source"),
    # Reports
    path("room/<int:number>/reports/", reports.report_list, name="reports"),
    path("room/<int:number>/reports/begin/", reports.create_report, name="begin_report"),
    path("room/<int:number>/reports/tasks/", figures.task_list, name="report_tasks"),
    path("room/<int:number>/reports/fiches/", figures.fiche_list, name="report_fiches"),
    path(REPORT, reports.report_detail, name="report"),
    path(f"{REPORT}write/", reports.edit_report, name="write_report"),
    path(f"{REPORT}sign/", reports.sign_report, name="sign_report"),
    path(f"{REPORT}send/", reports.send_report, name="send_report"),
    path(f"{REPORT}report.<str:form>", reports.download_report, name="report_file"),
    path("t/<slug:slug>/report-readers/", readers.reader_list, name="readers"),
    path("report/<str:token>/", readers.reader_report_detail, name="read_report"),
    path("report/<str:token>/stop/", readers.unsubscribe, name="unsubscribe_reports"),
    path("report/<str:token>/report.<str:form>", readers.download_reader_report, name="read_report_file"),
    # Orders
    path("room/<int:number>/map/order/", orders_views.give_order, name="give_order"),
    path("room/<int:number>/map/<int:zone_id>/reach/", reach.show_reach, name="reach"),
    path("room/<int:number>/map/<int:zone_id>/change/", orders_views.change_order, name="change_order"),
    path("room/<int:number>/map/<int:zone_id>/end/", orders_views.end_order, name="end_order"),
    path("room/<int:number>/map/<int:zone_id>/evacuate/", orders_views.evacuate_now, name="evacuate_now"),
    path("room/<int:number>/phase/", phases.change_phase, name="phase"),
    path("room/<int:number>/phase/<int:line>.pdf", phases.download_phase_form, name="phase_form"),
    path("room/<int:number>/orders/", decrees.decree_list, name="orders"),
    path("room/<int:number>/orders/new/", decrees.create_decree, name="write_order"),
    path("room/<int:number>/orders/<int:pk>/", decrees.decree_detail, name="order"),
    # Alerts
    path("room/<int:number>/alerts/", staff.alert_list, name="alerts"),
    path("room/<int:number>/inform/", staff.choose_instruction, name="inform"),
    path("room/<int:number>/alerts/new/", orders_views.create_alert, name="write_alert"),
    path("room/<int:number>/alerts/<int:alert_id>/", staff.alert_detail, name="alert"),
    path("room/<int:number>/alerts/<int:alert_id>/change/", orders_views.edit_alert, name="change_alert"),
    path("room/<int:number>/alerts/<int:alert_id>/decide/", staff.decide_alert, name="decide_alert"),
    path("room/<int:number>/alerts/<int:alert_id>/hear/", media.hear_alert, name="hear_alert"),
    path("room/<int:number>/alerts/<int:alert_id>/call.wav", media.play_alert, name="alert_audio"),
    path("room/<int:number>/alerts/<int:alert_id>/poster.pdf", media.print_alert, name="alert_poster"),
    path("room/<int:number>/alerts/<int:alert_id>/cap.xml", staff.download_alert, name="download_alert"),
    # Subscribers
    path("room/<int:number>/alerts/<int:alert_id>/calls/", calls.redirect_alert_calls, name="alert_calls"),
]
urlpatterns = [
    # Alerts
    path("t/<slug:slug>/alerts/", public.public_alert_list, name="public_alerts"),
    path("t/<slug:slug>/alerts/address/", check_address, name="check_address"),
    path("t/<slug:slug>/alerts.atom", public.alert_feed, name="alerts_feed"),
    path("alerts/<uuid:uid>.xml", public.alert_cap, name="cap"),
    # Signals
    path("reported/<str:secret>/", PAGES.follow, name="follow"),
    path("reported/<str:secret>/revise/", PAGES.revise, name="revise_report"),
    path("reported/<str:secret>/withdraw/", PAGES.withdraw, name="withdraw_report"),
    path("reported/<str:secret>/restore/", PAGES.restore, name="restore_report"),
    path("reported/<str:secret>/erase/", PAGES.erase, name="erase_report"),
    # News
    path("t/<slug:slug>/report/", resident_news.report, name="report_signal"),
    path("t/<slug:slug>/evacuation/", resident_news.declare, name="declare"),
    *patterns,
    # Subscribers
    path("t/<slug:slug>/alerts/subscribers/", subscribers_views.subscriber_list, name="subscribers"),
    path("t/<slug:slug>/alerts/sign-up/", subscribers_views.sign_up, name="sign_up"),
    path("t/<slug:slug>/alerts/manifest.json", views_offline.serve_manifest, name="alerts_manifest"),
    path("alerts/confirm/<str:token>/", subscribers_views.confirm_subscription, name="confirm_subscription"),
    path("alerts/subscription/<str:token>/", subscribers_views.subscription_detail, name="subscription"),
    path("alerts/push-worker.js", views_offline.serve_worker, name="push_worker"),
    inbox,
]
