"""Views to add, edit, reorder, remove and verify entries."""

from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.before.plans import views
from boucle.before.plans.entries import access, queries
from boucle.before.plans.entries.access import StaleEntryError
from boucle.before.plans.entries.actions import editing, ordering, verification
from boucle.before.plans.entries.base_form import EntryForm, build_entry_form
from boucle.before.plans.entries.forms import MessageForm
from boucle.before.plans.entries.views import detail
from boucle.before.plans.enums import EntryVerb
from boucle.before.plans.models import Entry, Section
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import sms
from boucle.foundation.core.params import get_seen
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.lifecycle.views import form_actions


@member_view("GET", "POST")
def create_entry(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Add an entry to a section. The "add another" button returns an empty form."""
    section, user, _type = detail.get_editable_section(request, reference)
    form = build_entry_form(section, form_actions.get_post_data(request))
    if _is_message_preview(request, form):
        return _render_message_preview(request, section, form)
    if saved := form_actions.run_form_action(form, lambda: _add_entry_from_form(section, user, form)):
        messages.success(request, _("“%(name)s” is added.") % {"name": saved.result})
        return redirect("plans:entry_add", reference) if "more" in request.POST else detail.redirect_to_entries(section)
    return _render_entry_form(request, section, form)


def _add_entry_from_form(section: Section, user: Any, form: EntryForm) -> Entry:
    return editing.add_entry(
        section=section,
        user=user,
        model=form.type.model,
        fields=form.get_entry_values(),
        contact=form.get_contact_details(),
        form_key=form.cleaned_data["form_key"],
    )


@member_view("GET", "POST")
def edit_entry(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Edit an entry."""
    section, user, type_ = detail.get_editable_section(request, reference)
    entry = detail.find_entry(section, type_, number)
    if entry is None:
        return _redirect_removed_entry(request, section, number)
    access.log_contact_access(entry=entry, reader=user)  # the form shows personal data
    form = build_entry_form(section, form_actions.get_post_data(request), instance=entry)
    if _is_message_preview(request, form):
        return _render_message_preview(request, section, form, entry)
    if form.is_valid() and _run_entry_action(form, lambda: _update_entry_from_form(entry, user, form)):
        messages.success(request, _("“%(name)s” is saved.") % {"name": form.instance})
        return detail.redirect_to_entries(section)
    return _render_entry_form(request, section, form, entry)


def _update_entry_from_form(entry: Entry, user: Any, form: EntryForm) -> Entry:
    return editing.update_entry(
        entry=entry,
        user=user,
        fields=form.get_entry_values(),
        contact=form.get_contact_details(),
        seen=form.cleaned_data["seen"],
    )


def _run_entry_action(form: EntryForm, action: Any) -> bool:
    """Run the action and turn its errors into form errors. After an edit conflict, the form can be resubmitted."""
    try:
        action()
    except NotAllowedError as error:
        form.add_error(None, str(error))
        if isinstance(error, StaleEntryError):
            form.mark_conflict(form.type.model._default_manager.get(pk=form.instance.pk).version)
        return False
    return True


def _render_entry_form(
    request: HttpRequest, section: Section, form: EntryForm, entry: Entry | None = None
) -> HttpResponse:
    context = {
        "form": form,
        "entry": entry,
        "type": form.type,
        "conflicting_values": _list_conflicting_values(form),
        "size": _measure_message_text(form),
    }
    views.hide_discipline_outside_belgium(form, section.plan)
    return detail.render_entries_page(request, section, "edit", context, status=form_actions.get_form_status(form))


def _list_conflicting_values(form: EntryForm) -> list[tuple[Any, str]]:
    if not form.has_conflict:
        return []
    current = form.type.model._default_manager.get(pk=form.instance.pk)
    return [(label, queries.format_value(current, name)) for name, label in form.type.labels.items()]


def _is_message_preview(request: HttpRequest, form: EntryForm) -> bool:
    return isinstance(form, MessageForm) and "compose" in request.POST


def _render_message_preview(
    request: HttpRequest, section: Section, form: EntryForm, entry: Entry | None = None
) -> HttpResponse:
    assert isinstance(form, MessageForm)
    data = request.POST.copy()
    data["text"] = form.compose_text() or data.get("text", "")
    initial: dict[str, Any] = {name: data.get(name, "") for name in form.fields}
    initial["is_open"] = "is_open" in data
    preview_form = build_entry_form(section, instance=entry, initial=initial)
    return _render_entry_form(request, section, preview_form, entry)


def _measure_message_text(form: EntryForm) -> sms.MessageSize | None:
    if not isinstance(form, MessageForm):
        return None
    text = str(form["text"].value() or "")
    return sms.measure_message(text) if text else None


@member_view("GET", "POST")
def delete_entry(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Confirm and delete an entry. Its last values stay in the history."""
    section, user, type_ = detail.get_editable_section(request, reference)
    entry = detail.find_entry(section, type_, number)
    if entry is None:
        return _redirect_removed_entry(request, section, number)
    if request.method != "POST":
        return detail.render_entries_page(request, section, "remove", {"entry": entry, "type": type_})

    form_actions.run_with_message(
        request,
        _("“%(name)s” is removed.") % {"name": entry},
        lambda: editing.remove_entry(entry=entry, user=user, seen=get_seen(request)),
    )
    return detail.redirect_to_entries(section)


def _redirect_removed_entry(request: HttpRequest, section: Section, number: int) -> HttpResponse:
    """Redirect with a notice if the entry was already removed; raise Http404 if it never existed."""
    if not section.entry_changes.filter(entry=number, content=section.content, verb=EntryVerb.REMOVED).exists():
        raise Http404
    messages.info(request, _("This line was removed already."))
    return detail.redirect_to_entries(section)


@member_view("POST")
def move_entry(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Move an entry one place up or down."""
    section, user, type_ = detail.get_editable_section(request, reference)
    entry = detail.find_entry(section, type_, number)
    if entry is None:
        return _redirect_removed_entry(request, section, number)
    is_up = request.POST.get("way") == "up"
    form_actions.run_with_message(request, "", lambda: ordering.move_entry(entry=entry, user=user, is_up=is_up))
    return detail.redirect_to_entries(section)


@member_view("POST")
def verify_entry(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Mark an entry as verified today."""
    section, user, type_ = detail.get_editable_section(request, reference)
    entry = detail.find_entry(section, type_, number)
    if entry is None:
        return _redirect_removed_entry(request, section, number)
    form_actions.run_with_message(
        request,
        _("“%(name)s”: checked today.") % {"name": entry},
        lambda: verification.verify_entry(entry=entry, user=user),
    )
    return detail.redirect_to_entries(section)


@member_view("POST")
def verify_all_entries(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Mark all entries of a section as verified today."""
    section, user, _type = detail.get_editable_section(request, reference)
    done = verification.verify_entries(section=section, user=user)
    message = ngettext("%(count)s row checked today.", "%(count)s rows checked today.", done)
    messages.success(request, message % {"count": done} if done else _("All lines were checked today already."))
    return detail.redirect_to_entries(section)


@member_view("POST")
def verify_directory(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Record that the plan's contacts were verified, which restarts the legal deadline."""
    section, user, _type = detail.get_editable_section(request, reference)
    done = _("The contact check is recorded in the plan.")
    form_actions.run_with_message(
        request, done, lambda: verification.add_contacts_verified_milestone(plan=section.plan, user=user)
    )
    return detail.redirect_to_entries(section)
