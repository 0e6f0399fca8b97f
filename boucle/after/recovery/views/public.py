"""What residents see: what to do, the declaration, and their own file."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods, require_safe

from boucle.after.recovery import rules
from boucle.after.recovery.actions import declarations
from boucle.after.recovery.forms import DeclarationForm, NewsForm
from boucle.after.recovery.models import Recovery, VictimFile
from boucle.after.recovery.queries import deadlines, recoveries
from boucle.after.recovery.views import uploads
from boucle.foundation.core import page_cache
from boucle.foundation.core.form_pages import form_page, get_post_data
from boucle.foundation.guard import actions as guard_actions
from boucle.foundation.guard.rules import get_visitor
from boucle.foundation.guard.views import accepts_help_requests
from boucle.foundation.situations.views import layout

FORM_METHODS = ["GET", "HEAD", "POST"]
MAX_SHOWN_MESSAGES = 10


@require_safe
def guidance(request: HttpRequest, slug: str, number: int) -> HttpResponseBase:
    """Tell victims what to do, and by when."""
    recovery = _get_recovery(request, slug, number)
    context = {"recovery": recovery, "standings": deadlines.list_standings(recovery)}
    return layout.cache_if_anonymous(request, render(request, "recovery/public.html", context))


@accepts_help_requests
@never_cache
@require_http_methods(FORM_METHODS)
def declare(request: HttpRequest, slug: str, number: int) -> HttpResponseBase:
    """Declare damage without an account. A declaration is accepted even after the recovery has ended."""
    recovery = _get_recovery(request, slug, number)
    visitor = get_visitor(request)
    form = DeclarationForm(get_post_data(request), recovery=recovery, visitor=visitor)

    def save(data: dict[str, Any]) -> VictimFile:
        guard_actions.record_submission(network=visitor.network)
        values = form.values
        return declarations.declare(
            recovery=recovery, form_key=data["key"], values=values, is_suspect=form.needs_review
        )

    return form_page(
        request,
        form,
        save=save,
        # A page rather than a redirect, so that the outbox keeps it for a declaration that is sent late.
        next_url=lambda file: render(request, "recovery/receipt.html", {"file": file}),
        template="recovery/declare.html",
        recovery=recovery,
        retention=rules.RETENTION.days,
    )


@csrf_exempt  # the secret URL authenticates the user, whose browser may not keep cookies
@require_http_methods(FORM_METHODS)
def follow(request: HttpRequest, key: str) -> HttpResponseBase:
    """Show a household its file and its deadlines. It can add photos and news."""
    file = _get_own_file(request, key)
    if "add_photos" in request.POST:
        if count := uploads.save_photos(request, file, is_from_household=True):
            declarations.add_news(file=file, text=_("Photos added: %(count)d.") % {"count": count}, values={})
        return redirect(request.path)
    form = NewsForm(get_post_data(request), recovery=file.recovery)
    response = form_page(
        request,
        form,
        save=lambda data: declarations.add_news(file=file, text=data["note"], values=form.values),
        success=_("Your news is in your file."),
        next_url=request.path,
        template="recovery/follow.html",
        file=file,
        main=file.merged_into or file,
        recovery=file.recovery,
        standings=deadlines.list_own_standings(file),
        photos=file.photos.filter(is_from_household=True).defer("content"),
        notes=file.notes.filter(is_from_household=True)[:MAX_SHOWN_MESSAGES],
    )
    return page_cache.mark_private(response)


@require_safe
def own_photo(request: HttpRequest, key: str, photo: int) -> HttpResponseBase:
    """Show a household a photo of its file."""
    return page_cache.mark_private(
        uploads.send_upload(get_object_or_404(_get_own_file(request, key).photos, pk=photo, is_from_household=True))
    )


def _get_recovery(request: HttpRequest, slug: str, number: int) -> Recovery:
    return get_object_or_404(recoveries.select_recoveries(), pk=number, territory=layout.enter_territory(request, slug))


def _get_own_file(request: HttpRequest, key: str) -> VictimFile:
    file = get_object_or_404(VictimFile, link_key=key)
    if (file.merged_into or file).contact is None:
        raise Http404
    layout.set_page_territory(request, file.recovery.territory)
    return file
