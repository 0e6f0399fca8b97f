"""Import a document as a new plan: upload it, then preview and confirm."""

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
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.lifecycle.views import form_actions
from boucle.foundation.territories.models import Territory

MAX_TITLES_SHOWN = 10


@member_view("GET", "POST")
def upload_document(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Upload a docx, odt or PDF document to import as a plan."""
    place, user = views.get_coordinated_territory(request, slug), request.user
    form = forms.UploadForm(form_actions.get_post_data(request), request.FILES or None)
    saved: list[Attachment] = []

    def save() -> None:
        file = form.cleaned_data["file"]
        content = file.read()
        preview.build_preview(content)  # an unreadable file is not stored
        saved.append(attachments_actions.add_attachment(plan=None, user=user, name=file.name, content=content))

    if form_actions.run_form_action(form, save):
        return redirect("plans:import_preview", place.slug, saved[0].pk)
    page = views.FormPage(
        title=_("Import an existing plan"),
        lede=_("Headings become sections, and tables become lists. You check a preview first. Nothing is published."),
        button=_("Show the preview"),
        back=reverse("plans:new", args=[place.slug]),
    )
    return views.render_form(request, form, page, {"place": place})


@member_view("GET", "POST")
def confirm_import(request: MemberRequest, slug: str, number: int) -> HttpResponseBase:
    """Preview an uploaded document, choose what each table is, and create the plan."""
    place, user = views.get_coordinated_territory(request, slug), request.user
    original = or_404(Attachment.objects.filter(pk=number, created_by=user).first())
    if original.plan is not None:
        return redirect("plans:plan", original.plan.slug)
    found = preview.build_preview(bytes(original.content))
    initial = {"name": found.title or _build_default_name(place)}
    form = forms.ConfirmForm(form_actions.get_post_data(request), preview=found, initial=initial)
    results: list[actions.ImportResult] = []

    def save() -> None:
        options = {name: form.cleaned_data[name] for name in ("name", "prepares_public_text")}
        options |= {"original": original, "preview": found, "contents": form.get_table_types()}
        results.append(actions.import_plan(territory=place, user=user, **options))

    if form_actions.run_form_action(form, save):
        _flash_import_result(request, results[0])
        return redirect("plans:plan", results[0].plan.slug)
    page = views.FormPage(
        title=_("Preview of the import"),
        lede=_("The plan will be private, with the original document attached. Check what each table becomes."),
        button=_("Import the plan"),
        back=reverse("plans:import_document", args=[place.slug]),
    )
    fields = found.list_card_fields(place.country)
    context = {"place": place, "preview": found, "cards": [(each.title, fields.get(each)) for each in found.cards]}
    return views.render_form(request, form, page, context, "import_preview")


def _build_default_name(place: Territory) -> str:
    if place.country not in model_text.COUNTRIES:
        return ""
    return str(model_text.load(place.country)["name"]).format(of_commune=model_text.prefix_with_de(place.name))


def _flash_import_result(request: HttpRequest, result: actions.ImportResult) -> None:
    counts = {"sections": result.plan.sections.count(), "entries": result.entries}
    message = _("The plan is imported, for the crisis staff only. Sections: %(sections)s. List entries: %(entries)s.")
    messages.success(request, message % counts)
    if titles := list(dict.fromkeys(result.incomplete)):
        shown = ", ".join(titles[:MAX_TITLES_SHOWN]) + ("…" if titles[MAX_TITLES_SHOWN:] else "")
        warning = _("Some tables did not fit entirely in their list, so they are also kept as text. Check: %(titles)s.")
        messages.warning(request, warning % {"titles": shown})
