"""Consultation routes, grouped by audience."""

from django.urls import path

from boucle.together.consultations.ballots.views import answers, entry, paper, receipts
from boucle.together.consultations.budget.views import imports, projects, results, voting
from boucle.together.consultations.budget.views import paper as budget_paper
from boucle.together.consultations.coding.views import codebook, reading, synthesis
from boucle.together.consultations.consent import views as consent_views
from boucle.together.consultations.decisions import views as decisions_views
from boucle.together.consultations.delphi import downloads
from boucle.together.consultations.delphi import views as delphi_views
from boucle.together.consultations.draw import views as draw_views
from boucle.together.consultations.ideas import views as ideas_views
from boucle.together.consultations.opinions.views import groups, statements
from boucle.together.consultations.opinions.views import results as opinions_results
from boucle.together.consultations.opinions.views import voting as opinions_voting
from boucle.together.consultations.panel import import_views, paper_letters
from boucle.together.consultations.panel import views as panel_views
from boucle.together.consultations.results import notes as results_notes
from boucle.together.consultations.results import views as results_views
from boucle.together.consultations.rounds import views as rounds_views
from boucle.together.consultations.setup.views import consultation, items, rule, sharing
from boucle.together.consultations.surveys import views as surveys_views
from boucle.together.consultations.views import detail, listing
from boucle.together.consultations.views.facilitate import dashboard

CODING = "c/<str:reference>/facilitate/coding/"
FACILITATE = "c/<str:reference>/facilitate/"

facilitator_patterns = [
    path("t/<slug:slug>/consultations/new/", consultation.create_consultation, name="new"),
    path(FACILITATE, dashboard.dashboard, name="facilitate"),
    path(f"{FACILITATE}settings/", consultation.edit_settings, name="settings"),
    path(f"{FACILITATE}items/", items.item_list, name="items"),
    path(f"{FACILITATE}items/many/", items.import_items, name="items_many"),
    path(f"{FACILITATE}items/<int:number>/", items.edit_item, name="item"),
    path(f"{FACILITATE}items/<int:number>/remove/", items.delete_item, name="item_remove"),
    path(f"{FACILITATE}items/<int:number>/move/", items.move_item, name="item_move"),
    path(f"{FACILITATE}rule/", rule.edit_rule, name="rule"),
    path(f"{FACILITATE}panel/", panel_views.panel_list, name="panel"),
    path(f"{FACILITATE}panel/groups/", panel_views.add_group, name="panel_group"),
    path(f"{FACILITATE}panel/list/", import_views.import_people, name="panel_list"),
    path(f"{FACILITATE}panel/remind/", panel_views.remind_panel, name="panel_remind"),
    path(f"{FACILITATE}panel/draw/", draw_views.draw_list, name="panel_draw"),
    path(f"{FACILITATE}panel/draw/<int:number>/", draw_views.draw_detail, name="panel_drawn"),
    path(f"{FACILITATE}panel/<int:number>/leave/", panel_views.remove_panellist, name="panel_leave"),
    path(f"{FACILITATE}panel/<int:number>/renew/", panel_views.renew_panellist_code, name="panel_renew"),
    path(f"{FACILITATE}groups/", groups.group_list, name="groups"),
    path(f"{FACILITATE}groups/<int:number>/take-back/", groups.delete_group_name, name="group_take_back"),
    path(f"{FACILITATE}letters/", paper_letters.print_letters, name="letters"),
    path(f"{FACILITATE}sheet/", paper_letters.print_blank_ballot, name="blank_sheet"),
    path(f"{FACILITATE}rounds/", rounds_views.round_list, name="rounds"),
    path(f"{FACILITATE}rounds/<int:number>/open/", rounds_views.open_round, name="round_open"),
    path(f"{FACILITATE}rounds/<int:number>/extend/", rounds_views.extend_round, name="round_extend"),
    path(f"{FACILITATE}rounds/<int:number>/close/", rounds_views.close_round, name="round_close"),
    path(f"{FACILITATE}close/", rounds_views.close_consultation, name="close"),
    path(f"{FACILITATE}paper/", paper.enter_paper_ballot, name="paper"),
    path(f"{FACILITATE}paper/import/", budget_paper.import_paper_ballots, name="paper_import"),
    path(f"{FACILITATE}items/import/", imports.import_projects, name="projects_import"),
    path(f"{FACILITATE}copy/", sharing.copy_consultation, name="copy"),
    path(f"{FACILITATE}team/", sharing.edit_team, name="team"),
    path(f"{FACILITATE}synthesis/", synthesis.edit_synthesis, name="synthesis"),
    path(f"{FACILITATE}report/", results_notes.edit_notes, name="notes"),
    path(f"{FACILITATE}reasons/", codebook.reason_list, name="reasons"),
    path(f"{FACILITATE}decision/", decisions_views.decision_page, name="decision"),
    path(f"{FACILITATE}decision/plan/", decisions_views.propose_plan_change, name="plan"),
]

