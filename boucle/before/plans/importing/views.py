"""Import a document as a new plan: upload it, then preview and confirm."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans import views
from boucle.before.plans.attachments import actions as attachments_actions
from boucle.before.plans.importing import actions, forms, preview
from boucle.before.plans.interview import model_text
from boucle.before.plans.models import Attachment
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.territories.models import Territory

MAX_TITLES_SHOWN = 10


@member_view("GET", "POST")
def upload_document(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Upload a docx, odt or PDF document to import as a plan."""
    place = views.get_coordinated_territory(request, slug)
    user = request.user

    def save(data: dict[str, Any]) -> Attachment:
        content = data["file"].read()
        preview.build_preview(content)  # an unreadable file is not stored
        return attachments_actions.add_attachment(plan=None, user=user, name=data["file"].name, content=content)

    return form_pages.form_page(
        request,
        forms.UploadForm,
        title=_("Import an existing plan"),
        lede=_("Headings become sections, and tables become lists. You check a preview first. Nothing is published."),
        submit_label=_("Show the preview"),
        cancel_url=reverse("plans:new", args=[place.slug]),
        guards_enter=True,
        save=save,
        next_url=lambda saved: reverse("plans:import_preview", args=[place.slug, saved.pk]),
    )


@member_view("GET", "POST")
def confirm_import(request: MemberRequest, slug: str, number: int) -> HttpResponseBase:
    """Preview an uploaded document, choose what each table is, and create the plan."""
    place = views.get_coordinated_territory(request, slug)
    user = request.user
    original = or_404(Attachment.objects.filter(pk=number, created_by=user).first())
    if original.plan is not None:
        return redirect("plans:plan", original.plan.slug)
    found = preview.build_preview(bytes(original.content))
    fields = found.list_card_fields(place.country)

    def save(data: dict[str, Any]) -> actions.ImportResult:
        options = {name: data[name] for name in ("name", "prepares_public_text", "contents")}
        options["images"] = preview.load_images(bytes(original.content), found)
        result = actions.import_plan(territory=place, user=user, original=original, preview=found, **options)
        _flash_import_result(request, result)
        return result

    return form_pages.form_page(
        request,
        forms.ConfirmForm,
        form_options={"preview": found, "initial": {"name": found.title or _build_default_name(place)}},
        template="plans/work/import_preview.html",
        title=_("Preview of the import"),
        lede=_("The plan will be private, with the original document attached. Check what each table becomes."),
        submit_label=_("Import the plan"),
        cancel_url=reverse("plans:import_document", args=[place.slug]),
        guards_enter=True,
        preview=found,
        cards=[(each.title, fields.get(each)) for each in found.cards],
        save=save,
        next_url=lambda result: reverse("plans:plan", args=[result.plan.slug]),
    )


def _build_default_name(place: Territory) -> str:
    if place.country not in model_text.COUNTRIES:
        return ""
    return str(model_text.load_model(place)["name"]).format_map(model_text.build_names(place))


def _flash_import_result(request: HttpRequest, result: actions.ImportResult) -> None:
    counts = {"sections": result.plan.sections.count(), "entries": result.entries}
    message = _("The plan is imported, for the crisis staff only. Sections: %(sections)s. List entries: %(entries)s.")
    messages.success(request, message % counts)
    if titles := list(dict.fromkeys(result.incomplete)):
        shown = ", ".join(titles[:MAX_TITLES_SHOWN]) + ("…" if titles[MAX_TITLES_SHOWN:] else "")
        warning = _("Some tables did not fit entirely in their list, so they are also kept as text. Check: %(titles)s.")
        messages.warning(request, warning % {"titles": shown})
