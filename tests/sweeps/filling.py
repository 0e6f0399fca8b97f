"""Fill in a form as a person would: what is required first, then whatever the page's errors ask for."""

from collections import Counter
from datetime import timedelta

from django.utils import timezone

from boucle.foundation.core import clock
from tests import html_forms
from tests.sweeps import answers, exchanges, files

MAX_ATTEMPTS = 5
LAST_TYPES = {"checkbox", "date", "datetime-local", "time", "file"}


def submit(client, form, button, route):
    """Press the button until the form is accepted, or nothing is left to try. Yield each attempt's form and answer."""
    tried = Counter()  # how many values each field has had
    known = answers.BY_ROUTE.get(route, {})
    wanted = [name for name, fields in _group(form).items() if _is_required(fields) and not _is_filled(form, name)]
    for _attempt in range(MAX_ATTEMPTS):
        tried.update(wanted)
        exchange = exchanges.post(client, form, button, _type_in(form, tried, known))
        yield form, exchange
        if not exchange.is_refused or exchange.status >= 500:
            return
        form, button = _find_again(exchange, form, button)
        wanted = _list_wrong(form, exchange, known) or _list_blank(form, tried) or _list_tried_once(tried)
        if not wanted:
            return


def list_shown_names(form):
    """Return the names of the fields that a person can fill in, and of the buttons."""
    return {each.get("name") for each in form.controls if html_forms.get_type(each) != "hidden"} - {None}


def is_part_of(name, field_name):
    """A field with several widgets, such as a day and a time, suffixes their names."""
    return name == field_name or name.startswith(f"{field_name}_")


def _group(form):
    """Return the fields that a person can fill in, by name."""
    groups = {}
    for field in form.fields:
        is_hidden = html_forms.get_type(field) == "hidden" or field.get("tabindex") == "-1"
        if not is_hidden and "readonly" not in field.attrib:
            groups.setdefault(field.get("name"), []).append(field)
    return groups


def _is_required(fields):
    return any("required" in field.attrib for field in fields)


def _is_filled(form, name):
    return any(form.read().get(name, ()))


def _list_wrong(form, exchange, known):
    names = [name for name in _group(form) if name not in known]
    exact = [name for name in names if name in exchange.errors]
    return exact or [name for name in names if any(is_part_of(name, wrong) for wrong in exchange.errors if wrong)]


def _list_blank(form, tried):
    """After an error on the whole form, fill in the rest. Dates and lone boxes come last: they change its meaning."""
    blank = {name: fields for name, fields in _group(form).items() if not tried[name] and not _is_filled(form, name)}
    others = [name for name, fields in blank.items() if len(fields) > 1 or fields[0].get("type") not in LAST_TYPES]
    return others or list(blank)


def _list_tried_once(tried):
    return [name for name, count in tried.items() if count == 1]


def _find_again(exchange, form, button):
    """A page that shows the form again may add fields to it, such as a reason to go on."""
    for again in exchange.forms:
        for candidate in again.buttons:
            is_same_button = all(candidate.get(name) == button.get(name) for name in ("name", "value"))
            has_same_fields = _group(form).keys() <= _group(again).keys()
            if is_same_button and has_same_fields and again.get_action(candidate) == exchange.url:
                return again, candidate
    return form, button


def _type_in(form, tried, known):
    typed = {}
    for name, fields in _group(form).items():
        if name in known:
            typed[name] = answers.build_values(known[name], form)
        elif tried[name] and (values := _list_values(fields)):
            typed[name] = [values[(tried[name] - 1) % len(values)]]
    return typed


def _list_values(fields):
    """Return what a person might put in a field, the likeliest first."""
    field = fields[0]
    now = timezone.localtime(clock.now())
    moments = [now - timedelta(minutes=1), now + timedelta(days=20), now + timedelta(days=400)]
    match html_forms.get_type(field):
        case "select":
            return [value for value in field.xpath(".//option[not(@disabled)]/@value") if value]
        case "radio" | "checkbox":
            return [each.get("value", "on") for each in fields]
        case "date":
            return [f"{moment:%Y-%m-%d}" for moment in moments]
        case "datetime-local":
            return [f"{moment:%Y-%m-%dT%H:%M}" for moment in moments]
        case "time":
            return [f"{moment:%H:%M}" for moment in moments[:1]]
        case "number" | "range":
            return [str(max(2, int(float(field.get("min", 0))))), "1", field.get("max", "30")]
        case "file":
            return files.list_likely(field)
        case _:
            return answers.list_texts(field)
