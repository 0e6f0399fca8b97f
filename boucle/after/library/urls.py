"""Library routes, grouped by subject."""

from django.urls import path

from boucle.after.library.articles import views as articles_views
from boucle.after.library.articles.views import PAGES
from boucle.after.library.enquiries import views as enquiries_views
from boucle.after.library.notebooks import recommendations
from boucle.after.library.notebooks import views as notebooks_views
from boucle.after.library.publications import views as publications_views
from boucle.after.library.references import views as references_views
from boucle.after.library.reports import views as reports_views
from boucle.after.library.sessions import synthesis_views
from boucle.after.library.sessions import views as sessions_views

app_name = "library"
session_patterns = [
    path("library/enquiries/<int:number>/", enquiries_views.answer_enquiry, name="enquiry"),
    path("t/<slug:slug>/library/sessions/", sessions_views.session_list, name="sessions"),
    path("t/<slug:slug>/library/sessions/new/", sessions_views.create_session, name="new_session"),
    path("library/sessions/<str:key>/", sessions_views.run_session, name="session"),
    path("library/sessions/<str:key>/screen/", sessions_views.session_screen, name="session_screen"),
    path("library/sessions/<str:key>/edit/", sessions_views.edit_session, name="edit_session"),
    path("library/sessions/<str:key>/speakers/", sessions_views.edit_speaker, name="add_speaker"),
    path("library/sessions/<str:key>/speakers/<str:row>/", sessions_views.edit_speaker, name="edit_speaker"),
    path("library/sessions/<str:key>/notes/<str:row>/", sessions_views.edit_note, name="edit_note"),
    path("library/sessions/<str:key>/remove/<str:row>/", sessions_views.remove_row, name="remove_from_session"),
    path("library/sessions/<str:key>/publish/", sessions_views.publish_session, name="publish_session"),
    path("library/sessions/<str:key>/delete/", sessions_views.delete_session, name="delete_session"),
    path("b/<str:reference>/speakers/", sessions_views.link_profiles, name="speakers"),
    path("b/<str:reference>/themes/", synthesis_views.classify, name="classify"),
    path("b/<str:reference>/take-up/", enquiries_views.take_up, name="take_up"),
]
urlpatterns = [
    *session_patterns,
    path("t/<slug:slug>/library/synthesis/", synthesis_views.synthesis_detail, name="synthesis"),
    path("t/<slug:slug>/library/synthesis/<str:name>/", synthesis_views.download_synthesis, name="synthesis_document"),
    # Import reports and references, and download citations and documents
    path("t/<slug:slug>/library/import/", reports_views.import_report, name="import"),
    path("library/drafts/<str:key>/", reports_views.review_draft, name="draft"),
    path("library/drafts/<str:key>/progress/", reports_views.draft_progress, name="draft_progress"),
    path("library/drafts/<str:key>/discard/", reports_views.discard_draft, name="discard"),
    path("t/<slug:slug>/library/references/", references_views.import_references, name="references"),
    path("t/<slug:slug>/library/references/<str:name>/", references_views.download_citations, name="all_references"),
    path("b/<str:reference>/cite/<str:name>/", references_views.download_citation, name="cite"),
    path("b/<str:reference>/document/<str:name>/", publications_views.download_session, name="document"),
    # Notebooks
    path("t/<slug:slug>/library/notebooks/", notebooks_views.notebook_list, name="notebooks"),
    path("t/<slug:slug>/library/notebooks/new/", notebooks_views.create_notebook, name="new_notebook"),
    path("t/<slug:slug>/kit/", notebooks_views.open_kit, name="kit"),
    path("t/<slug:slug>/kit/add/", recommendations.add_to_kit, name="add_to_kit"),
    path("t/<slug:slug>/parents/", notebooks_views.parents_space, name="parents"),
    path("notebooks/<slug:slug>/write/", notebooks_views.write_entry, name="write_in_notebook"),
    path("notebooks/<slug:slug>/entries/<int:entry>/edit/", notebooks_views.adapt_entry, name="adapt_entry"),
    path("notebooks/<slug:slug>/", notebooks_views.notebook_detail, name="notebook"),
    path("notebooks/<slug:slug>/leaflet.pdf", notebooks_views.download_leaflet, name="notebook_leaflet"),
    path("notebooks/<slug:slug>/propose/", articles_views.propose_for_notebook, name="propose_for_notebook"),
    path("notebooks/<slug:slug>/edit/", notebooks_views.edit_notebook, name="edit_notebook"),
    path("notebooks/<slug:slug>/add/", notebooks_views.add_entry, name="add_to_notebook"),
    path("notebooks/<slug:slug>/entries/<int:entry>/", notebooks_views.move_or_remove_entry, name="arrange_notebook"),
    path("notebooks/<slug:slug>/document/<str:name>/", notebooks_views.download_notebook, name="notebook_document"),
    # List and read articles
    path("t/<slug:slug>/library/", articles_views.article_list, name="list"),
    path("b/<str:reference>/", articles_views.article_detail, name="sheet"),
    path("b/<str:reference>/versions/", articles_views.article_history, name="versions"),
    path("b/<str:reference>/images/<str:key>.webp", articles_views.article_image, name="picture"),
    # Submit and follow an article
    path("t/<slug:slug>/library/propose/", articles_views.create_article, name="propose"),
    path("b/<str:reference>/reuse/", articles_views.create_reuse, name="reuse"),
    path("sheet/<str:secret>/", PAGES.follow, name="follow"),
    path("sheet/<str:secret>/revise/", PAGES.revise, name="revise"),
    path("sheet/<str:secret>/verify/", PAGES.verify, name="verify"),
    path("sheet/<str:secret>/withdraw/", PAGES.withdraw, name="withdraw"),
    path("sheet/<str:secret>/restore/", PAGES.restore, name="restore"),
    path("sheet/<str:secret>/erase/", PAGES.erase, name="erase"),
]
