"""Seed the demo's kit, and its parents' space with one sheet per age range."""

from boucle.after.library.enums import AgeRange, ArticleType, NotebookPreset
from boucle.after.library.notebooks import actions
from boucle.demo.villeurbanne import context

TITLE = "Parents pendant les coupures"
INTRODUCTION = "Il fait nuit à 17 h, l’école ferme plus tôt, le lait est froid. Voici qui peut vous aider."
SHEETS = {
    AgeRange.BABY: ("Un coin pour les bébés", "Les salles chauffées ont un chauffe-biberon et une table à langer."),
    AgeRange.NURSERY: ("Apprivoiser le noir", "Annoncez la coupure, confiez-lui une lampe et jouez aux ombres."),
    AgeRange.PRIMARY: ("Les devoirs avant la coupure", "L’étude reste ouverte jusqu’à 17 h, sans inscription."),
    AgeRange.TEENAGER: ("Se retrouver sans téléphone", "Convenez d’un lieu et d’une heure avant le départ en cours."),
}


def seed_notebooks() -> None:
    territory = context.get_town()
    user = context.COORDINATOR.get_user()
    actions.start_preset(territory=territory, user=user, preset=NotebookPreset.KIT)
    notebook = actions.start_preset(territory=territory, user=user, preset=NotebookPreset.PARENTS)
    for age, (title, text) in SHEETS.items():
        content = {"title": title, "text": text, "variety": ArticleType.ARTICLE.value}
        actions.write_entry(notebook=notebook, user=user, content=content, chapter="À chaque âge", ages=[age.value])
    actions.update_notebook(notebook=notebook, user=user, title=TITLE, introduction=INTRODUCTION, is_open=True)
