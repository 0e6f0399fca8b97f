"""Resolve the commune names and postal codes of an import, cached per batch."""

from collections.abc import Mapping

from boucle.foundation.files.cells import scalars
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory


class CommuneResolver:
    """Finds the commune that a postal code and a name refer to, within one territory.

    `answers` holds the user's corrections. `unknown` collects the places that were not found. If the named commune's
    postal codes start with other digits than the given code, the name wins and the pair is added to `overruled`.
    """

    def __init__(self, territory: Territory, answers: Mapping[str, str]) -> None:
        self.territory = territory
        self.answers = answers
        self.cache: dict[tuple[str, str], str] = {}
        self.unknown: dict[str, str] = {}
        self.overruled: set[tuple[str, str]] = set()

    def resolve(self, postal_code: str, name: str) -> str:
        query = f"{postal_code} {name}".strip()
        if not query:
            return ""
        if (postal_code, name) not in self.cache:
            answer = self.answers.get(query, "")
            self.cache[postal_code, name] = (
                self.lookup_code(answer) if answer else self.match_code_and_name(postal_code, name)
            )
        code = self.cache[postal_code, name]
        if not code:
            self.unknown[query] = self.answers.get(query, "")
        return code

    def match_code_and_name(self, postal_code: str, name: str) -> str:
        """Return the code of the commune that matches both the postal code and the name, or else the name alone.

        Return "" if no commune matches.
        """
        codes = scalars.list_postal_codes(postal_code)
        if not name or name.isdecimal():
            return next(filter(None, map(self.lookup_code, scalars.list_postal_codes(name) or codes)), "")
        for query in [*(f"{code} {name}" for code in codes), name]:
            commune = self.find_candidate(query)
            if commune is not None:
                departments = {code[:2] for code in commune.postal_codes}
                if codes and departments and not {code[:2] for code in codes} & departments:
                    self.overruled.add((postal_code, name))
                return commune.territory.code
        return ""

    def lookup_code(self, said: str) -> str:
        if said.casefold() == self.territory.name.casefold():
            return self.territory.code
        commune = self.find_candidate(said)
        return commune.territory.code if commune else ""

    def find_candidate(self, said: str) -> territories_queries.Candidate | None:
        """Return the only matching commune inside the territory, or None."""
        exact = territories_queries.search_places(said, inside=self.territory).best_inside
        return exact[0] if len(exact) == 1 else None
