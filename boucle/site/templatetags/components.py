"""The shared components, as built-in template tags. `docs/reference/components.md` shows their use.

They build their markup here, not in templates, because a list page renders hundreds of them.

A `target` is a URL, or a route's name followed by its arguments. A `tone` is one of `TONES`, or "". Other keywords
become HTML attributes, with hyphens for underscores. A target that would refuse a read-only member is not offered.
"""

import re
from collections.abc import Iterable, Sequence
from typing import Any
from urllib.parse import urlsplit

from django import template
from django.core.paginator import Page
from django.forms import BaseForm, BoundField
from django.forms.utils import flatatt
from django.http import QueryDict
from django.template import Context
from django.template.defaulttags import CsrfTokenNode
from django.urls import reverse
from django.utils.html import conditional_escape, format_html, format_html_join, strip_tags
from django.utils.safestring import SafeString, mark_safe
from django.utils.translation import gettext as _

from boucle.foundation.core import django_internals, viewer
from boucle.foundation.core.icons import render_icon
from boucle.foundation.core.navigation import NavLink
from boucle.site.access import controls

register = template.Library()
django_internals.expose_nested_blocks()

TONES = {"danger": "triangle-alert", "warning": "circle-alert", "success": "circle-check", "info": "info"}
TONES |= {"exercise": "flask-conical"}
BUTTON_KINDS = {"primary": "button--primary", "danger": "button--danger", "quiet": "button--quiet"}
BUTTON_KINDS |= {"remove": "is-danger", "full": "button--full"}
ROUTE_NAME = re.compile(r"(?!(?:https?|tel|sms|mailto|geo):)\w+(?::\w+)?")
CELL = re.compile(r"<(tr|th|td)\b([^>]*)>")
NOTHING = SafeString()

Text = Any  # a string, a lazy translation or a number


@register.simple_tag
def icon(name: str) -> SafeString:
    return render_icon(name) if name else NOTHING


@register.simple_block_tag
def capture(content: SafeString) -> SafeString:
    """Keep markup for a component's argument: `{% capture as lede %}…{% endcapture %}`."""
    return mark_safe(content.strip())


# Actions


@register.filter
def may_open(target: str) -> bool:
    """Guard a hand-written link, which its reader may lack the right to follow."""
    return controls.is_offered(str(target or ""))


@register.filter
def may_post(target: str) -> bool:
    """Guard a hand-written form, or a link to one."""
    return controls.is_offered(str(target or ""), is_write=True)


@register.simple_block_tag
def text_link(content: SafeString, target: str, *args: Any, suffix: str = "") -> SafeString:
    """Render a link whose text stays for a reader who may not open it."""
    url = _build_url(target, args)
    return format_html('<a href="{}{}">{}</a>', url, suffix, content) if may_open(url) else content


@register.simple_tag
def button(label: Text, *, kind: str = "", icon: str = "", **attributes: Any) -> SafeString:
    """Render the button of a form. `kind` lists keys of `BUTTON_KINDS`."""
    values = (_join_button_classes(kind), _format_attributes(attributes), _draw(icon), label)
    return format_html('<button class="{}"{}>{}{}</button>', *values)


@register.simple_tag
def button_link(
    label: Text, target: str, *args: Any, kind: str = "", icon: str = "", suffix: str = "", **attributes: Any
) -> SafeString:
    """Render a link that starts an action. `suffix` is a query string or a fragment."""
    url = _build_url(target, args)
    if not may_open(f"{url}{suffix}"):
        return NOTHING
    values = (_join_button_classes(kind), url, suffix, _format_attributes(attributes))
    return format_html('<a class="{}" href="{}{}"{}>{}{}</a>', *values, _draw(icon), label)


@register.simple_tag(takes_context=True)
def post_button(
    context: Context, label: Text, target: str, /, *args: Any, kind: str = "", icon: str = "", **fields: Any
) -> SafeString:
    """Render a form that is one button. Keywords are its hidden fields; `target` "" posts to the current page."""
    if not may_post(target):
        return NOTHING
    hidden = format_html_join("", '<input type="hidden" name="{}" value="{}">', fields.items())
    submit = button(label, kind=kind, icon=icon)
    attributes: dict[str, Any] = {"class": "button-form"}
    return post_form(context, hidden + submit, target, *args, **attributes)


@register.simple_block_tag
def menu(content: SafeString, label: Text = "", icon: str = "") -> SafeString:
    """Render rare actions behind one button. A menu without content is left out."""
    if not content.strip():
        return NOTHING
    summary = format_html('<summary class="button">{}{}</summary>', _draw(icon), label)
    if not label:
        summary = format_html(
            '<summary class="button" aria-label="{}">{}</summary>', _("More actions"), _draw("ellipsis")
        )
    return format_html('<details class="menu">{}<div class="menu__list">{}</div></details>', summary, content)


