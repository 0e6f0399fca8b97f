"""Every importable file, with markers in its personal data and in its unmapped columns."""

import io

from boucle.after.library.engine import formats
from boucle.after.library.references import actions as references_actions
from boucle.before.plans.entries.sets import SectionEntries
from boucle.before.plans.models import Plan
from boucle.before.town.enums import Content
from boucle.commons.opendata.actions import batches, runs
from boucle.commons.opendata.queries import imports as opendata_imports
from boucle.foundation.lifecycle import registry
from boucle.foundation.territories.models import Territory
from boucle.together.consultations.draw import actions as draw_actions
from boucle.together.consultations.draw import files
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.panel import imports
from tests.before.plans.entries_import_helpers import import_entries
from tests.before.plans.entries_leaks_helpers import SECRET
from tests.factories import accounts, consultations, panels, plan_entries, plans

PHONE = "06 99 99 99 99"
PRIVATE = f"Née le;Mesure\n{{}};{SECRET} 1931;{SECRET} sous tutelle\n"
FICHES = PRIVATE.replace("Née", "Nom;Description;Thème;Contact;Portable;Née").format(
    f"{{title}};;manger;{SECRET} Anne;{PHONE}"
)
OF_KIND = {
    "sheet": {"variety": "method"},
    "actor": {"who": "organisation", "role": "association", "agrees": "1", "knows": "la soupe"},
}
MEANS = PRIVATE.replace("Née", "Matériel;Type;Quantité;Propriété;Née").format("Groupe de 15 kVA;energy;2;own")
PANEL = PRIVATE.replace("Née", "name;email;Née").format(f"{SECRET} Anne;{SECRET}@exemple.fr")
POOL = f"id,name,email,age\n1,{SECRET} Anne,{SECRET}@exemple.fr,jeune\n2,{SECRET} Bob,{SECRET}b@exemple.fr,jeune\n"
QUOTAS = "category,value,min,max\nage,jeune,1,1\n"
REFERENCE = f"TY  - BOOK\nTI  - La soif des villes\nN1  - {SECRET} : son auteur se trompe\nER  -\n"


def file(text: str) -> io.BytesIO:
    return io.BytesIO(text.encode())


def fiches(kind: registry.Kind) -> str:
    """A file of one row, with what this kind asks for beside the rest."""
    names, cells = FICHES.format(title=f"Soupe de {kind.code}").splitlines()
    more = OF_KIND.get(kind.code, {})
    return f"{';'.join([names, *more])}\n{';'.join([cells, *more.values()])}\n"


def import_fiches(place: Territory, kind: registry.Kind) -> list[str]:
    """Import and publish fiches; return their references."""
    run = runs.create_run(
        file=file(fiches(kind)), name="liste.csv", territory=place, situation=None,
        kind=kind.code, user=accounts.coordinator(place),
    )  # fmt: skip
    columns = {**run.mapping, **{name: name for name in OF_KIND.get(kind.code, {})}}
    runs.save_choices(run=run, choices=runs.ImportChoices(columns=columns, publishes=True))
    batches.start_import(run=run)
    while batches.process_batch(run_id=run.pk):
        pass
    row = run.rows.get()
    assert row.contribution is not None, (kind.code, row.sentence)
    return [row.contribution.reference]


def importable() -> list[registry.Kind]:
    return opendata_imports.list_importable_kinds()


def import_means(plan: Plan) -> str:
    """Import means; return the reference of their section."""
    section = plan_entries.section(Content.MEANS, of=plan)
    import_entries(entry_set=SectionEntries(section), user=plans.manager(plan), file=file(MEANS), is_dry_run=False)
    assert section.contribution is not None
    return section.contribution.reference


def import_people(row: Consultation) -> None:
    """Import a list of invitees and a sortition pool."""
    keeper = consultations.facilitator(row)
    invited = imports.invite_many(consultation=row, user=keeper, people=panels.parse_people(file(PANEL)))
    assert [one.is_new for one in invited] == [True]
    draw = draw_actions.queue_draw(
        consultation=row, user=keeper, files=files.parse_draw_files(file(POOL), file(QUOTAS), size=1), seed=2031
    )
    draw_actions.finish_draw(draw=draw, drawn_panel=files.run_sortition(draw))


def import_reference(place: Territory) -> str:
    taken = references_actions.import_reference(
        territory=place, user=accounts.coordinator(place), item=formats.parse_references(REFERENCE)[1].items[0]
    )
    return taken.contribution.reference
