"""Benchmark the download of a plan of over 200 pages, with 300 contacts and long names.

python -m benchmarks.printing
"""

import io
import random
import time

import pypdf

from benchmarks import figures, ground

SECTIONS, CONTACTS, MIN_PAGES, MAX_SECONDS = 130, 300, 200, 10


def main() -> None:
    ground.setup_database("printing", fresh=True)
    from django.test import Client

    from boucle.before.plans.models import Measure
    from tests.factories import plan_entries, plans

    plan, rng, client = plans.plan(), random.Random(ground.SEED), Client()
    directory = plans.section(plan, content="directory")
    for number in range(CONTACTS):
        function = f"Responsable de secteur de Saint-Remy-en-Bouzemont-Saint-Genest-et-Isson {number}"
        plan_entries.entry(directory, function=function, rank=number + 1 if number < 20 else None)
    for _section in range(SECTIONS):
        section = plans.section(plan, text="\n\n".join(" ".join(rng.choices(ground.PHRASES, k=4)) for _ in range(18)))
        titles = enumerate(rng.choices(ground.PHRASES, k=20))
        Measure.objects.bulk_create(Measure(section=section, position=at, title=it, role="Maire") for at, it in titles)
    client.force_login(plans.manager(plan))
    client.get("/")  # imports the views, as a server does when it starts
    for extension in ("pdf", "odt", "docx"):
        started = time.perf_counter()
        response = client.get(f"/plans/{plan.slug}/staff/plan.{extension}")
        seconds = time.perf_counter() - started
        (ground.DATA_DIR / "printing" / f"plan.{extension}").write_bytes(response.content)
        if extension == "pdf":
            pages = len(pypdf.PdfReader(io.BytesIO(response.content)).pages)
        if pages < MIN_PAGES or response.status_code != 200:
            raise SystemExit("The plan was not printed whole.")
        figures.report(f"{pages}-page plan as {extension}", seconds, "s", at_most=MAX_SECONDS)


if __name__ == "__main__":
    figures.run(main)