# Page structure


@register.simple_tag
def nav_link(link: NavLink, is_short: bool = False) -> SafeString:
    """Render a link of the sidebar, or of the tab bar with `is_short`."""
    if not controls.suits_reader(link.url):
        return NOTHING
    holds_page = link.is_current and any(child.is_current for child in link.children)
    state = _format_attributes({"aria_current": "true" if holds_page else "page" * link.is_current})
    count = format_html(' <span class="count{}">{}</span>', _format_tone("danger" * link.is_urgent), link.count)
    label = link.short_label if is_short and link.short_label else link.label
    values = (link.url, state, _draw(link.icon), label, count if link.count else "")
    return format_html('<a href="{}"{}>{}<span>{}</span>{}</a>', *values)


@register.simple_tag
def back(label: Text, target: str, *args: Any, suffix: str = "") -> SafeString:
    """Render the link to the parent page, above the page header."""
    if not may_open(target):
        return NOTHING
    values = (_build_url(target, args), suffix, _draw("arrow-left"), label)
    return format_html('<a class="back" href="{}{}">{}{}</a>', *values)


@register.simple_block_tag(takes_context=True)
def page_header(context: Context, content: SafeString, title: Text, lede: Text = "", **attributes: Any) -> SafeString:
    """Render the page's title and one line of context, then the layout's `page_tabs`. The content is its actions."""
    return format_html(
        '<header class="page-header"><div><h1{}>{}</h1>{}</div>{}</header>{}',
        _format_attributes(attributes),
        title,
        _wrap("<p>{}</p>", lede),
        _wrap('<div class="cluster">{}</div>', content),
        context.get("page_tabs", ""),
    )


@register.simple_block_tag
def card(
    content: SafeString,
    title: Text = "",
    *,
    aside: Text = "",
    footer: Text = "",
    flush: bool = False,
    **attributes: Any,
) -> SafeString:
    """Render a titled section. `aside` goes beside the title. `flush` is for items, a table or a timeline."""
    header = format_html("<header><h2>{}</h2>{}</header>", title, aside) if title else ""
    body = content if flush else _wrap('<div class="card__body">{}</div>', content)
    if title:
        attributes.setdefault("aria_label", mark_safe(strip_tags(conditional_escape(title)).replace('"', "&quot;")))
    values = (_format_attributes(attributes), header, body, _wrap("<footer>{}</footer>", footer))
    return format_html('<section class="card"{}>{}{}{}</section>', *values)


@register.simple_block_tag
def tabs(content: SafeString, label: Text = "") -> SafeString:
    return format_html('<nav class="tabs" aria-label="{}">{}</nav>', label or _("Views"), content)


@register.simple_tag
def tab(label: Text, target: str, *args: Any, current: Any = False, count: int = 0, suffix: str = "") -> SafeString:
    if not may_open(target):
        return NOTHING
    values = (_build_url(target, args), suffix, _format_attributes({"aria_current": "page" if current else ""}))
    return format_html('<a href="{}{}"{}>{}{}</a>', *values, label, format_html(" {}", badge(count)) if count else "")


@register.simple_tag
def pager(*, previous: str = "", following: str = "", summary: Text = "", label: Text = "") -> SafeString:
    """Render the links to the previous and next pages, if there is one. On paper, a warning replaces them."""
    if not previous and not following:
        return NOTHING
    return format_html(
        '<nav class="pager" aria-label="{}"><span>{}</span><strong class="print-only">{}</strong>{}{}</nav>',
        label or _("Pages"),
        summary,
        _("This list is incomplete: the rest is on other pages."),
        button_link(_("Previous"), previous, rel="prev") if previous else "",
        button_link(_("Next"), following, rel="next") if following else "",
    )


@register.simple_tag(takes_context=True)
def paginator(
    context: Context, page: Page[Any], parameter: str = "page", *, url: str = "", summary: Text = "", label: Text = ""
) -> SafeString:
    """Render the pager of a Django `Page`. Its links keep the rest of `url`, or else of the request's query string."""

    def link(number: int) -> str:
        parts = urlsplit(url)
        query = QueryDict(parts.query, mutable=True) if url else context["request"].GET.copy()
        query[parameter] = str(number)
        return parts._replace(query=query.urlencode()).geturl()

    return pager(
        previous=link(page.number - 1) if page.has_previous() else "",
        following=link(page.number + 1) if page.has_next() else "",
        summary=summary or f"{page.start_index()}–{page.end_index()} / {page.paginator.count}",
        label=label,
    )


