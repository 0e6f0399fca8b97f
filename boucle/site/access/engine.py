"""Remove from a page the forms and links that its reader would be refused. This is a courtesy, not the check."""

import html
import re
from collections.abc import Callable

POST_FORM = re.compile(r'<form\b([^>]*\bmethod="post"[^>]*)>(.*?)</form>', re.S)
LINK = re.compile(r"<a\s([^>]*)>(.*?)</a>", re.S)
OUTSIDE_CONTROL = re.compile(r'<button\b[^>]*\sform="([^"]*)".*?</button>|<input\b[^>]*\sform="([^"]*)"[^>]*>', re.S)
CONTROL = re.compile(r"<(button|select|textarea)\b.*?</\1>|<input\b[^>]*>", re.S)
ROWS = re.compile(r'<table\b|<[uo]l class="(?:items|rows|timeline)')
MENUS = (("<nav", "</nav>"), ("menu__list", "</div>"))
GAP = "\0"  # marks a removal, so that only the containers emptied here are removed in turn
HEADING = r"<(summary|header|h2|h3)\b(?:(?!</\2>).)*</\2>"
EMPTIED = re.compile(rf"<(details|section|div|p|li|ul|footer|aside)\b[^>]*>\s*(?:{HEADING}\s*)?\0[\s\0]*</\1>", re.S)


def remove_controls(page: str, is_refused: Callable[[str, bool], bool]) -> str:
    """`is_refused` takes a URL, and whether it would be posted to. `data-writes` marks a link to a page's form."""

    def filter_form(form: re.Match[str]) -> str:
        if not is_refused(_get_attribute(form[1], "action"), True):
            return form[0]
        return CONTROL.sub(GAP, form[2]) if ROWS.search(form[2]) else GAP

    def filter_link(link: re.Match[str]) -> str:
        target, classes = _get_attribute(link[1], "href"), _get_attribute(link[1], "class")
        anchor = f' id="{target[1:]}"'
        lost_its_form = target.startswith("#") and anchor in page and anchor not in kept
        if not (lost_its_form or " data-writes" in link[1] or is_refused(target, False)):
            return link[0]
        if {"item", "stat"} & set(classes.split()):
            return f'<div class="{classes}">{link[2]}</div>'
        before = kept[: link.start()]
        is_in_menu = any(before.rfind(start) > before.rfind(end) for start, end in MENUS)
        return GAP if classes or is_in_menu else link[2]

    kept = _remove_emptied(POST_FORM.sub(filter_form, page))
    kept = OUTSIDE_CONTROL.sub(lambda each: each[0] if f' id="{each[1] or each[2]}"' in kept else GAP, kept)
    return _remove_emptied(LINK.sub(filter_link, kept)).replace(GAP, "")


def _remove_emptied(page: str) -> str:
    count = 1
    while count:
        page, count = EMPTIED.subn(GAP, page)
    return page


def _get_attribute(attributes: str, name: str) -> str:
    found = re.search(rf'(?:^|\s){name}="([^"]*)"', attributes)
    return html.unescape(found[1]) if found else ""
