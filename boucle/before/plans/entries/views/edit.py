"""Views to add, edit, reorder, remove, verify and import a section's entries."""

from collections.abc import Callable
from functools import partial

from django.contrib import messages
from django.http import Http404, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.before.plans.entries.actions import listing, milestones
from boucle.before.plans.entries.sets import SectionEntries
from boucle.before.plans.entries.views import detail
from boucle.before.town.enums import EntryVerb
from boucle.before.town.importing import views as importing_views
from boucle.before.town.models import Entry
from boucle.before.town.records import views as records_views
from boucle.before.town.records.actions import ordering, verification
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages


@member_view("GET", "POST")
def create_entry(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Add an entry to a section."""
    return records_views.create_entry(request, detail.get_editable_entries(request, reference))


@member_view("GET", "POST")
def import_list(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Import a section's entries from a file."""
    entry_set = detail.get_editable_entries(request, reference)
    return importing_views.import_list(request, entry_set, back_label=str(entry_set.section))


@member_view("POST")
def list_town_records(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Add to a section the town's records that its plan does not show."""
    entry_set = detail.get_editable_entries(request, reference)
    listing.list_town_records(section=entry_set.section, user=request.user)
    return redirect(entry_set.build_url())


def _handle_entry(
    request: MemberRequest, reference: str, number: int, handle: Callable[[SectionEntries, Entry], HttpResponse | None]
) -> HttpResponse:
    """Return the response of `handle`, or go back to the list. Raises Http404 if the entry never existed."""
    entry_set = detail.get_editable_entries(request, reference)
    removals = entry_set.section.entry_changes.filter(content=entry_set.type.content, verb=EntryVerb.REMOVED)
    response = None
    if entry := entry_set.select().filter(pk=number).first():
        response = handle(entry_set, entry)
    elif removals.filter(entry=number).exists():
        messages.info(request, _("This line was removed already."))
    else:
        raise Http404
    return response or redirect(entry_set.build_url())


@member_view("GET", "POST")
def edit_entry(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Edit an entry."""
    return _handle_entry(request, reference, number, partial(records_views.edit_entry, request))


@member_view("GET", "POST")
def delete_entry(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Confirm and delete an entry, or take one of the town's records out of this list."""

    def remove(entry_set: SectionEntries, entry: Entry) -> HttpResponse | None:
        if not (entry_set.lists_records and "only" in request.POST):
            return records_views.delete_entry(request, entry_set, entry, can_unlist=entry_set.lists_records)
        listing.unlist_record(entry_set=entry_set, entry=entry, user=request.user)
        messages.success(
            request, _("“%(name)s” is removed from this list, and stays in “My commune”.") % {"name": entry}
        )
        return None

    return _handle_entry(request, reference, number, remove)


@member_view("POST")
def move_entry(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Move an entry one place up or down."""

    def move(entry_set: SectionEntries, entry: Entry) -> None:
        is_up = request.POST.get("way") == "up"
        action = partial(ordering.move_entry, entry_set=entry_set, entry=entry, user=request.user, is_up=is_up)
        form_pages.run_with_message(request, "", action)

    return _handle_entry(request, reference, number, move)


@member_view("POST")
def verify_entry(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Mark an entry as verified today."""

    def verify(entry_set: SectionEntries, entry: Entry) -> None:
        action = partial(verification.verify_entry, entry_set=entry_set, entry=entry, user=request.user)
        form_pages.run_with_message(request, _("“%(name)s”: checked today.") % {"name": entry}, action)

    return _handle_entry(request, reference, number, verify)


@member_view("POST")
def verify_all_entries(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Mark all entries of a section as verified today."""
    entry_set = detail.get_editable_entries(request, reference)
    done = verification.verify_entries(entry_set=entry_set, user=request.user)
    message = ngettext("%(count)s row checked today.", "%(count)s rows checked today.", done)
    messages.success(request, message % {"count": done} if done else _("All lines were checked today already."))
    return redirect(entry_set.build_url())


@member_view("POST")
def verify_directory(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Record that the plan's contacts were verified, which restarts the legal deadline."""
    entry_set = detail.get_editable_entries(request, reference)
    action = partial(milestones.add_contacts_verified_milestone, plan=entry_set.section.plan, user=request.user)
    form_pages.run_with_message(request, _("The contact check is recorded in the plan."), action)
    return redirect(entry_set.build_url())
