"""Give, widen and end an order through its pages."""

from urllib.parse import urlsplit

from django.urls import resolve, reverse

from boucle.during.crisis.models import PublicAlert
from tests.html_forms import list_forms, submit


def find_alert(response):
    """Return the alert to which a form leads, or the page if it leads elsewhere or was refused."""
    arguments = resolve(urlsplit(response.url).path).kwargs if response.status_code == 302 else {}
    return PublicAlert.objects.get(pk=arguments["alert_id"]) if "alert_id" in arguments else response


def draft_order(client, room, *, zone=None, view="give_order", **fields):
    """A doubtful street is questioned on the next page, which gets the fields named `street_…`."""
    url = reverse("crisis:change_order", args=[room.pk, zone.pk]) if zone else reverse(f"crisis:{view}", args=[room.pk])
    defaults = {} if zone else {"event": "fire", "to": "streets"}
    answers = {name: fields.pop(name) for name in list(fields) if name.startswith("street_")}
    return find_alert(submit_area(client, client.get(url), answers=answers, **defaults | fields))


def submit_area(client, page, /, *, answers=None, **fields):
    """Send the form of an alert or an order. Pasted `streets` come back as rows, which are confirmed."""
    page = submit(client, _find_alert_form(page), **fields)
    has_rows_to_confirm = page.status_code == 422 and "reprises de votre liste" in page.text
    if not (answers or has_rows_to_confirm):
        return page
    return submit(client, _find_alert_form(page), **answers or {})


def _find_alert_form(page):
    [form] = [each for each in list_forms(page) if each.node.get("id") == "alert-form"]
    return form


def approve(client, draft):
    url = reverse("crisis:decide_alert", args=[draft.room_id, draft.pk])
    client.post(url, {"seen": draft.written_at.isoformat(), "override_reason": "Seul de garde", "approve": ""})
    draft.refresh_from_db()
    assert draft.sent_at is not None, client.get(reverse("crisis:alerts", args=[draft.room_id])).text
    return draft


def give_order(client, room, **fields):
    return approve(client, draft_order(client, room, **fields)).zone


def draft_return(client, zone, streets=None, **fields):
    url = reverse("crisis:end_order", args=[zone.room_id, zone.pk])
    fields |= {"streets": streets} if streets else {}
    return find_alert(submit(client, client.get(url), url, **fields))


def order_return(client, zone, streets=None):
    """An order that no alert announced ends without an approval."""
    draft = draft_return(client, zone, streets)
    return approve(client, draft) if isinstance(draft, PublicAlert) else None
