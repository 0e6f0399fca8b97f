"""Read a page's form as a browser would submit it."""

from lxml import html

BUTTON = ".//button[@name=$name]"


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
