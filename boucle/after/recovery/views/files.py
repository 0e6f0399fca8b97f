"""The staff's pages for victims' files."""

from typing import Any

from django.contrib import messages
from django.core.paginator import Paginator
from django.forms import model_to_dict
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import pgettext_lazy

from boucle.after.recovery import exports, rules
from boucle.after.recovery.actions import declarations, households, merges
from boucle.after.recovery.actions import files as actions
from boucle.after.recovery.forms import CloseForm, DeskForm, FileForm, FollowUpForm, IdentityForm
from boucle.after.recovery.models import Note, Photo, Recovery, VictimFile
from boucle.after.recovery.queries import deadlines, recoveries
from boucle.after.recovery.queries import files as queries
from boucle.after.recovery.views import lookups, uploads
from boucle.during.crisis.people.actions import access
from boucle.during.crisis.rules import can_operate
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock, params, text
from boucle.foundation.core.form_pages import form_page, get_post_data, run_with_message
from boucle.foundation.core.person_names import Name
from boucle.foundation.documents.responses import send_document

TAB_LABELS = {
    "rehouse": pgettext_lazy("files", "To rehouse"),
    "check": pgettext_lazy("files", "To check"),
    "followed": pgettext_lazy("files", "Followed"),
    "closed": pgettext_lazy("files", "Closed"),
}


@member_view("GET")
def file_list(request: MemberRequest, number: int) -> HttpResponse:
    """List a recovery's files, those with nowhere to sleep first."""
    recovery = lookups.get_recovery(request, number)
    counts = queries.count_files(recovery)
    tabs = queries.build_tabs()
    tab = request.GET.get("tab", "")
    if tab not in tabs:
        tab = next((name for name in tabs if counts[name]), "rehouse")
    to_meet = [each for each in deadlines.list_deadlines(recovery) if each.is_to_meet]
    ranked = queries.rank(queries.select_files(recovery).filter(tabs[tab]))
    page = Paginator(ranked, lookups.PAGE_SIZE).get_page(request.GET.get("page"))
    context = {
        "recovery": recovery,
        "counts": counts,
        "tabs": [(name, label, counts[name], name == tab) for name, label in TAB_LABELS.items()],
        "can_export": accounts_rules.can(request.user, Right.EXPORT, territory_id=recovery.territory_id, theme_id=None),
        "page": page,
        "files": _show(request, list(page)),
        "doors": recoveries.count_doors(recovery),
        "costs": recoveries.sum_costs(recovery),
        "pressing": [each for each in to_meet if each.is_pressing],
        "deadline": next((each for each in to_meet if each.days_left >= 0), None),
        "unfiled": queries.count_unfiled_evacuees(recovery),
        "unnotified": recoveries.count_unnotified(recovery),
    }
    return render(request, "recovery/files.html", context)


@member_view("GET", "POST")
def find_household(request: MemberRequest, number: int) -> HttpResponse:
    """Look for a household among the files, the crisis's list and earlier events. Names stay out of the URL."""
    recovery = lookups.get_recovery(request, number)
    typed = text.clean_line(request.POST.get("q", ""))
    found = queries.search(queries.select_commune_files(recovery), typed)
    cases = queries.search_cases(recovery, typed)
    access.log_access(situation=recovery.situation, cases=cases, user=request.user)
    context = {
        "recovery": recovery,
        "typed": typed,
        "count": found.filter(recovery=recovery).count(),
        "files": _show(request, list(queries.rank(found.filter(recovery=recovery))[: queries.MAX_FOUND])),
        "earlier": _show(request, list(found.exclude(recovery=recovery)[: queries.MAX_FOUND])),
        "cases": cases,
    }
    return render(request, "recovery/find.html", context)


@member_view("GET", "POST")
def open_file(request: MemberRequest, number: int) -> HttpResponse:
    """Enter a declaration at the desk, perhaps from a case or from an earlier event's file."""
    recovery = lookups.get_recovery(request, number)
    form = DeskForm(get_post_data(request), recovery=recovery, initial=_prefill(request, recovery))
    user = request.user
    return form_page(
        request,
        form,
        save=lambda data: declarations.declare(recovery=recovery, form_key=data["key"], values=form.values, user=user),
        success=_("The file is open."),
        next_url=lambda file: file.path,
        template="recovery/desk.html",
        title=_("Open a file"),
        lede=recovery,
        recovery=recovery,
        cancel_url=reverse("recovery:files", args=[number]),
    )


