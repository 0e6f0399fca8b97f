"""Template loader that strips insignificant whitespace from HTML.

Templates can have one element per line without making pages heavier or breaking up sentences.
"""

import re

from django.template import Origin
from django.template.loaders import app_directories

BLOCK_TAGS = (
    "article|aside|blockquote|body|caption|dd|details|div|dl|dt|fieldset|figcaption|figure|footer|h[1-6]|head|header"
    "|legend|li|link|main|meta|nav|ol|option|p|script|section|summary|table|tbody|td|th|thead|tr|ul"
)
# A line break just inside an inline element is dropped too.
INLINE_TAGS = "a|abbr|b|button|cite|code|em|i|label|mark|output|q|small|span|strong|sub|sup|time"
ATTRIBUTES = r"(?:[^<>{}]|\{%[^%]*%\}|\{\{[^}]*\}\})*"
LINE_BREAK = re.compile(r"\s*\n\s*")
BREAK_BEFORE_TAG = re.compile(rf"\s*\n\s*(?=<(?:{BLOCK_TAGS})\b|</(?:{BLOCK_TAGS}|{INLINE_TAGS})>)")
BREAK_AFTER_TAG = re.compile(
    rf"(<(?:{BLOCK_TAGS}|{INLINE_TAGS})\b{ATTRIBUTES}>|</(?:{BLOCK_TAGS})>|\{{% load [^%]*%\}})\s*\n\s*"
)
BREAK_INSIDE_TAG = re.compile(r"(</?\w+|\")\s*\n\s*(?=>)")
CONDITIONAL_TAG = re.compile(r"(\{% (?:if|ifchanged|elif|else|endif|endifchanged)\b.*?%\})")


class Loader(app_directories.Loader):
    """Minify `.html` templates, except in debug mode, where error pages show template lines."""

    def get_contents(self, origin: Origin) -> str:
        contents = super().get_contents(origin)
        if self.engine.debug or not origin.name.endswith(".html"):
            return contents
        contents = _trim_conditionals(LINE_BREAK.sub("\n", BREAK_INSIDE_TAG.sub(r"\1", contents)))
        return LINE_BREAK.sub(" ", BREAK_AFTER_TAG.sub(r"\1", BREAK_BEFORE_TAG.sub("", contents)))


def _trim_conditionals(contents: str) -> str:
    """Remove line breaks just inside `{% if %}` branches when there is one just outside."""
    parts = CONDITIONAL_TAG.split(contents)  # text and tags alternate
    open_ifs: list[list[int]] = []  # tag indexes of each unclosed `{% if %}`
    for index in range(1, len(parts), 2):
        if parts[index].startswith("{% if"):
            open_ifs.append([])
        if not open_ifs:
            return contents  # let Django report the syntax error
        open_ifs[-1].append(index)
        if parts[index].startswith("{% endif"):
            tags = open_ifs.pop()
            if parts[tags[0] - 1].endswith("\n"):
                for tag in tags[:-1]:
                    parts[tag + 1] = parts[tag + 1].removeprefix("\n")
            if parts[index + 1].startswith("\n"):
                for tag in tags[1:]:
                    parts[tag - 1] = parts[tag - 1].removesuffix("\n")
    return "".join(parts)
