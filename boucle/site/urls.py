"""Home, language, legal, guide and set-up routes."""

from django.urls import path

from boucle.site.data_rights import views as data_rights_views
from boucle.site.departures.views import end_access
from boucle.site.group import views as group_views
from boucle.site.group.access import edit_group_access
from boucle.site.guides import views as guides_views
from boucle.site.languages.views import set_language
from boucle.site.membership import views as membership_views
from boucle.site.participation.codes import enter_code
from boucle.site.participation.views import choose_project, project_list
from boucle.site.setup import views as setup_views
from boucle.site.setup.datasets.views import commune_dataset_list, dataset_list
from boucle.site.views import home, legal, pages, tools

app_name = "site"

urlpatterns = [
    path("", home.site_home, name="home"),
    path("t/<slug:slug>/", home.territory_home, name="territory"),
    path("t/<slug:slug>/personal-data/", data_rights_views.person_data, name="person_data"),
    path("t/<slug:slug>/personal-data/file.<str:name>", data_rights_views.download_file, name="officer_file"),
    path("t/<slug:slug>/personal-data/record/", data_rights_views.processing_record, name="processing_record"),
    path("t/<slug:slug>/group-rights/", edit_group_access, name="group_access"),
    path("t/<slug:slug>/communes/", group_views.commune_list, name="communes"),
    path("t/<slug:slug>/communes/<slug:commune_slug>/remind/", group_views.remind_commune, name="remind_commune"),
    path("t/<slug:slug>/tools/", tools.tool_list, name="tools"),
    path("t/<slug:slug>/participation/", project_list, name="participation"),
    path("t/<slug:slug>/participation/new/", choose_project, name="participation_new"),
    path("t/<slug:slug>/consultations/prepared/", project_list, name="consultations"),
    path("t/<slug:slug>/workshops/prepare/", project_list, name="workshops"),
    path("t/<slug:slug>/budgets/", project_list, name="budgets"),
    path("t/<slug:slug>/surveys/", project_list, name="surveys"),
    path("take-part/", enter_code, name="code"),
    path("w/", enter_code, name="workshop_code"),
    path("circle/", enter_code, name="circle_code"),
    path("language/<str:code>/", set_language, name="language"),
    path("about/", pages.about, name="about"),
    path("rights/", legal.privacy_notice, name="rights"),
    path("rights/<slug:key>/", legal.short_notice, name="short_notice"),
    path("accessibility/", legal.accessibility_statement, name="accessibility"),
    path("charter/", pages.charter, name="charter"),
    path("guide/", guides_views.guide_list, name="guides"),
    path("guide/<str:role>/", guides_views.guide_detail, name="guide"),
    path("logo/<slug:key>.webp", setup_views.logo_image, name="logo"),
    path("t/<slug:slug>/logo/", membership_views.edit_profile, name="territory_logo"),
    path("t/<slug:slug>/settings/", membership_views.edit_profile, name="territory_settings"),
    path("t/<slug:slug>/town/found/sources/", commune_dataset_list, name="commune_datasets"),
    path("t/<slug:slug>/membership/", membership_views.membership_detail, name="membership"),
    path("t/<slug:slug>/membership/archive/", membership_views.download_archive, name="commune_archive"),
    path("t/<slug:slug>/membership/leave/", membership_views.leave_group, name="leave_group"),
    path("t/<slug:slug>/membership/stay/", membership_views.cancel_departure, name="cancel_departure"),
    path("t/<slug:slug>/invite/", membership_views.invite_commune, name="invite_commune"),
    path("account/people/end-access/<int:number>/", end_access, name="end_access"),
    path("setup/", setup_views.checklist, name="setup"),
    path("setup/administrators/", setup_views.administrator_list, name="administrators"),
    path("setup/backups/", setup_views.backup_list, name="backups"),
    path("setup/backups/<str:name>", setup_views.download_backup, name="backup"),
    path("setup/api-keys/", setup_views.key_list, name="api_keys"),
    path("setup/map-data/", dataset_list, name="datasets"),
    path("setup/themes/", setup_views.edit_themes, name="themes"),
    path("setup/themes/<slug:slug>/", setup_views.edit_themes, name="theme"),
    path("setup/settings/<slug:key>/", setup_views.edit_settings, name="settings"),
]
