"""`boucle letter`: the released name of `boucle testemail`."""

from boucle.foundation.server.management.commands import testemail


class Command(testemail.Command):
    help = ""  # leaves it out of `boucle help` and of the reference
