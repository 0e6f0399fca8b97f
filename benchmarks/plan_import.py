"""Benchmark the import of a 200-page Word plan, through its pages: upload, preview and confirmation.

python -m benchmarks.plan_import
"""

import time

from benchmarks import figures, ground
from tests.factories.documents import docx, paragraph, table

PAGES, ROWS = 200, 25
MAX_SECONDS = 30
SENTENCE = "Le poste de commandement fait fermer les routes inondées et prévient les riverains. "


def main() -> None:
    ground.setup_with_territories("plan_import")
    from django.core.files.uploadedfile import SimpleUploadedFile
    from django.test import Client

    from benchmarks.room import create_room
    from boucle.before.plans.models import Section
    from boucle.before.town.models import Role

    situation, client = create_room().situation, Client()
    client.force_login(situation.activated_by)
    file = SimpleUploadedFile("plan.docx", docx(*map(_build_page, range(PAGES))))
    started = time.perf_counter()
    url = client.post(f"/t/{situation.territory.slug}/plans/import/", {"file": file})["Location"]
    client.get(url)
    if client.post(url, {"name": "Plan", **{f"table_{n}": "directory" for n in range(PAGES // 4)}}).status_code != 302:
        raise SystemExit("The import failed.")
    seconds = time.perf_counter() - started
    label = f"{PAGES} pages, {Section.objects.count()} sections, {Role.objects.count():,} contacts"
    figures.report(label, seconds, "s", at_most=MAX_SECONDS)


def _build_page(number: int) -> str:
    heading = paragraph(f"Chapitre {number}", style="Heading1")
    if number % 4 == 0:
        rows = [[f"Agent {row}", f"Nom{number}x{row}", f"06 39 98 00 {row:02}"] for row in range(ROWS)]
        return heading + table([["Fonction", "Nom", "Portable"], *rows])
    text = paragraph(SENTENCE, extra=f"</w:r><w:r><w:t>{SENTENCE}</w:t>" * 4) * 4
    return heading + text + paragraph("Consignes", style="Heading2") + text


if __name__ == "__main__":
    figures.run(main)
