"""Routes for facilitators."""

from django.urls import path

from boucle.together.consultations.ballots.views import paper
from boucle.together.consultations.coding import views
from boucle.together.consultations.decisions import views as decisions_views
from boucle.together.consultations.draw import views as draw_views
from boucle.together.consultations.opinions.views import groups
from boucle.together.consultations.panel import paper_letters
from boucle.together.consultations.panel import views as panel_views
from boucle.together.consultations.rounds import views as rounds_views
from boucle.together.consultations.setup.views import consultation, items, rule
from boucle.together.consultations.views.facilitate import dashboard

PREFIX = "c/<str:reference>/facilitate/"

patterns = [
    path("t/<slug:slug>/consultations/new/", consultation.create_consultation, name="new"),
    path("t/<slug:slug>/consultations/prepared/", consultation.consultation_list, name="prepared"),
    path(PREFIX, dashboard.dashboard, name="facilitate"),
    path(f"{PREFIX}settings/", consultation.edit_settings, name="settings"),
    path(f"{PREFIX}items/", items.item_list, name="items"),
    path(f"{PREFIX}items/many/", items.import_items, name="items_many"),
    path(f"{PREFIX}items/<int:number>/", items.edit_item, name="item"),
    path(f"{PREFIX}items/<int:number>/remove/", items.delete_item, name="item_remove"),
    path(f"{PREFIX}items/<int:number>/move/", items.move_item, name="item_move"),
    path(f"{PREFIX}rule/", rule.edit_rule, name="rule"),
    path(f"{PREFIX}panel/", panel_views.panel_list, name="panel"),
    path(f"{PREFIX}panel/groups/", panel_views.add_group, name="panel_group"),
    path(f"{PREFIX}panel/list/", panel_views.import_people, name="panel_list"),
    path(f"{PREFIX}panel/remind/", panel_views.remind_panel, name="panel_remind"),
    path(f"{PREFIX}panel/draw/", draw_views.draw_list, name="panel_draw"),
    path(f"{PREFIX}panel/draw/<int:number>/", draw_views.draw_detail, name="panel_drawn"),
    path(f"{PREFIX}panel/<int:number>/leave/", panel_views.remove_panellist, name="panel_leave"),
    path(f"{PREFIX}panel/<int:number>/renew/", panel_views.renew_panellist_code, name="panel_renew"),
    path(f"{PREFIX}groups/", groups.group_list, name="groups"),
    path(f"{PREFIX}groups/<int:number>/take-back/", groups.delete_group_name, name="group_take_back"),
    path(f"{PREFIX}letters/", paper_letters.print_letters, name="letters"),
    path(f"{PREFIX}sheet/", paper_letters.print_blank_ballot, name="blank_sheet"),
    path(f"{PREFIX}rounds/", rounds_views.round_list, name="rounds"),
    path(f"{PREFIX}rounds/<int:number>/open/", rounds_views.open_round, name="round_open"),
    path(f"{PREFIX}rounds/<int:number>/extend/", rounds_views.extend_round, name="round_extend"),
    path(f"{PREFIX}rounds/<int:number>/close/", rounds_views.close_round, name="round_close"),
    path(f"{PREFIX}close/", rounds_views.close_consultation, name="close"),
    path(f"{PREFIX}paper/", paper.enter_paper_ballot, name="paper"),
    path(f"{PREFIX}reasons/", views.reason_list, name="reasons"),
    path(f"{PREFIX}decision/", decisions_views.decision_page, name="decision"),
]
