"""Say who a case is: correct it, join it to another, or follow some of its people apart."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.cases import queries
from boucle.during.cases.actions.reports import Report
from boucle.during.cases.enums import CaseKind, StatusSource
from boucle.during.cases.models import Case
from boucle.during.crisis.people.actions import access, new_cases, splits
from boucle.during.crisis.people.display import Row
from boucle.during.crisis.people.forms.cases import CorrectionForm, SplitForm
from boucle.during.crisis.people.views.case import get_case
from boucle.during.crisis.shelters.forms import SearchForm
from boucle.during.crisis.views import RoomContext, render_room, room_view
from boucle.foundation.core import form_pages

MAX_RESULTS = 20


@room_view("GET", "POST")
def find_same(request: HttpRequest, ctx: RoomContext, pk: int) -> HttpResponseBase:
    """Search for the case that this one duplicates. At first, show those at its address."""
    case = get_case(ctx, pk)
    search = SearchForm(form_pages.get_post_data(request))
    query = search.cleaned_data["query"] if search.is_valid() else case.address or case.name
    linkable = queries.select_known(ctx.room.situation).filter(queries.IS_NAMED).exclude(pk=case.pk).values("pk")
    found = list(queries.search(ctx.room.situation, query).filter(pk__in=linkable)[:MAX_RESULTS])
    access.log_access(situation=ctx.room.situation, cases=[case, *found], user=ctx.user)
    context = {"case": case, "own": Row(case), "search": search, "rows": list(map(Row, found))}
    return render_room(request, ctx, "crisis/people/same.html", context)


@room_view("GET", "POST")
def split_case(request: HttpRequest, ctx: RoomContext, pk: int) -> HttpResponseBase:
    """Follow some of a household's people apart, as when one goes to hospital."""
    case = get_case(ctx, pk)
    members = {each.pk: each for each in Case.objects.filter(queries.match_group(case)).exclude(contact=None)}
    access.log_access(situation=ctx.room.situation, cases=[case, *members.values()], user=ctx.user)
    url = reverse("crisis:party", args=[ctx.room.pk, case.pk])

    def save(data: dict[str, Any]) -> Case:
        report = Report(source=StatusSource.STAFF, user=ctx.user, status=data["status"], place=data["place"])
        who = {"member": members.get(data["member"]), "name": data["name"], "size": data["size"]}
        who["was_sheltered"] = data.get("was_sheltered", False)
        return splits.split_household(case=case, report=report, form_key=data["form_key"], **who)

    return form_pages.form_page(
        request,
        SplitForm,
        title=_("Separate the people"),
        lede=Row(case).heading,
        save=save,
        success=_("They are now followed apart."),
        next_url=lambda rest: reverse("crisis:party", args=[ctx.room.pk, rest.pk]),
        form_options={"members": list(members.values()), "case": case},
        submit_label=_("Separate"),
        cancel_url=url,
    )


@room_view("GET", "POST")
def correct_case(request: HttpRequest, ctx: RoomContext, pk: int) -> HttpResponseBase:
    """Correct a household's name, address or number of people."""
    case = get_case(ctx, pk)
    if case.kind in (CaseKind.ADDRESS, CaseKind.SITE):
        raise Http404
    access.log_access(situation=ctx.room.situation, cases=[case], user=ctx.user)
    url = reverse("crisis:party", args=[ctx.room.pk, case.pk])
    return form_pages.form_page(
        request,
        CorrectionForm,
        title=_("Correct this entry"),
        lede=Row(case).heading,
        save=lambda data: new_cases.correct_case(
            case=case, user=ctx.user, size=data["size"], name=data.get("name"), location=data.get("location")
        ),
        success=_("Your changes are saved."),
        next_url=url,
        form_options={"case": case},
        cancel_url=url,
    )