budget_patterns = [
    path("t/<slug:slug>/budgets/new/", ideas_views.open_call, name="budget_new"),
    path(f"{FACILITATE}ideas/", ideas_views.assessment_list, name="assessments"),
    path(f"{FACILITATE}ideas/deadline/", ideas_views.edit_deadline, name="ideas_deadline"),
    path(f"{FACILITATE}ideas/<int:number>/", ideas_views.assess_idea, name="assess"),
    path(f"{FACILITATE}ideas/<int:number>/merge/", ideas_views.merge_idea, name="idea_merge"),
    path(f"{FACILITATE}works/", ideas_views.winner_list, name="works"),
    path(f"{FACILITATE}works/<int:number>/", ideas_views.report_progress, name="progress"),
]
survey_patterns = [
    path("t/<slug:slug>/surveys/new/", surveys_views.create_survey, name="survey_new"),
    path("surveys/<int:number>/grid/", surveys_views.edit_grid, name="survey_grid"),
    path("surveys/<int:number>/grid/import/", surveys_views.import_grid, name="survey_import"),
    path("surveys/<int:number>/interviews/", surveys_views.interview_list, name="interviews"),
    path("surveys/<int:number>/interviews/new/", surveys_views.edit_interview, name="interview_new"),
    path("surveys/<int:number>/interviews/<int:key>/", surveys_views.code_interview, name="interview"),
    path("surveys/<int:number>/interviews/<int:key>/edit/", surveys_views.edit_interview, name="interview_edit"),
    path("surveys/<int:number>/interviews/<int:key>/delete/", surveys_views.delete_interview, name="interview_delete"),
    path("surveys/<int:number>/passages/<int:key>/", surveys_views.edit_passage, name="passage"),
    path("surveys/<int:number>/synthesis/", surveys_views.edit_synthesis, name="survey_synthesis"),
    path("surveys/<int:number>/files/<slug:name>.<slug:extension>", surveys_views.download_file, name="survey_file"),
]

