"""The town's overview, which lists what to check, and the pages that settle a doubt."""

from itertools import islice
from typing import Any

from django.contrib import messages
from django.http import HttpResponseBase
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _

from boucle.before.town import registry, views
from boucle.before.town.checks import queries as checks_queries
from boucle.before.town.exposure import census
from boucle.before.town.exposure import queries as exposure_queries
from boucle.before.town.findings import queries as findings_queries
from boucle.before.town.models import Finding, Holder, Refuge, Role, Site
from boucle.before.town.records import queries as records_queries
from boucle.before.town.records import types
from boucle.before.town.review import actions, queries
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.counts import exist_together
from boucle.foundation.core.fields import LineField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.territories.models import DatasetLoad, Outline, Territory

MAX_SHOWN = 8  # of each kind; the next ones appear as these are settled


class DoubtForm(ButtonForm):
    keep = LineField()


@member_view("GET")
def overview(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Show what a town must check in its records."""
    town = views.get_town(request, slug)
    pending = checks_queries.count_pending(town)
    tabs = views.build_tabs(town)
    leavers = records_queries.select_current_holders(town).filter(has_left=True)
    context = {
        "holder_count": pending.pop(checks_queries.PEOPLE),
        "record_count": sum(pending.values()),
        "started_on": checks_queries.find_start(town),
        "leavers": records_queries.list_roles(leavers.values("contact")),
        "doubts": list(islice(queries.list_doubts(town), MAX_SHOWN)),
        "new_risks": queries.list_new_risks(town),
        "vacant": records_queries.select_records(Role, town).filter(contact=None, public_phone="", rank__gt=0)[
            :MAX_SHOWN
        ],
        "has_only_private_shelters": set(records_queries.select_records(Refuge, town).values_list("is_open", flat=True))
        == {False},
        "unlocated": _list_unlocated(town),
        "retired": _list_retired(town),
        "suggestions": findings_queries.list_pending(town),
    }
    is_empty = not any(count for _label, _content, count, _is_current in tabs["tabs"])
    has_work = any(value for name, value in context.items() if name != "started_on")
    context |= tabs | {"has_work": has_work, "is_empty": is_empty}
    context |= _describe_exposure(town, is_administrator=request.user.is_staff)
    return render(request, "town/overview.html", context)


def _describe_exposure(town: Territory, *, is_administrator: bool) -> dict[str, Any]:
    zones = exposure_queries.list_zones(town, is_staff=True)
    located = (model.objects.filter(town=town, is_retired=False, lat__isnull=False) for model in (Site, Refuge))
    loads = DatasetLoad.objects.filter(commune=None if is_administrator else town)
    found = Finding.objects.filter(town=town)
    is_asked, is_found, *drawn = exist_together([loads, found, Outline.objects.filter(territory=town), *located])
    return {
        "exposures": census.list_exposures(town, zones[:MAX_SHOWN]),
        "unmapped": exposure_queries.describe_unmapped(town, zones),
        "has_map": bool(zones) or any(drawn),
        "is_fetched": is_asked or is_found,
        "disasters": exposure_queries.list_disasters(town),
    }


def _list_unlocated(town: Territory) -> list[views.Row]:
    places = (
        each for model in (Refuge, Site) for each in queries.select_unlocated(model).filter(town=town)[:MAX_SHOWN]
    )
    return [views.build_row(each, types.BY_MODEL[type(each)]) for each in islice(places, MAX_SHOWN)]


def _list_retired(town: Territory) -> list[views.Row]:
    return [
        views.build_row(record, type_)
        for type_ in types.TYPES
        for record in type_.objects.filter(town=town, is_retired=True)
    ]


@member_view("GET", "POST")
def settle_doubt(request: MemberRequest, slug: str, kind: str, number: int) -> HttpResponseBase:
    """Compare rows that look alike, then keep one or tell them apart."""
    town = views.get_town(request, slug)
    or_404(queries.LIKENESS.get(kind))
    doubt = next((each for each in queries.list_doubts(town, [kind]) if number in each.ids), None)
    if doubt is None:
        return redirect("town:overview", slug)
    choices: dict[str, int | None] = {"all": None} | {str(pk): pk for pk in doubt.ids}
    if request.method == "POST" and (choice := DoubtForm.parse(request)["keep"]) in choices:
        actions.settle_doubt(town=town, user=request.user, doubt=doubt, kept_id=choices[choice])
        messages.success(request, _("Your changes are saved."))
        return redirect("town:overview", slug)
    rows = list(queries.select_kind(town, kind).filter(pk__in=doubt.ids).order_by("pk"))
    contacts = [contact for each in rows if (contact := getattr(each, "contact", None))]
    lifecycle_actions.log_contact_access(contacts=contacts, reader=request.user)
    context = {"place": town, "doubt": doubt, "rows": [(each, _list_facts(each)) for each in rows]}
    return render(request, "town/doubt.html", context)


def _list_facts(row: Any) -> list[tuple[Any, str]]:
    if isinstance(row, Holder):
        return [(_("Roles"), ", ".join(map(str, records_queries.list_roles([row.contact_id]))))]
    labels = types.BY_MODEL[type(row)].labels
    facts = [(label, records_queries.format_value(row, name)) for name, label in labels.items()]
    uses = "\n".join(use.label for use in registry.list_uses(row))
    return [
        *facts,
        (_("Row visible to the public"), _("Yes") if row.is_open else _("No")),
        (_("It is used here"), uses),
    ]


@member_view("POST")
def keep_record(request: MemberRequest, slug: str, content: str, number: int) -> HttpResponseBase:
    """Put back in use a record that was in a removed section."""
    entry_set = views.get_entries(request, slug, content)
    actions.keep_retired(entry_set=entry_set, record=views.get_record(entry_set, number), user=request.user)
    return redirect("town:overview", slug)
