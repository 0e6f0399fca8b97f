"""`boucle closeness`: the released name of `boucle embeddings`."""

from boucle.commons.search.management.commands import embeddings


class Command(embeddings.Command):
    help = ""  # leaves it out of `boucle help` and of the reference
