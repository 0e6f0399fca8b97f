"""Enter in a text field presses a form's first button, which must therefore neither decide nor destroy.

Put a harmless button first, or begin the form with `{% include "guard/no_enter.html" %}`."""

import re

from tests.architecture.templates_helpers import TEMPLATES, short

SOURCES = {short(path): path.read_text(encoding="utf-8") for path in TEMPLATES}
TEXT_FIELD = re.compile(
    r'<input(?![^>]*type="(hidden|radio|checkbox|file|submit)")|{% field |{{ [\w.]*(form\.\w+|field) }}'
)
BUTTON = re.compile(r'<button(?![^>]*type="button").*?</button>|<input type="submit"[^>]*>|{% button .*?%}', re.S)
DECISION = re.compile(
    r'class="[^"]*\bis-danger\b|kind="[^"]*\bremove\b|sheet\.button\b'
    r'|(translate "|_\("|%})\s*(Activate|Agree|Approve|Archive|Import(?= {{)'
    r"|Close|Count this|Set it aside"
    r"|Decide|Delete|Done|Draw|Drop|End|Go on to|Hand over|I agree|Invite them|It is (done|handed|met|true|false)|Leave"
    r"|Merge|Move it|My objection|Nothing is left|Open round|Publish|Refuse|Reject|Remove|Replace|Send my vote"
    r"|Sign the|Stop|Strike|Suspend|[Tt]ake (out|it back)|Throw|Withdraw"
    r"|Dismiss|Finished|Handed over|Lift my objection|Make (the plan )?private|Met|Reverse the decision|Unsubscribe)\b"
)
# Exceptions may only shrink.
EXCEPTIONS = {
    "crisis/checking/decide.html",
    "crisis/checking/panel.html",
    "crisis/log/entry.html",
}


def _expand(source: str, depth: int = 3) -> str:
    include = r'{% include "([^"]+)".*?%}'
    return re.sub(include, lambda match: _expand(SOURCES.get(match[1], ""), depth - 1), source) if depth else source


def decides_on_enter(form: str) -> bool:
    html = _expand(form)
    button = BUTTON.search(html)
    return bool(button and TEXT_FIELD.search(html) and DECISION.search(button[0]))


def test_enter_in_a_text_field_decides_nothing() -> None:
    forms = [
        (name, form)
        for name, source in SOURCES.items()
        for form in re.findall(r"<form\b.*?</form>|{% post_form.*?endpost_form", source, re.S)
    ]
    assert sorted({name for name, form in forms if decides_on_enter(form)} - EXCEPTIONS) == []


def test_the_check_sees_a_decision_and_its_guard() -> None:
    form = '<input name="score"><button>{% translate "Decide" %}</button>'
    assert decides_on_enter(form) and not decides_on_enter('{% include "guard/no_enter.html" %}' + form)
