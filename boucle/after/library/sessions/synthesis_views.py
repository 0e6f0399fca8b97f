"""The synthesis of several sessions, and the page that classifies a session's notes by research theme."""

from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.http import urlencode
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from boucle.after.library import views
from boucle.after.library.publications import documents
from boucle.after.library.sessions import actions, forms, synthesis
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.situations.views import layout


@require_safe
def synthesis_detail(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Gather the questions, leads, fieldwork and resources of several sessions by theme. `?session=` chooses them."""
    place = layout.enter_group(request, slug)
    found = synthesis.build_synthesis(place, request.GET.getlist("session"))
    chosen = (
        [each.contribution.reference for each in found.sessions] if len(found.sessions) < len(found.offered) else []
    )
    context = {
        "place": place,
        "synthesis": found,
        "formats": documents.FORMATS,
        "query": f"?{urlencode({'session': chosen}, doseq=True)}" if chosen else "",
        "can_classify": accounts_rules.can_coordinate(request.user, place.pk),
    }
    return layout.cache_if_anonymous(request, layout.render_page(request, "library/sessions/synthesis.html", context))


@require_safe
def download_synthesis(request: HttpRequest, slug: str, name: str) -> HttpResponseBase:
    """Download the synthesis of several sessions as HTML, PDF, docx, ODT or EPUB."""
    place = layout.enter_group(request, slug)
    content = synthesis.build_booklet(synthesis.build_synthesis(place, request.GET.getlist("session")))
    return layout.cache_if_anonymous(request, documents.build_document_response(content, name, f"synthesis-{slug}"))


@member_view("GET", "POST")
def classify(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Give a research theme to an article, or to a session and each of its sub-themes."""
    article = views.get_readable_article(request, reference)
    place = article.contribution.territory
    accounts_rules.check_coordinate(request.user, place.pk)
    return form_pages.form_page(
        request,
        forms.TopicsForm,
        form_options={"article": article},
        save=lambda data: actions.set_topics(article=article, user=request.user, **data),
        success=_("Your changes are saved."),
        next_url=reverse("library:synthesis", args=[place.slug]),
        title=_("Classify by theme"),
        lede=article.contribution.title,
        cancel_url=reverse("library:sheet", args=[article.contribution.reference]),
    )
