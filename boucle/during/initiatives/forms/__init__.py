"""Forms of initiatives. The web page, the API and the import all use `InitiativeForm`.

Build it with `InitiativeForm(data, territory=…, situation=…)`. Once it is valid, `form.content()` is the input of
`lifecycle.propose` and `lifecycle.revise`, and `form.place` is its territory.
"""

from boucle.during.initiatives.forms.initiative import InitiativeForm

__all__ = [
    "InitiativeForm",
]
