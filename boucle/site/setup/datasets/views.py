"""The page on which an administrator loads the site's public data, and a coordinator their commune's."""

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _

from boucle.before.town import views as town_views
from boucle.foundation.accounts.views import administrator
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.fields import LineField, ListField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.territories.enums import Dataset, Level
from boucle.foundation.territories.models import Territory
from boucle.site.setup.datasets import queries
from boucle.site.setup.datasets.actions import queue
from boucle.site.setup.datasets.client import MAX_FILE_BYTES


class LoadForm(ButtonForm):
    download = ListField()  # datasets, or "missing"
    upload = LineField()


@member_view("GET", "POST")
def dataset_list(request: MemberRequest) -> HttpResponse:
    """Show the public data and its progress. POST queues a download, or an uploaded file."""
    administrator.check_administrator(request)
    return _handle_page(request, None)


@member_view("GET", "POST")
def commune_dataset_list(request: MemberRequest, slug: str) -> HttpResponse:
    """Show and load the public data of one commune."""
    commune = town_views.get_town(request, slug)
    if commune.level != Level.COMMUNE:
        raise Http404
    return _handle_page(request, commune)


def _handle_page(request: MemberRequest, commune: Territory | None) -> HttpResponse:
    states = queries.list_states(commune)
    missing = [state for state in states if not (state.is_settled or state.is_busy)]
    if request.method != "POST":
        is_busy = any(state.is_busy for state in states)
        offered = missing or ([] if is_busy else states)
        context = {
            "states": states,
            "is_busy": is_busy,
            "missing": [state.dataset for state in missing],
            "offered": [state.dataset for state in offered],
            "hosts": list(dict.fromkeys(each.host for state in offered for each in state.publishers)),
            "commune": commune,
            "communes": queries.list_communes_to_review(commune),
        }
        return render(request, "site/setup/datasets.html", context)
    data = LoadForm.parse(request)
    named = [state for state in states if state.dataset in (*data["download"], data["upload"])]
    for state in missing if "missing" in data["download"] else named:
        _request_load(request, state.dataset, commune, is_upload=bool(data["upload"]))
    return redirect(request.path)


def _request_load(request: HttpRequest, dataset: Dataset, commune: Territory | None, *, is_upload: bool) -> None:
    file = request.FILES.get("file")
    if is_upload and not (file and file.size):
        messages.error(request, _("Choose a file."))
    elif file and (file.size or 0) > MAX_FILE_BYTES:
        messages.error(request, _("The file is larger than %(size)d MB.") % {"size": MAX_FILE_BYTES // 10**6})
    else:
        form_pages.run_with_message(
            request, "", lambda: queue.request_load(dataset=dataset, file=file, commune=commune)
        )
