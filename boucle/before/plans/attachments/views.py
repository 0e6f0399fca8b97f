"""List, add, download and delete a plan's attachments."""

from django.contrib import messages
from django.db.models.functions import Length
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_safe

from boucle.before.plans import rules, views
from boucle.before.plans.attachments import actions
from boucle.before.plans.attachments.forms import AttachmentForm
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core import downloads, page_cache
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.lifecycle.views import form_actions


@require_http_methods(["GET", "HEAD", "POST"])
@current_user.require_sign_in
def attachment_list(request: HttpRequest, slug: str) -> HttpResponseBase:
    """List a plan's attachments for its crisis staff. Its managers can add one."""
    plan, user = views.get_readable_plan(request, slug), current_user.get_member(request)
    rules.check_staff(plan, user)
    form = AttachmentForm(form_actions.get_post_data(request), request.FILES or None)

    def save() -> None:
        file = form.cleaned_data["file"]
        actions.add_attachment(plan=plan, user=user, name=file.name, content=file.read())

    if form_actions.run_form_action(form, save):
        views.flash_saved(request)
        return redirect("plans:attachments", plan.slug)
    context = {
        "plan": plan,
        "form": form,
        "can_manage": rules.can_manage(plan, user),
        "attachments": plan.attachments.defer("content").annotate(size=Length("content")),
    }
    return views.render_plan_page(request, "plans/attachments.html", context, status=form_actions.get_form_status(form))


@require_safe
@current_user.require_sign_in
def download_attachment(request: HttpRequest, slug: str, number: int) -> HttpResponseBase:
    """Download an attachment, for crisis staff only."""
    plan = views.get_readable_plan(request, slug)
    rules.check_staff(plan, request.user)
    attachment = or_404(plan.attachments.filter(pk=number).first())
    # Never shown inline: an uploaded HTML or SVG file must not run on this site's origin.
    response = HttpResponse(bytes(attachment.content), content_type="application/octet-stream")
    return page_cache.mark_private(downloads.as_file(response, attachment.name))


@require_http_methods(["POST"])
@current_user.require_sign_in
def delete_attachment(request: HttpRequest, slug: str, number: int) -> HttpResponseBase:
    """Delete an attachment."""
    plan, user = views.get_managed_plan(request, slug)
    actions.delete_attachment(plan=plan, user=user, number=number)
    messages.success(request, _("The attachment is deleted."))
    return redirect("plans:attachments", plan.slug)
