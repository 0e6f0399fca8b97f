"""Leave out of a reloaded fragment the sections that the page already has. `live.js` puts them back."""

import hashlib

from django import template
from django.template.base import FilterExpression, NodeList, Parser, Token

register = template.Library()
HEADER = "Live-Sections"  # the digests of the sections that the page has kept


@register.tag
def live_section(parser: Parser, token: Token) -> template.Node:
    """`{% live_section "name" version %}…{% endlive_section %}`. The content must change only when `version` does."""
    arguments = [parser.compile_filter(each) for each in token.split_contents()[1:]]
    content = parser.parse(("endlive_section",))
    parser.delete_first_token()
    return SectionNode(arguments, content)


class SectionNode(template.Node):
    def __init__(self, arguments: list[FilterExpression], nodelist: NodeList) -> None:
        self.arguments = arguments
        self.nodelist = nodelist

    def render(self, context: template.Context) -> str:
        kept = context["request"].headers.get(HEADER)
        if kept is None:
            return self.nodelist.render(context)
        identity = " ".join(str(each.resolve(context)) for each in self.arguments)
        digest = hashlib.blake2b(identity.encode(), digest_size=8).hexdigest()
        content = "" if digest in kept.split() else self.nodelist.render(context)
        return f"<!--section {digest}-->{content}<!--/section-->"
