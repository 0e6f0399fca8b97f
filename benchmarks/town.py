"""Benchmark the lists of a town that has 2,000 contacts and 5,000 places.

python -m benchmarks.town
"""

import statistics
import time

from benchmarks import figures, ground

CONTACTS, PLACES, RUNS, MAX_MILLISECONDS = 2000, 5000, 15, 100


def main() -> None:
    ground.setup_database("town", fresh=True)
    from django.test import Client

    from boucle.before.town.records import types
    from boucle.before.town.records.actions.editing import EntryDraft, add_entries
    from boucle.before.town.records.sets import TownEntries
    from boucle.foundation.lifecycle.actions import ContactDetails
    from tests.factories import accounts, contributions

    town, client = contributions.commune(), Client()
    user = accounts.coordinator(town)
    roles = [
        EntryDraft({"function": f"Secteur {number}"}, ContactDetails(f"Nom{number}", phone=f"063998{number:04}"))
        for number in range(CONTACTS)
    ]
    sites = [EntryDraft({"name": f"École {number}", "variety": "school"}) for number in range(PLACES)]
    for content, drafts in (("directory", roles), ("stakes", sites)):
        add_entries(entry_set=TownEntries(town, types.BY_CONTENT[content]), user=user, drafts=drafts)
    client.force_login(user)
    for name, path in (("contacts", "lists/directory/"), ("places", "lists/stakes/?page=50"), ("overview", "")):
        times = []
        for _run in range(RUNS):
            started = time.perf_counter()
            if client.get(f"/t/{town.slug}/town/{path}").status_code != 200:
                raise SystemExit("The page was not served.")
            times.append(1000 * (time.perf_counter() - started))
        figures.report(f"{name}, median", statistics.median(times), "ms", at_most=MAX_MILLISECONDS)


if __name__ == "__main__":
    figures.run(main)