@member_view("GET", "POST")
def file_detail(request: MemberRequest, number: int, pk: int) -> HttpResponse:
    """Show a file, and update its follow-up. Saving marks it as checked."""
    file = _get_file(request, number, pk)
    if file.merged_into and request.method != "POST":
        return redirect(file.merged_into.path)
    form = _build_form(request, FollowUpForm, file)
    form.initial["owner"] = file.owner_id or request.user.pk
    return _edit(
        request,
        file,
        form,
        {"is_checked": True, "has_news": False, "closed_at": None, "owner": file.owner or request.user},
        template="recovery/file.html",
        get_context=lambda: _describe(request, file),
    )


@member_view("GET", "POST")
def edit_identity(request: MemberRequest, number: int, pk: int) -> HttpResponse:
    """Correct who a household is, and what it declared."""
    file = _get_file(request, number, pk)
    form = _build_form(request, IdentityForm, file)
    return _edit(request, file, form, {}, title=_("Edit the declaration"), lede=file, cancel_url=file.path)


@member_view("GET", "POST")
def close_file(request: MemberRequest, number: int, pk: int) -> HttpResponse:
    """Close a file, with a reason."""
    file = _get_file(request, number, pk)
    lede = _("It is erased %(days)d days later. Until then, the household is still told of decisions.")
    lede %= {"days": rules.RETENTION.days}
    if VictimFile.objects.filter(queries.IS_DISPLACED, pk=pk).exists():
        lede = f"{_('This household is not back home.')} {lede}"
    form = _build_form(request, CloseForm, file)
    return _edit(
        request,
        file,
        form,
        {"closed_at": clock.now(), "has_news": False},
        title=_("Close the file"),
        lede=lede,
        cancel_url=file.path,
    )


@member_view("POST")
def file_command(request: MemberRequest, number: int, pk: int) -> HttpResponse:
    """Add photos, answer whether a lookalike is the same household, undo a merge, or link a file to its case."""
    file = _get_file(request, number, pk)
    user = request.user
    saved = _("Your changes are saved.")
    if "add_photos" in request.POST:
        run_with_message(request, "", lambda: uploads.save_photos(request, file))
    elif other_id := params.get_post_int(request, "same"):
        other = get_object_or_404(file.recovery.files.exclude(pk=pk), pk=other_id)
        run_with_message(
            request, _("The files are merged."), lambda: merges.merge_files(file=file, other=other, user=user)
        )
    elif part_id := params.get_post_int(request, "separate"):
        part = get_object_or_404(file.recovery.files, pk=part_id)
        run_with_message(
            request, _("The files are separate again."), lambda: merges.separate_files(part=part, user=user)
        )
    elif case_id := params.get_post_int(request, "case"):
        case = get_object_or_404(queries.select_listed(file.recovery), pk=case_id)
        run_with_message(request, saved, lambda: households.link_case(file=file, case=case, user=user))
    else:
        values = {"may_be_duplicate": False}
        run_with_message(
            request, saved, lambda: actions.update_file(file=file, user=user, seen=file.version, values=values)
        )
    return redirect(file.path)


@member_view("GET")
def photo(request: MemberRequest, number: int, pk: int, photo: int) -> HttpResponse:
    """Show a photo of a file."""
    file = get_object_or_404(lookups.get_recovery(request, number).files, pk=pk)
    return uploads.send_upload(get_object_or_404(Photo, queries.match_members(file), pk=photo))


@member_view("GET")
def certificate(request: MemberRequest, number: int, pk: int, extension: str) -> HttpResponse:
    """Print the mayor's certificate for a household."""
    file = _get_file(request, number, pk)
    if not rules.can_certify(file):
        raise Http404
    return send_document(exports.build_certificate(file), f"attestation-{pk}", extension)


