"""Submit a page's form as a browser would. A test that builds its own POST passes even when the page cannot send it."""

from dataclasses import dataclass
from datetime import timedelta
from urllib.parse import urldefrag, urljoin

from lxml import html

from boucle.foundation.core import clock

BUTTON = ".//button[@name=$name]"
CONTROLS = "self::input or self::select or self::textarea or self::button"
ENABLED = "not(@disabled) and not(ancestor::fieldset[@disabled])"
READING_TIME = timedelta(seconds=10)  # a public form that comes back at once is taken for a robot's


@dataclass(frozen=True)
class Form:
    """A rendered form, and the URL of its page."""

    node: html.FormElement
    page_url: str

    @property
    def controls(self):
        """The enabled fields and buttons, with those that join the form by their `form` attribute."""
        inside = f".//*[{CONTROLS}][not(@form)][{ENABLED}]"
        if not self.node.get("id"):
            return self.node.xpath(inside)
        return self.node.xpath(f"{inside} | //*[@form=$id][{CONTROLS}][{ENABLED}]", id=self.node.get("id"))

    @property
    def buttons(self):
        return [control for control in self.controls if get_type(control) == "submit"]

    @property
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

    def get_method(self, button=None):
        return _get_attribute(self.node, button, "method", "get").upper()

    def get_action(self, button=None):
        return urldefrag(urljoin(self.page_url, _get_attribute(self.node, button, "action", ""))).url


def submit(client, page, button="", /, *, follow=False, **typed):
    """Submit a form of `page`, a response or a URL, with the values that it shows and those that are `typed`.

    The form is the first that has all the typed fields and, if `button` is given, a button with these words.
    """
    page = open_page(client, page) if isinstance(page, str) else page
    for form in list_forms(page):
        pressed = next((each for each in form.buttons if normalize(button) in get_text(each)), None)
        if pressed is not None and set(typed) <= {field.get("name") for field in form.fields}:
            return client.post(form.get_action(pressed), form.read(pressed) | typed, follow=follow)
    raise AssertionError(f"no form has the button “{button}” and the fields {sorted(typed)}")


def open_page(client, url):
    with clock.freeze(clock.now() - READING_TIME):
        return client.get(url)


def list_forms(response):
    return [Form(node, response.wsgi_request.get_full_path()) for node in html.fromstring(response.text).forms]


def get_type(control):
    """Return an input's or a button's type, or else `select` or `textarea`."""
    defaults = {"input": "text", "button": "submit"}
    return control.get("type", defaults[control.tag]) if control.tag in defaults else control.tag


def get_text(node):
    return normalize(node.text_content() or node.get("aria-label") or node.get("value", ""))


def normalize(words):
    return " ".join(words.split())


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


def find_form(response, field):
    """Return the one form that has a field or a button of this name."""
    forms = html.fromstring(response.text).forms
    [form] = [each for each in forms if field in each.inputs] or [
        each for each in forms if each.xpath(BUTTON, name=field)
    ]
    return form


def read_form(response, field, tick=""):
    """Return the data of the form that has this field, with the checkboxes named `tick` ticked."""
    form = find_form(response, field)
    data = {}
    for name, value in form.form_values():
        data.setdefault(name, []).append(value)
    for select in form.xpath(".//select[not(.//option[@selected])]"):
        data[select.name] = select.value_options[:1]
    return data | ({tick: form.xpath(f".//input[@name='{tick}']/@value")} if tick else {})
