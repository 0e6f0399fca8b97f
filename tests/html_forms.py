"""Submit a page's form as a browser would. A test that builds its own POST passes even when the page cannot send it."""

from dataclasses import dataclass
from datetime import timedelta
from functools import cached_property
from urllib.parse import urldefrag, urljoin, urlsplit

from lxml import html

from boucle.foundation.core import clock

CONTROLS = "self::input or self::select or self::textarea or self::button"
ENABLED = "not(@disabled) and not(ancestor::fieldset[@disabled])"
READING_TIME = timedelta(seconds=10)  # a public form that comes back at once is taken for a robot's
BOXES = {"checkbox", "radio"}


class NotOfferedError(AssertionError):
    """A test tried to send what its page does not offer."""


@dataclass(frozen=True)
class Form:
    """A rendered form, and the URL of its page."""

    node: html.FormElement
    page_url: str

    @cached_property
    def controls(self):
        """The enabled fields and buttons, with those that join the form by their `form` attribute."""
        inside = f".//*[{CONTROLS}][not(@form)][{ENABLED}]"
        if not self.node.get("id"):
            return self.node.xpath(inside)
        return self.node.xpath(f"{inside} | //*[@form=$id][{CONTROLS}][{ENABLED}]", id=self.node.get("id"))

    @property
    def buttons(self):
        return [control for control in self.controls if get_type(control) == "submit"]

    @cached_property
    def fields(self):
        others = {"submit", "button", "reset"}
        return [control for control in self.controls if control.get("name") and get_type(control) not in others]

    def read(self, button=None):
        """Return what a browser sends if nothing is typed, as lists of values by name."""
        data = {}
        for field in self.fields:
            for value in _list_values(field):
                data.setdefault(field.get("name"), []).append(value)
        if button is not None and button.get("name"):
            data.setdefault(button.get("name"), []).append(button.get("value", ""))
        return data

    def fill(self, button, typed):
        """Return what a browser sends once these values are typed, or raise `NotOfferedError`."""
        data = self.read(button)
        for name, value in typed.items():
            fields = [field for field in self.fields if field.get("name") == name]
            if button.get("name") == name and button.get("value", "") == str(value):
                continue
            if not fields:
                raise NotOfferedError(f"has no field or button for {name}={value!r}")
            if get_type(fields[0]) == "file" and self.node.get("enctype") != "multipart/form-data":
                raise NotOfferedError(f"cannot send the file “{name}” without an enctype")
            data[name] = _enter(fields, value)
        return {name: values for name, values in data.items() if values}

    def get_method(self, button=None):
        return _get_attribute(self.node, button, "method", "get").upper()

    def get_action(self, button=None):
        return urldefrag(urljoin(self.page_url, _get_attribute(self.node, button, "action", ""))).url


def submit(client, page, button="", /, *, follow=False, headers=None, unoffered=None, **typed):
    """Submit a form with the values that it shows and those that are `typed`, and return the response.

    `page` is a URL, a response or one `Form`. `button` is some of a button's words, or the path to which it posts.
    Without it, the form's first button is pressed, and only one form may fit.

    A typed name is a field's or a button's. A choice, a button or a hidden field takes only a value that the page
    offers, so `do="erase"` also picks the form. A list gives several values, and `True` ticks every box of a name.

    `unoffered` holds what is sent although the page lacks it: a script's field, or a released, stale or forged value.
    """
    page = open_page(client, page) if isinstance(page, str) else page
    form, pressed, data = _choose([page] if isinstance(page, Form) else list_forms(page), button, typed)
    data |= unoffered or {}
    options = {"headers": headers} | ({"follow": True} if follow else {})  # only Django's client takes `follow`
    if form.get_method(pressed) == "GET":
        return client.get(form.get_action(pressed).partition("?")[0], data, **options)
    return client.post(form.get_action(pressed), data, **options)


def read_form(page, name):
    """Return the values shown by the one form that has a field of this name."""
    [form] = [form for form in list_forms(page) if any(field.get("name") == name for field in form.fields)]
    return form.read()


