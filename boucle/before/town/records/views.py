"""The pages that add, edit and remove an entry, in the town's lists and in a plan's."""

from typing import Any

from django.db import transaction
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _

from boucle.before.town import registry
from boucle.before.town.models import Entry, Held
from boucle.before.town.records import queries
from boucle.before.town.records.actions import accounts, editing, successors
from boucle.before.town.records.actions.locking import StaleEntryError
from boucle.before.town.records.base_form import EntryForm, build_entry_form
from boucle.before.town.records.sets import EntrySet
from boucle.foundation.accounts.views.current_user import MemberRequest
from boucle.foundation.core import form_pages
from boucle.foundation.core.fields import LineField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.core.params import get_seen
from boucle.foundation.lifecycle import actions as lifecycle_actions


class RemovalForm(ButtonForm):
    uses = LineField()  # how many other uses the page showed


def create_entry(request: MemberRequest, entry_set: EntrySet, next_url: str = "", lede: str = "") -> HttpResponse:
    """The "add another" button returns an empty form."""
    form = build_entry_form(entry_set, form_pages.get_post_data(request))
    if not form.is_bound:
        form.initial["member"] = request.GET.get("member")
    if (initial := form.build_preview()) is not None:
        return _render_form(request, build_entry_form(entry_set, initial=initial))
    return form_pages.form_page(
        request,
        form,
        save=lambda _data: _add_from_form(request, form),
        success=lambda entry: _("“%(name)s” is added.") % {"name": entry},
        next_url=entry_set.build_url("add") if "more" in request.POST else next_url or entry_set.build_url(),
        render_form=lambda: _render_form(request, form, lede=lede),
    )


@transaction.atomic
def _add_from_form(request: MemberRequest, form: EntryForm) -> Entry:
    entry = editing.add_entry(
        entry_set=form.entry_set,
        user=request.user,
        fields=form.get_entry_values(),
        contact=form.get_contact_details(),
        form_key=form.cleaned_data["form_key"],
    )
    _save_account(form, entry)
    return entry


def _save_account(form: EntryForm, entry: Entry) -> None:
    if form.has_chosen_account:
        accounts.choose_account(entry=entry, account=form.cleaned_data["member"])


def edit_entry(
    request: MemberRequest, entry_set: EntrySet, entry: Entry, next_url: str = "", lede: str = ""
) -> HttpResponse:
    if isinstance(entry, Held) and entry.contact:  # the form shows personal data
        lifecycle_actions.log_contact_access(contacts=[entry.contact], reader=request.user)
    form = build_entry_form(entry_set, form_pages.get_post_data(request), instance=entry)
    form.editor = request.user
    if (initial := form.build_preview()) is not None:
        return _render_form(request, build_entry_form(entry_set, instance=entry, initial=initial), entry)
    return form_pages.form_page(
        request,
        form,
        save=lambda _data: _update_from_form(request, form, entry),
        success=lambda _none: _("“%(name)s” is saved.") % {"name": form.instance},
        next_url=next_url or entry_set.build_url(),
        render_form=lambda: _render_form(request, form, entry, lede),
    )


@transaction.atomic
def _update_from_form(request: MemberRequest, form: EntryForm, entry: Entry) -> None:
    """After an edit conflict, the form can be resubmitted."""
    try:
        saved = editing.update_entry(
            entry_set=form.entry_set,
            entry=entry,
            user=request.user,
            fields=form.get_entry_values(),
            contact=form.get_contact_details(),
            is_correction=form.is_correction,
            seen=form.cleaned_data["seen"],
        )
    except StaleEntryError:
        form.mark_conflict(type(entry)._default_manager.get(pk=entry.pk).version)
        raise
    _save_account(form, saved)
    successors.end_access(scopes=form.ended_scopes, user=request.user)


def _render_form(request: MemberRequest, form: EntryForm, entry: Entry | None = None, lede: str = "") -> HttpResponse:
    entry_set = form.entry_set
    # Disciplines are Belgian.
    if not entry_set.town.national.has_disciplines and "discipline" in form.fields and not form["discipline"].value():
        del form.fields["discipline"]
    contact_id = getattr(entry, "contact_id", None)
    context = {
        "form": form,
        "lede": lede,
        "entry": entry,
        "entry_set": entry_set,
        "remove_url": entry_set.build_url("remove", entry.pk) if entry else "",
        "other_roles": [each for each in queries.list_roles([contact_id]) if each != entry] if contact_id else [],
        "conflicting_values": _list_conflicting_values(form),
    }
    return render(request, "town/edit.html", context, status=form_pages.get_form_status(form))


def _list_conflicting_values(form: EntryForm) -> list[tuple[Any, str]]:
    if not form.has_conflict:
        return []
    current = form.type.objects.get(pk=form.instance.pk)
    values = [(label, queries.format_value(current, name)) for name, label in form.type.labels.items()]
    if isinstance(current, Held) and (contact := current.contact):
        values.append((_("Contact person"), "\n".join(filter(None, (contact.name, contact.phone, contact.email)))))
    return values


def delete_entry(
    request: MemberRequest, entry_set: EntrySet, entry: Entry, *, can_unlist: bool = False
) -> HttpResponse:
    """Say where else the entry is used, and delete it once the user has seen that."""
    uses = [use for use in registry.list_uses(entry) if use.url != entry_set.build_url()]
    if request.method != "POST" or (uses and RemovalForm.parse(request)["uses"] != str(len(uses))):
        context = {"entry": entry, "entry_set": entry_set, "uses": uses, "can_unlist": can_unlist}
        return render(request, "town/remove.html", context)
    form_pages.run_with_message(
        request,
        _("“%(name)s” is removed.") % {"name": entry},
        lambda: editing.remove_entry(entry_set=entry_set, entry=entry, user=request.user, seen=get_seen(request)),
    )
    return redirect(entry_set.build_url())
