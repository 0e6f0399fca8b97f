"""Read a page's form as a browser would submit it."""

from lxml import html


def read_form(response, field, tick=""):
    """Return the data of the form that has this field, with the checkboxes named `tick` ticked."""
    [form] = [each for each in html.fromstring(response.text).forms if field in each.inputs]
    data = {}
    for name, value in form.form_values():
        data.setdefault(name, []).append(value)
    for select in form.xpath(".//select[not(.//option[@selected])]"):
        data[select.name] = select.value_options[:1]
    return data | ({tick: form.xpath(f".//input[@name='{tick}']/@value")} if tick else {})
