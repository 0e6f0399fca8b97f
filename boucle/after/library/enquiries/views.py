"""Take up a lead or fieldwork, and pass the request on."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from boucle.after.library import queries, views
from boucle.after.library.enquiries import actions, forms
from boucle.after.library.models import Enquiry
from boucle.after.library.sessions.queries import list_contacts
from boucle.foundation.accounts.rules import check_coordinate
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.actors.queries.requests import build_agreement_path
from boucle.foundation.core import page_cache
from boucle.foundation.core.form_pages import form_page, get_post_data
from boucle.foundation.guard import actions as guard_actions
from boucle.foundation.lifecycle.actions.contact import log_contact_access
from boucle.foundation.situations.views import layout


@require_http_methods(["GET", "HEAD", "POST"])
def take_up(request: HttpRequest, reference: str) -> HttpResponse:
    """Ask to be introduced to the author of a lead or fieldwork, with or without a profile."""
    article = views.get_readable_article(request, reference)
    if not article.can_be_taken_up:
        raise Http404
    visitor = guard_actions.count_visitor(request)
    template = "library/sessions/take_up.html"

    def save(data: dict[str, Any]) -> None:
        actions.submit_enquiry(article=article, **{name: data[name] for name in ("key", "name", "email", "message")})

    response = form_page(
        request,
        forms.EnquiryForm(get_post_data(request), visitor=visitor),
        save=save,
        next_url=lambda _saved: layout.render_page(request, template, {"row": article.contribution}),
        template=template,
        renderer=layout.render_page,
        get_context=lambda: {"row": article.contribution, "contacts": list_contacts(article)},
    )
    return page_cache.mark_private(response)


@member_view("GET", "POST")
def answer_enquiry(request: MemberRequest, number: int) -> HttpResponse:
    """Pass a request for an introduction on to the author of its subject, or decline it."""
    enquiry = get_object_or_404(Enquiry, pk=number)
    row = enquiry.article.contribution
    check_coordinate(request.user, row.territory_id)
    layout.set_page_territory(request, row.territory)
    log_contact_access(contacts=[enquiry.contact], reader=request.user)

    def save(data: dict[str, Any]) -> None:
        is_passed_on = data["answer"] != "declined"
        actions.answer_enquiry(enquiry=enquiry, user=request.user, is_passed_on=is_passed_on, email=data["email"])

    return form_page(
        request,
        forms.AnswerForm,
        save=save,
        success=_("Your answer to the reader is queued."),
        next_url=request.path,
        template="library/sessions/enquiry.html",
        enquiry=enquiry,
        row=row,
        authors=[each.name for each in queries.list_speakers(enquiry.article)],
        session_speakers=queries.list_speakers(enquiry.article.session) if enquiry.article.session else [],
        agreement=build_agreement_path(row.territory, about=row),
    )