@register.simple_tag
def steps(*labels: Text, current: int) -> SafeString:
    """Render the steps of a process. `current` counts from 1."""
    marks = (_format_attributes({"aria_current": "step" if at == current else ""}) for at in range(1, len(labels) + 1))
    rows = format_html_join("", "<li{}>{}</li>", zip(marks, labels, strict=True))
    return format_html('<ol class="steps" aria-label="{}">{}</ol>', _("Steps"), rows)


# Content

register.filter(viewer.withhold)


@register.simple_tag
def badge(label: Text, tone: str = "", icon: str = "") -> SafeString:
    return format_html('<span class="badge{}">{}{}</span>', _format_tone(tone), _draw(icon), label)


@register.simple_block_tag
def notice(content: SafeString, tone: str = "info", icon: str = "", **attributes: Any) -> SafeString:
    values = (_format_tone(tone), _format_attributes(attributes), _draw(icon or TONES.get(tone, "info")), content)
    return format_html('<div class="notice{}"{}>{}<div>{}</div></div>', *values)


@register.filter
def message_tone(level: str) -> str:
    return {"error": "danger", "warning": "warning", "info": "info"}.get(level, "success")


@register.simple_block_tag
def empty_state(content: SafeString, title: Text, text: Text = "", icon: str = "inbox") -> SafeString:
    """Render what an empty list shows. The content is the next thing to do."""
    values = (_draw(icon), title, _wrap("<p>{}</p>", text), _wrap('<div class="cluster">{}</div>', content))
    return format_html('<div class="empty">{}<p><strong>{}</strong></p>{}{}</div>', *values)


@register.simple_tag
def stat(label: Text, value: Text, *, unit: Text = "", note: Text = "", tone: str = "", href: str = "") -> SafeString:
    """Render a figure, in a `<div class="grid stats">`. `href` leads to its rows."""
    body = format_html(
        "<span>{}</span> <strong>{}{}</strong> {}",
        label,
        value,
        _wrap("<small> {}</small>", unit),
        _wrap("<em>{}</em>", note),
    )
    if href and may_open(href):
        return format_html('<a class="card stat{}" href="{}">{}</a>', _format_tone(tone), href, body)
    return format_html('<div class="card stat{}">{}</div>', _format_tone(tone), body)


@register.simple_block_tag
def item(
    content: SafeString,
    title: Text,
    *,
    detail: Text = "",
    status: Text = "",
    tone: str = "",
    icon: str = "",
    href: str = "",
    current: Any = False,
    **attributes: Any,
) -> SafeString:
    """Render a row of a `<ul class="items">`. The content is its one action; without it, the whole row links to `href`.

    `status` is the word that goes with the tone.
    """
    href = href if may_open(href) else ""
    has_action = bool(content.strip())
    if href and has_action:
        title = format_html('<a href="{}">{}</a>', href, title)
    line = mark_safe(" · ".join(conditional_escape(part) for part in (_wrap("<b>{}</b>", status), detail) if part))
    body = format_html(
        '{}<div class="item__text"><strong>{}</strong> {}</div>{}',
        _wrap('<span class="item__icon">{}</span>', _draw(icon or TONES.get(tone, ""))),
        title,
        _wrap("<small>{}</small>", line),
        content,
    )
    state, extra = _format_attributes({"aria_current": "true" if current else ""}), _format_attributes(attributes)
    if href and not has_action:
        return format_html(
            '<li{}><a class="item{}" href="{}"{}>{}</a></li>', extra, _format_tone(tone), href, state, body
        )
    return format_html('<li class="item{}"{}{}>{}</li>', _format_tone(tone), state, extra, body)


@register.simple_block_tag
def event(content: SafeString, when: Text, **attributes: Any) -> SafeString:
    """Render a row of an `<ol class="timeline">`."""
    return format_html("<li{}><time>{}</time> <div>{}</div></li>", _format_attributes(attributes), when, content)


@register.simple_block_tag
def table(
    content: SafeString, *names: Text | list[Text], caption: Text = "", note: Text = "", **attributes: Any
) -> SafeString:
    """Render rows under their column names. On a phone each row is a block, and each cell shows its column's name.

    A column named "" holds the row's action. A column whose first cell has the class `number` is aligned with it.
    A column named None is left out, and a list gives several columns.
    `caption` names the table for screen readers; `note` does so visibly.
    """
    lists = (each if isinstance(each, list) else [each] for each in names)
    columns = tuple(name for each in lists for name in each if name is not None)
    rows, numbers = _label_cells(content, columns)
    action = format_html('<span class="visually-hidden">{}</span>', _("Action"))
    heads = [
        (_format_attributes({"class": "number" * (at in numbers)}), name or action) for at, name in enumerate(columns)
    ]
    return format_html(
        '<table class="table"{}>{}<thead><tr>{}</tr></thead><tbody>{}</tbody></table>',
        _format_attributes(attributes),
        _wrap("<caption>{}</caption>", note) or _wrap('<caption class="visually-hidden">{}</caption>', caption),
        format_html_join("", '<th scope="col"{}>{}</th>', heads),
        rows,
    )


