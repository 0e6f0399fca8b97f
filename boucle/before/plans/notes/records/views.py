"""The pages on which a change to a contact, a place or a risk is proposed, and on which the proposal is carried out."""

from collections.abc import Callable
from typing import Any
from uuid import uuid4

from django.contrib import messages
from django.http import Http404, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans import rules
from boucle.before.plans.entries.queries import select_active_sections
from boucle.before.plans.entries.sets import SectionEntries
from boucle.before.plans.models import Note
from boucle.before.plans.notes import actions as notes_actions
from boucle.before.plans.notes.records import actions
from boucle.before.town.enums import Content
from boucle.before.town.records import views as records_views
from boucle.foundation.accounts.views.current_user import MemberRequest
from boucle.foundation.core.fields import LineField
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.lifecycle.models import Contribution

CONTENTS = (Content.DIRECTORY, Content.STAKES, Content.REFUGES, Content.RISKS)


class ChoiceForm(ButtonForm):
    section = LineField()
    record = LineField()
    form_key = FormKeyField()


def choice_page(
    request: MemberRequest,
    *,
    addition: str,
    on_created: Callable[[Contribution], object] | None,
    context: dict[str, Any],
) -> HttpResponseBase:
    """Choose the record to change, or the list to add to. Whoever may edit that list goes on to its form."""
    sections = (select_active_sections(plan).filter(content__in=CONTENTS) for plan in context["task_plans"])
    lists = {str(section.pk): SectionEntries(section) for own in sections for section in own}
    if request.method != "POST":
        shown = {"lists": [(each, each.select()) for each in lists.values()], "is_record": True, "form_key": uuid4()}
        return render(request, "plans/work/choose_record.html", context | shown)
    data = ChoiceForm.parse(request)
    entry_set = or_404(lists.get(data["section"]))
    record = next((each for each in entry_set.select() if str(each.pk) == data["record"]), None)
    note = notes_actions.propose_to_staff(
        section=entry_set.section,
        user=request.user,
        source=context["source"],
        proposed=addition or context["source"].title,
        fields={"record": {"id": record.pk if record else None}},
        form_key=data["form_key"],
        on_created=on_created,
    )
    if rules.can_write(note.section, request.user):
        return redirect("plans:accept_note", note.contribution.reference)
    messages.success(request, _("Your proposal is saved."))
    return redirect(context["back_url"])


def decision_page(request: MemberRequest, note: Note) -> HttpResponseBase:
    """Show the record's own form under the proposal. Saving a change closes the proposal."""
    if note.record is None or note.section.content not in CONTENTS:
        raise Http404
    entry_set = SectionEntries(note.section)
    history = note.section.entry_changes.filter(by=request.user)
    entry_set.check_write(request.user)
    before = history.count()
    url = reverse("plans:note", args=[note.contribution.reference])
    if record := entry_set.select().filter(pk=note.record["id"] or 0).first():
        response = records_views.edit_entry(request, entry_set, record, url, lede=note.proposed)
    else:
        response = records_views.create_entry(request, entry_set, url, lede=note.proposed)
    if request.method == "POST" and history.count() > before:
        actions.close_proposal(note=note, user=request.user)
    return response