@member_view("GET")
def export_victims(request: MemberRequest, number: int) -> HttpResponse:
    """Download the list of victims."""
    recovery = lookups.get_recovery(request, number)
    accounts_rules.check_right(request.user, Right.EXPORT, territory_id=recovery.territory_id, theme_id=None)
    victims = queries.with_members(queries.select_files(recovery).filter(queries.MAY_BE_VICTIM)).select_related(
        "recognition"
    )
    lookups.log_access(request, victims)
    return uploads.send_spreadsheet("sinistres", exports.iter_victim_rows(victims))


def _get_file(request: MemberRequest, number: int, pk: int) -> VictimFile:
    file = get_object_or_404(queries.with_members(lookups.get_recovery(request, number).files.all()), pk=pk)
    return _show(request, [file])[0]


def _show(request: MemberRequest, files: list[VictimFile]) -> list[VictimFile]:
    lookups.log_access(request, files)
    queries.attach_shelters(files)
    return files


def _build_form(request: MemberRequest, form: type[FileForm], file: VictimFile) -> FileForm:
    initial = model_to_dict(file) | _describe_household(file) | {"seen": file.version}
    return form(get_post_data(request), recovery=file.recovery, initial=initial)


def _edit(
    request: MemberRequest, file: VictimFile, form: FileForm, values: dict[str, Any], **page: Any
) -> HttpResponse:
    def save(data: dict[str, Any]) -> None:
        note = data.get("note", "")
        if declarations.follow_up(
            file=file, user=request.user, seen=data["seen"], values=values | form.values, note=note
        ):
            messages.success(request, _("Your changes are saved."))
        else:
            messages.warning(request, _("What you typed is saved, but this file changed meanwhile. Read its history."))

    return form_page(request, form, save=save, next_url=file.path, **page)


def _prefill(request: MemberRequest, recovery: Recovery) -> dict[str, Any]:
    if case := queries.select_cases(recovery).filter(pk=params.parse_int(request.GET.get("case"), 0)).first():
        access.log_access(situation=recovery.situation, cases=[case], user=request.user)
        return (
            households.describe_case(case)
            | _describe_household(VictimFile(recovery=recovery, case=case))
            | {"case": case.pk}
        )
    if (
        earlier := queries.select_commune_files(recovery)
        .filter(pk=params.parse_int(request.GET.get("file"), 0))
        .first()
    ):
        lookups.log_access(request, [earlier])
        living = dict.fromkeys(("name", "phone", "email"), "") if earlier.is_deceased else {"phone": earlier.phones}
        return model_to_dict(earlier, ["size", "tenure", "insurer"]) | _describe_household(earlier) | living
    return {}


def _describe_household(file: VictimFile) -> dict[str, Any]:
    case = file.household
    return {
        "name": case.name,
        "street": case.address,
        "location": case.location,
        "phone": file.phone,
        "email": file.email,
    }


def _describe(request: MemberRequest, file: VictimFile) -> dict[str, Any]:
    recovery = file.recovery
    lookalikes = _show(request, list(queries.select_lookalikes(file)[: queries.MAX_FOUND]))
    name = Name(file.household.name)
    lookalikes.sort(key=lambda each: name.spellings.isdisjoint(Name(each.household.name).words))  # namesakes first
    listed = next((each for each in file.members if each.case_id and not each.is_declared), None)
    cases = [] if listed else queries.search_cases(recovery, file.household.name, file.phone)
    access.log_access(situation=recovery.situation, cases=cases, user=request.user)
    return {
        "file": file,
        "recovery": recovery,
        "lookalikes": [each for each in lookalikes if each.recovery_id == recovery.pk],
        "other_events": [each for each in lookalikes if each.recovery_id != recovery.pk],
        "cases": cases,
        "listed": listed if listed and can_operate(recovery.situation.room, request.user) else None,
        "parts": merges.list_separable(file),
        "notes": Note.objects.filter(queries.match_members(file)).select_related("user"),
        "photos": Photo.objects.filter(queries.match_members(file)).defer("content"),
        "can_certify": rules.can_certify(file),
        "can_erase": accounts_rules.can_coordinate(request.user, recovery.territory_id),
        "erased_on": file.closed_at and file.closed_at + rules.RETENTION,
    }
