"""`boucle reindex`: rebuild the search index."""

from typing import Any

from django.core.management.base import BaseCommand
from django.utils.translation import ngettext

from boucle.commons.search.indexing.actions import rebuild

PROGRESS_STEP = 20_000


class Command(BaseCommand):
    help = "Rebuild the list, map and search indexes, after a restore or a change of territories."

    def handle(self, *args: Any, **options: Any) -> None:
        count = rebuild.rebuild_index(progress=self.progress)
        self.stdout.write(
            ngettext("%(count)d listing indexed.", "%(count)d listings indexed.", count) % {"count": count}
        )

    def progress(self, done: int, total: int) -> None:
        if done % PROGRESS_STEP == 0:
            self.stderr.write(f"{done} / {total}")
