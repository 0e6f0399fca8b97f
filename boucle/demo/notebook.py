"""Seed the demo's notebook for parents: a selection of existing help initiatives, with one chapter per question."""

from django.db import transaction

from boucle.after.library.models import Notebook
from boucle.after.library.notebooks import actions as notebooks_actions
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.models import Territory

TITLE = "Parents pendant les coupures"
INTRODUCTION = (
    "Il fait nuit à 17 h, l’école ferme plus tôt, le lait est froid. Voici qui peut vous aider, **par question**.\n\n"
    "Une adresse manque ? Proposez-la en bas de page : on la lit, puis elle est ajoutée."
)
CHAPTERS = {  # question → (themes that answer it, note)
    "Qui garde les enfants ?": (("garde-enfants", "enfants", "parents"), "Près de chez vous, sans inscription longue."),
    "Où manger chaud ?": (("repas-chauds", "manger"), "On peut y venir avec des petits."),
    "Où se réchauffer, où recharger ?": (("salles-chauffees", "chaleur", "telephones", "recharge"), ""),
    "Et les devoirs ?": (("savoirs", "soutien-scolaire", "liens"), "Pour souffler une heure."),
}
FICHES_PER_CHAPTER = 3


@transaction.atomic
def seed_parents_notebook(*, territory: Territory, user: User) -> None:
    """Seed the notebook, unless the territory already has one. Questions that no initiative matches are left out."""
    if Notebook.objects.filter(territory=territory).exists():
        return
    notebook = notebooks_actions.create_notebook(territory=territory, user=user, title=TITLE, introduction=INTRODUCTION)
    public = Contribution.objects.filter(
        kind="initiative", state=State.PUBLISHED, territory__outward__outside=territory
    ).order_by("pk")
    for chapter, (themes, why) in CHAPTERS.items():
        for row in public.filter(theme__slug__in=themes).exclude(notebook_entries__notebook=notebook)[
            :FICHES_PER_CHAPTER
        ]:
            notebooks_actions.add_entry(notebook=notebook, user=user, reference=row.reference, chapter=chapter, why=why)
    notebooks_actions.update_notebook(
        notebook=notebook, user=user, title=TITLE, introduction=INTRODUCTION, is_open=True
    )