@register.simple_block_tag
def fact(content: SafeString, label: Text) -> SafeString:
    """Render a label and its value, in a `<dl class="grid facts">`. A fact without a value is left out."""
    return format_html("<div><dt>{}</dt><dd>{}</dd></div>", label, content) if content.strip() else NOTHING


@register.simple_tag
def legend_key(label: Text, icon: str, tone: str = "") -> SafeString:
    """Render an entry of a map's `<ul class="legend">`."""
    return format_html('<li class="{}">{}{}</li>', _format_tone(tone).strip(), _draw(icon), label)


# Forms


@register.simple_block_tag(takes_context=True)
def post_form(
    context: Context,
    content: SafeString,
    target: str = "",
    *args: Any,
    suffix: str = "",
    csrf: bool = True,
    extra: Text = "",
    **attributes: Any,
) -> SafeString:
    """Render a form and its CSRF token. `target` "" is the current page; `extra` is captured attributes."""
    url = f"{_build_url(target, args)}{suffix}"
    return format_html(
        '<form{} method="post"{}{}>{}{}</form>',
        _format_attributes({"class": attributes.pop("class", "")}),
        _format_attributes({"action": url, **attributes}),
        _wrap(" {}", extra),
        CsrfTokenNode().render(context) if csrf else "",
        _adapt_to_laptop(content, url),
    )


@register.inclusion_tag("site/components/field.html")
def field(bound: BoundField) -> dict[str, Any]:
    widget = bound.field.widget
    kind = getattr(widget, "input_type", "")
    is_group = kind in {"radio", "checkbox"} and hasattr(widget, "choices")
    return {"field": bound, "is_group": is_group, "is_choice": kind == "checkbox" and not is_group}


@register.inclusion_tag("site/components/error_summary.html")
def error_summary(form: BaseForm) -> dict[str, Any]:
    return {"form": form}


@register.inclusion_tag("site/components/fields.html")
def fields(form: BaseForm) -> dict[str, Any]:
    """Render a form's error summary, then all its fields."""
    return {"form": form}


def _adapt_to_laptop(content: SafeString, url: str) -> SafeString:
    exchange = controls.get_last_exchange()
    if exchange is None:
        return content
    if controls.is_on_laptop(url):
        return format_html('{}<input type="hidden" name="{}" value="{}">', content, controls.EXCHANGE_FIELD, exchange)
    reason = _("Not available on the standby laptop. Do this on the usual site once it is back.")
    warning = notice(conditional_escape(reason), "warning")
    return format_html('{}<fieldset disabled class="unavailable stack">{}</fieldset>', warning, content)


def _draw(name: str) -> SafeString:
    return icon(name)  # most tags have an argument of the same name


def _wrap(markup: str, content: Text) -> SafeString:
    return format_html(markup, content) if content and str(content).strip() else NOTHING


def _build_url(target: str, args: Iterable[Any]) -> str:
    text = str(target or "")
    return reverse(text, args=list(args)) if ROUTE_NAME.fullmatch(text) else text


def _join_button_classes(kind: str) -> str:
    return " ".join(["button", *(BUTTON_KINDS[word] for word in kind.split())])


def _format_tone(tone: str) -> str:
    return f" is-{tone}" if tone else ""


def _format_attributes(attributes: dict[str, Any]) -> str:
    given = {name.replace("_", "-"): value for name, value in attributes.items() if value != "" or name == "value"}
    return flatatt(given) if given else ""


def _label_cells(rows: str, columns: Sequence[Text]) -> tuple[SafeString, set[int]]:
    """Give each `<td>` its column's name. Also return the positions of the columns of numbers."""
    labels = [strip_tags(conditional_escape(name)).replace('"', "&quot;") for name in columns]
    position, numbers = 0, set()

    def label(match: re.Match[str]) -> str:
        nonlocal position
        tag, attributes = match.groups()
        at, position = position, 0 if tag == "tr" else position + 1
        if tag != "tr" and 'class="number' in attributes:
            numbers.add(at)
        if tag != "td" or at >= len(labels) or not labels[at] or "data-label" in attributes or "colspan" in attributes:
            return match[0]
        return f'<td{attributes} data-label="{labels[at]}">'

    return mark_safe(CELL.sub(label, rows)), numbers
