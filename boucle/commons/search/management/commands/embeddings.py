"""`boucle embeddings`: report whether the search for related texts uses a local embedding model."""

from typing import Any

from django.core.management.base import BaseCommand, CommandError

from boucle.commons.search.fulltext import related


class Command(BaseCommand):
    help = "Show whether related texts are found by stems alone, or also by the BOUCLE_EMBEDDINGS model."

    def handle(self, *args: Any, **options: Any) -> None:
        if related.get_model() is None and related.get_model_folder():
            raise CommandError(related.describe_similarity_backend())
        self.stdout.write(related.describe_similarity_backend())
