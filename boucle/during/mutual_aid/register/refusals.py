"""Leave out of an imported register the people who refuse to be registered, or who were erased."""

from collections.abc import Sequence
from dataclasses import replace

from django.utils.translation import gettext as _

from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.during.mutual_aid.register import matching
from boucle.during.mutual_aid.register.actions import to_listed_person
from boucle.during.mutual_aid.register.parser import ListedPerson, ParsedRegister
from boucle.foundation.core import text
from boucle.foundation.files.cells import refusals, scalars
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.personal_data.enums import ImportedList
from boucle.foundation.personal_data.suppressions import SuppressionList
from boucle.foundation.territories.addresses import reader
from boucle.foundation.territories.models import Territory

# A header with any other word, such as “Accord SMS”, is about something else: dropping the person would endanger them.
CONSENT_WORDS = frozenset("accord consentement consent rgpd inscription inscrit inscrite inscrire figurer".split())
REFUSAL_WORDS = frozenset("refus refuse opposition".split())
FILLER_WORDS = frozenset(
    "accepte souhaite souhaitez vous demande etre registre de du la le l d s e au sur pour personne oui non o n".split()
)


def drop_refusals(parsed: ParsedRegister) -> ParsedRegister:
    """Remove the people who refuse to be registered, with a warning for each, and count the others by section.

    Raise NotAllowedError if none is left.
    """
    message = _(
        "%(name)s (%(source)s) is not imported: the column “%(column)s” says that they refuse to be registered. If"
        " they are already in the register, remove them."
    )
    refused = {person: column for person in parsed.people if (column := _find_refusing_column(person))}
    warnings = [message % {**vars(person), "column": text.truncate(column)} for person, column in refused.items()]
    people = [person for person in parsed.people if person not in refused]
    if not people:
        raise NotAllowedError(" ".join(warnings))
    labels = tuple(f"{person.name} ({person.source})" for person in refused)
    call_warnings = [each for each in parsed.call_warnings if not each.startswith(labels)]
    warnings += parsed.describe_sections(people)
    return replace(parsed, people=people, warnings=warnings + parsed.warnings, call_warnings=call_warnings)


def list_erased(people: Sequence[ListedPerson], territory: Territory) -> list[ListedPerson]:
    """Return those who were erased or removed, and whom nobody has entered again by hand."""
    suppressed = SuppressionList(ImportedList.REGISTER)
    erased = [each for each in people if suppressed.has(each.name, ", ".join(each.phones), address=each.address)]
    entries = RegisteredPerson.objects.filter(territory=territory).select_related("contact") if erased else []
    own_reader = reader.Reader(territory)
    stored = {each.pk: matching.build_profile(to_listed_person(each), own_reader) for each in entries}
    return [
        each for each in erased if matching.find_match(matching.build_profile(each, own_reader), stored, {}) is None
    ]


def _find_refusing_column(person: ListedPerson) -> str:
    for column, cell in person.cells.items():
        header = set(text.tokenize(column)) - FILLER_WORDS
        words = " ".join(text.tokenize(cell))
        if not words:
            continue
        answer = scalars.parse_boolean(cell)
        is_no = header and header <= CONSENT_WORDS and (answer is False or words.startswith("refus"))
        is_opposed = header & REFUSAL_WORDS and header <= REFUSAL_WORDS | CONSENT_WORDS and answer
        if is_no or is_opposed or refusals.REGISTER.search(words):
            return column
    return ""
