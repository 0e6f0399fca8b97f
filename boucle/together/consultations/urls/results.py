"""Routes of results, data downloads and reports."""

from django.urls import path

from boucle.together.consultations.ballots.views import receipts
from boucle.together.consultations.budget.views import results
from boucle.together.consultations.delphi import downloads
from boucle.together.consultations.delphi import views as delphi_views
from boucle.together.consultations.opinions.views import results as opinions_results
from boucle.together.consultations.results import views as results_views

patterns = [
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
]