def open_page(client, url):
    with clock.freeze(clock.now() - READING_TIME):
        return client.get(url)


def list_forms(response):
    """Take a response of Django's client, of a `Visitor` or of `requests`."""
    url = response.wsgi_request.get_full_path() if hasattr(response, "wsgi_request") else response.url
    assert response.text, f"{url} answered {response.status_code} without a page"
    return [Form(node, url) for node in html.fromstring(response.text).forms]


def get_type(control):
    """Return an input's or a button's type, or else `select` or `textarea`."""
    defaults = {"input": "text", "button": "submit"}
    return control.get("type", defaults[control.tag]) if control.tag in defaults else control.tag


def get_text(node):
    return normalize(node.text_content() or node.get("aria-label") or node.get("value", ""))


def normalize(words):
    return " ".join(words.split())


def _choose(forms, words, typed):
    """Return the form, the button and the data of the submission that is asked for."""
    fitting, refusals = [], []
    for form in forms:
        for button in (each for each in form.buttons if _is_named(form, each, words)):
            label = f"“{get_text(button)}” ({form.get_action(button)})"
            try:
                fitting.append((label, (form, button, form.fill(button, typed))))
                break
            except NotOfferedError as error:
                refusals.append(f"{label} {error}")
    if not fitting:
        buttons = [get_text(button) for form in forms for button in form.buttons]
        raise NotOfferedError("\n".join(["No form fits:", *refusals]) if refusals else f"No “{words}” among {buttons}")
    assert words or len(fitting) == 1, f"Several forms fit, so name a button: {[label for label, _ in fitting]}"
    return fitting[0][1]


def _is_named(form, button, words):
    if words.startswith("/"):
        return urlsplit(form.get_action(button)).path == words
    return normalize(words) in get_text(button)


def _enter(fields, value):
    """Return what the fields of one name send once `value` is typed or chosen in them."""
    name, kinds = fields[0].get("name"), {get_type(field) for field in fields}
    values = list(value) if isinstance(value, list | tuple) else [value]
    is_multiple = "checkbox" in kinds or "multiple" in fields[0].attrib
    if len(values) > (1 if "radio" in kinds else len(fields)) and not is_multiple:
        raise NotOfferedError(f"takes fewer values for “{name}” than {value!r}")
    if any(_is_free(field) for field in fields):
        return values
    shown = [each for field in fields for each in _list_values(field)]
    offered = [each for field in fields for each in _list_options(field)]
    if kinds & BOXES and (value is False or value == ""):
        values = []
    chosen = offered if value is True and "checkbox" in kinds else [str(each) for each in values]
    if not set(chosen) <= set(offered) or (shown and not chosen and not is_multiple):
        raise NotOfferedError(f"offers {offered} for “{name}”, not {value!r}")
    hidden = [field.get("value", "") for field in fields if get_type(field) == "hidden"]
    return hidden + [each for each in chosen if each not in hidden]


def _is_free(field):
    return get_type(field) not in {"select", "hidden", *BOXES} and "readonly" not in field.attrib


def _list_options(field):
    if field.tag == "select":
        return [option.get("value", option.text_content()) for option in field.xpath(".//option[not(@disabled)]")]
    return [field.get("value", "on")] if get_type(field) in BOXES else _list_values(field)


def _get_attribute(form, button, name, default):
    """A button's `formaction` or `formmethod` overrides its form's."""
    overridden = None if button is None else button.get(f"form{name}")
    return overridden or form.get(name) or default


def _list_values(field):
    match get_type(field):
        case "select":
            options = field.xpath(".//option[not(@disabled)]")
            default = [] if field.multiple else options[:1]
            chosen = [option for option in options if "selected" in option.attrib] or default
            return [option.get("value", option.text_content()) for option in chosen]
        case "textarea":
            return [(field.text or "").removeprefix("\n")]
        case "checkbox" | "radio":
            return [field.get("value", "on")] if field.checked else []
        case "file":
            return []
        case _:
            return [field.get("value", "")]
