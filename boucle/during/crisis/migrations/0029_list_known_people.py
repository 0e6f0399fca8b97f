"""Put the people of existing welfare calls, alert calls and shelter registers on their crisis's list."""

import re
import unicodedata
from datetime import timedelta

import phonenumbers
from django.db import migrations

TITLES = {"famille", "family", "m", "mr", "mrs", "mme", "mlle", "monsieur", "madame", "et"}
CALL_STATUSES = {"emergency": "help", "fine": "well", "referred": "well"}
ROUND = timedelta(hours=24)
LIFE_SUPPORT = re.compile(
    r"oxygen|\bo2\b|respirat|\bvni\b|ventil(?:ation|ee?\b)|concentrateur|tracheo|dialys|insulin|perfusion|\bsonde\b"
    r"|haut risque vital|\bphrv\b|zuurstof|beadem|sauerstoff"
)


def fold(value):
    letters = unicodedata.normalize("NFKD", value.lower().replace("œ", "oe").replace("æ", "ae").replace("ß", "ss"))
    return "".join(char for char in letters if not unicodedata.combining(char))


def describe(situation, name, numbers, address):
    words = re.findall(r"\w+", fold(name))
    phones = []
    for written in filter(None, numbers):
        found = phonenumbers.PhoneNumberMatcher(written, situation.territory.country.upper(), leniency=0)
        phones += [phonenumbers.format_number(each.number, 0) for each in found] or [written]
    return {
        "situation": situation,
        "name": name[:160],
        "name_key": " ".join(sorted([word for word in words if word not in TITLES] or words)) or name,
        "phones": "\n".join(dict.fromkeys(phones)),
        "address": address[:200],
    }


def read_callees(select):
    """Yield each person and their updates. An emergency gives the status, or else their latest campaign."""
    people = {}
    for callee in select("exchange.Callee").exclude(campaign__situation=None).order_by("campaign"):
        people.setdefault((callee.campaign.situation_id, callee.contact_id), []).append(callee)
    for callees in people.values():
        last = max(reversed(callees), key=lambda each: each.outcome == "emergency")
        attempts = list(select("exchange.CallAttempt").filter(callee__in=callees).order_by("at", "pk"))
        updates = [
            {
                "status": CALL_STATUSES.get(each.outcome, ""),
                "source": "call",
                "at": each.at,
                "user_id": each.user_id,
                "note": each.note,
                "is_unanswered": each.is_unanswered,
            }
            for each in attempts
        ]
        status = CALL_STATUSES.get(last.outcome, "to_warn")
        if status != next((each["status"] for each in reversed(updates) if each["status"]), "to_warn"):
            at = max([last.campaign.created_at, *(each.at for each in attempts)])
            note = "" if attempts else last.heard
            updates.append({"status": status, "source": "call", "at": at, "note": note})
        party = describe(last.campaign.situation, last.contact.name, last.phones, last.contact.street)
        party |= {"key": f"register:{last.contact_id}", "kind": "person", "contact_id": last.contact_id}
        party |= {"remarks": last.known, "is_fragile": bool(LIFE_SUPPORT.search(fold(last.known)))}
        yield party | {"unanswered": last.unanswered}, updates


def read_alert_calls(select):
    people = {}
    for call in select("watch.AlertCall").order_by("alert"):
        people.setdefault((call.alert.room_id, call.subscriber_id), []).append(call)
    for *earlier, call in people.values():
        who = call.subscriber
        numbers = [who.destination] * (who.channel in ("sms", "call")) + who.other_numbers
        party = describe(call.alert.room.situation, who.name, numbers, who.address)
        party |= {"key": f"subscriber:{who.pk}", "kind": "household", "subscriber": who, "remarks": who.remarks}
        updates = [
            {
                "status": "warned" * (each is call and each.is_reached),
                "source": "call",
                "at": each.called_at,
                "user_id": each.called_by_id,
                "is_unanswered": not each.is_reached,
            }
            for each in (*earlier, call)
            if each.called_at
        ]
        updates.sort(key=lambda each: each["at"])
        yield party | {"lat": who.lat, "lon": who.lon, "unanswered": 0 if call.is_reached else call.unanswered}, updates


def read_stays(select):
    for stay in select("watch.Household").filter(is_superseded=False).order_by("pk"):
        party = describe(stay.shelter.room.situation, stay.name, [stay.phone], stay.address)
        party |= {"key": f"stay:{stay.form_key}", "kind": "household", "stay": stay}
        updates = [{"status": "arrived", "source": "shelter", "at": stay.arrived_at, "place": stay.shelter.name}]
        if stay.left_at:
            updates.append({"status": "left", "source": "shelter", "at": max(stay.left_at, stay.arrived_at)})
        yield party | dict.fromkeys(("size", "headcount", "evacuated"), stay.size), updates


def fill(apps, schema_editor):
    def select(label):
        return apps.get_model(label).objects.using(schema_editor.connection.alias)

    listed = {}  # by crisis, and name or phone number
    for read in (read_callees, read_alert_calls, read_stays):
        earlier = dict(listed)
        for fields, updates in read(select):
            seen_at = None
            for update in updates:
                if update["status"]:
                    update["seen_at"], seen_at = seen_at, update["at"]
                    fields |= {"status": update["status"], "status_at": seen_at, "source": update["source"]}
                    fields["place"] = update.get("place", "")
            if fields["kind"] == "person" and fields.get("status") == "well":
                fields["expires_at"] = seen_at + (ROUND / 2 if fields["is_fragile"] else ROUND)
            keys = [
                (fields["situation"].pk, each) for each in (*fields["phones"].splitlines(), fields["name_key"]) if each
            ]
            similar = next((earlier[key] for key in keys if key in earlier), None)
            party = select("watch.Party").create(similar_to_id=similar, **fields)
            listed |= dict.fromkeys(keys, party.pk)
            history = select("watch.StatusUpdate")
            history.bulk_create(history.model(party=party, **update) for update in updates)


class Migration(migrations.Migration):
    dependencies = [("watch", "0028_people")]
    operations = [migrations.RunPython(fill, migrations.RunPython.noop)]
