"""What differs between countries: one table for each, and the Belgian wording of messages in `wording`.

Pages read a `Country`. Only the code of a national file format, service or law compares countries.
"""

from boucle.foundation.core.countries.belgium import BELGIUM
from boucle.foundation.core.countries.france import FRANCE
from boucle.foundation.core.countries.table import ELSEWHERE, Country, Licence

__all__ = ["BELGIUM", "BY_CODE", "ELSEWHERE", "FRANCE", "LICENCES", "Country", "Licence", "find"]

BY_CODE = {each.code: each for each in (FRANCE, BELGIUM)}
LICENCES = {each.licence.code: each.licence for each in BY_CODE.values()}


def find(code: str) -> Country:
    return BY_CODE.get(code.upper(), ELSEWHERE)
