"""Views for watched sources: list, preview, add, change, and import a message file."""

from functools import partial
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.debug import sensitive_post_parameters

from boucle.commons.imports.views import import_page
from boucle.during.crisis import rules
from boucle.during.crisis.enums import SourceType
from boucle.during.crisis.models import Source
from boucle.during.crisis.signals.rooms import list_open_situations
from boucle.during.crisis.sources import coverage, discovery, error_messages, footprints, presets, queries
from boucle.during.crisis.sources.actions import file_import
from boucle.during.crisis.sources.actions import sources as sources_actions
from boucle.during.crisis.sources.fetchers import FetchError
from boucle.during.crisis.sources.forms import CommandForm, MessageImportForm, SourceForm, SourceUrlForm
from boucle.during.crisis.sources.proposals import actions as proposals_actions
from boucle.during.crisis.sources.proposals import queries as proposals_queries
from boucle.during.crisis.views import get_territory_and_user, staff_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.shortcuts import or_404


@staff_view("GET", "POST")
def source_list(request: HttpRequest, slug: str) -> HttpResponseBase:
    """List a territory's watched sources and the external alerts in force; POST acknowledges a worsening warning."""
    territory, user = get_territory_and_user(request, slug)
    if request.method == "POST":
        proposals_actions.acknowledge_worsening(
            territory=territory, worsening_id=CommandForm.parse(request)["worsening"], user=user
        )
        return redirect("crisis:sources", slug)
    sources = queries.list_sources(territory)
    context = {
        "place": territory,
        "sources": [
            (each, error_messages.format_error(each.error_type), queries.get_public_url(each)) for each in sources
        ],
        "alerts": queries.list_alerts_in_force(territory),
        "worsenings": proposals_queries.select_unacknowledged_worsenings(territory),
        "lacks_borders": footprints.lacks_borders(territory),
        "stale": [source for source in coverage.get_coverage(territory).failing if source.read_at],
        "form": SourceUrlForm(),
        "can_change": rules.can_manage(territory, user),
        "presets": presets.list_unused_presets(territory, sources),
        "has_gauges": presets.has_gauges(territory),
        "networks": presets.name_gauge_networks(territory),
        "credentials_help": error_messages.format_error("no credentials"),
        "has_open_situation": list_open_situations().filter(territory=territory).exists(),
    }
    return render(request, "crisis/sources/sources.html", context)


@staff_view("POST")
def preview_source(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Detect what a URL is and preview its items, without saving anything."""
    territory, user = get_territory_and_user(request, slug)
    rules.check_manage(territory, user)
    form = SourceUrlForm(request.POST)
    found = None
    if form.is_valid():
        try:
            found = discovery.discover_source(form.cleaned_data["address"])
        except FetchError as error:
            form.add_error("address", error_messages.format_error(error.code))
    context: dict[str, Any] = {"place": territory, "form": form, "found": found}
    if found is not None:
        initial = {name: getattr(found, name) for name in ("name", "address", "query")} | {"variety": found.type}
        context |= {"source_form": SourceForm(initial=initial), "type_label": found.type.label}
        context["is_unclear"] = found.type == SourceType.FEED and not found.samples
    return render(
        request, "crisis/sources/preview.html", context, status=200 if found else form_pages.get_form_status(form)
    )


@staff_view("POST")
def create_source(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Add a previewed source."""
    territory, user = get_territory_and_user(request, slug)
    form = SourceForm(request.POST)
    return form_pages.form_page(
        request,
        form,
        save=lambda data: sources_actions.add_source(territory=territory, user=user, type_=data.pop("variety"), **data),
        success=_("It is now being followed."),
        next_url=reverse("crisis:sources", args=[territory.slug]),
        template="crisis/sources/preview.html",
        get_context=lambda: {"form": SourceUrlForm(), "source_form": form},
        place=territory,
    )


@sensitive_post_parameters("api_key")
@staff_view("POST")
def enable_preset(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Switch on one of the official sources offered to the territory, named by `preset`."""
    territory, user = get_territory_and_user(request, slug)
    data = CommandForm.parse(request)
    preset = or_404(next((each for each in presets.list_presets(territory) if each.key == data["preset"]), None))
    form_pages.run_with_message(
        request,
        _("It is now being followed."),
        lambda: sources_actions.add_preset(territory=territory, user=user, preset=preset, api_key=data["api_key"]),
    )
    return redirect("crisis:sources", territory.slug)


@staff_view("POST")
def update_source(request: HttpRequest, number: int) -> HttpResponseBase:
    """Enable, disable or remove a source, as the POST field `do` says. An enabled source is polled at once."""
    source = get_object_or_404(Source.objects.select_related("territory"), pk=number)
    territory, user = get_territory_and_user(request, source.territory.slug)
    action = CommandForm.parse(request)["do"]
    if action == "remove":
        sources_actions.delete_source(source=source, user=user)
        messages.success(request, _("It is no longer followed. Messages already received are kept."))
    elif action in ("on", "off"):
        sources_actions.set_source_enabled(source=source, user=user, is_on=action == "on")
        messages.success(
            request, _("It will be read shortly.") if action == "on" else _("This source is no longer read.")
        )
    return redirect("crisis:sources", territory.slug)


@staff_view("GET", "POST")
def import_messages(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Import messages from a file, and report what was imported and skipped."""
    territory, user = get_territory_and_user(request, slug)
    lede = _("Import messages collected by another tool or service into the room. They need verifying like any others.")
    return import_page(
        request,
        file_import.MessageImporter(user),
        form=partial(MessageImportForm, territory),
        map_territory=territory,
        back_url=reverse("crisis:sources", args=[slug]),
        template="crisis/sources/file.html",
        context={"place": territory, "title": _("Messages from a file"), "lede": lede},
    )