app_name = "consultations"
urlpatterns = [
    # Public routes
    path("t/<slug:slug>/consultations/", listing.consultation_list, name="list"),
    path("c/<str:reference>/", detail.consultation_detail, name="consultation"),
    path("c/<str:reference>/projects/", projects.project_list, name="projects"),
    path("c/<str:reference>/projects/<int:number>.webp", projects.project_image, name="project_image"),
    path("statement/<str:reference>/", statements.redirect_to_consultation, name="statement"),
    path("surveys/<int:number>/", surveys_views.survey_detail, name="survey_public"),
    # A participatory budget's ideas and winners
    path("c/<str:reference>/ideas/", ideas_views.idea_list, name="ideas"),
    path("c/<str:reference>/ideas/new/", ideas_views.submit_idea, name="idea_new"),
    path("c/<str:reference>/projects/<int:number>/", ideas_views.winner_detail, name="winner"),
    path("idea/<str:reference>/", ideas_views.idea_detail, name="idea"),
    path("idea/follow/<str:secret>/", ideas_views.PAGES.follow, name="follow"),
    path("idea/follow/<str:secret>/revise/", ideas_views.PAGES.revise, name="revise"),
    path("idea/follow/<str:secret>/withdraw/", ideas_views.PAGES.withdraw, name="withdraw"),
    path("idea/follow/<str:secret>/restore/", ideas_views.PAGES.restore, name="restore"),
    path("idea/follow/<str:secret>/erase/", ideas_views.PAGES.erase, name="erase"),
    # Participants: access codes, ballots and votes
    path("c/<str:reference>/join/", entry.join_consultation, name="join"),
    path("statement/follow/<str:secret>/", statements.follow_statement, name="follow_statement"),
    path("take-part/lost/", entry.request_new_link, name="lost"),
    path("take-part/<str:code>/", entry.participant_home, name="take_part"),
    path("take-part/<str:code>/link/", entry.show_access_code, name="link"),
    path("take-part/<str:code>/former/", entry.merge_codes, name="rejoin"),
    path("take-part/<str:code>/leave/", answers.leave_panel, name="leave"),
    path("take-part/<str:code>/send/", answers.submit_ballot, name="send"),
    path("take-part/<str:code>/receipt/<int:number>/", answers.download_receipt, name="receipt"),
    path("take-part/<str:code>/ballot/", voting.fill_ballot, name="ballot"),
    path("take-part/<str:code>/vote/", opinions_voting.vote_on_statement, name="vote"),
    path("take-part/<str:code>/votes/", opinions_voting.own_vote_list, name="votes"),
    path("take-part/<str:code>/finish/", opinions_voting.stop_voting, name="finish"),
    path("take-part/<str:code>/statement/", statements.submit_statement, name="submit_statement"),
    path("take-part/<str:code>/<int:number>/", answers.answer_item, name="answer"),
    # Results, data downloads and reports
    path("c/<str:reference>/results/", results_views.results_detail, name="results"),
    path("c/<str:reference>/results/answers.csv", downloads.download_answers_csv, name="answers_csv"),
    path("c/<str:reference>/results/answers.json", downloads.download_answers_json, name="answers_json"),
    path("c/<str:reference>/results/rule.json", downloads.download_rule, name="rule_json"),
    path("c/<str:reference>/results/report/", results_views.report_detail, name="report"),
    path("c/<str:reference>/results/report.pdf", results_views.download_report_pdf, name="report_pdf"),
    path("c/<str:reference>/results/report.json", results_views.download_report_json, name="report_json"),
    path("c/<str:reference>/results/<int:number>/", delphi_views.item_result, name="result"),
    path("c/<str:reference>/results/<int:number>/verbatims/", delphi_views.item_quotes, name="verbatims"),
    path("c/<str:reference>/votes.csv", opinions_results.download_last_votes, name="votes_csv"),
    path("c/<str:reference>/all-votes.csv", opinions_results.download_all_votes, name="all_votes_csv"),
    path("c/<str:reference>/statements.csv", opinions_results.download_statements, name="statements_csv"),
    path("c/<str:reference>/map.json", opinions_results.download_map, name="map_json"),
    path("c/<str:reference>/ballots.pb", results.download_pabulib, name="ballots_pb"),
    path("c/<str:reference>/ballots.csv", results.download_ballots, name="ballots_csv"),
    path("c/<str:reference>/receipts/", receipts.receipt_list, name="receipts"),
    path("c/<str:reference>/receipts.json", receipts.download_receipts, name="receipts_json"),
    path("take-part/<str:code>/map/", opinions_results.own_map, name="own_map"),
    # Consent process, for participants, the public and the facilitator
    path("take-part/<str:code>/consent/", consent_views.participant_step, name="consent_part"),
    path("c/<str:reference>/consent/", consent_views.consent_detail, name="consent"),
    path("c/<str:reference>/facilitate/consent/", consent_views.consent_dashboard, name="consent_desk"),
    # Coders: codebook, answers and quotes
    path(CODING, codebook.codebook, name="coding"),
    path(f"{CODING}answers.csv", synthesis.download_open_answers, {"extension": "csv"}, name="open_answers_csv"),
    path(f"{CODING}answers.qdpx", synthesis.download_open_answers, {"extension": "qdpx"}, name="open_answers_qdpx"),
    path(f"{CODING}codes/<int:number>/", codebook.edit_code, name="code"),
    path(f"{CODING}<int:number>/", reading.code_answers, name="coding_read"),
    path(f"{CODING}items/<int:number>/", codebook.choose_quotes, name="quotes"),
    *facilitator_patterns,
    *budget_patterns,
    *survey_patterns,
]
