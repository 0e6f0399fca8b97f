"""Background jobs that run when a contribution changes state: reindex it, and match it against saved searches."""

from boucle.commons.search.global_search import actions as global_search_actions
from boucle.commons.search.indexing.actions import update
from boucle.foundation.lifecycle.enums import State, Verb
from boucle.foundation.lifecycle.models import Transition

# The other verbs apply to unpublished rows and change nothing public.
INDEXED_VERBS = frozenset(
    {Verb.PUBLISH, Verb.REVISE, Verb.VERIFY, Verb.WITHDRAW, Verb.ARCHIVE, Verb.RESTORE, Verb.MERGE}
)


def reindex_contribution(transition_id: int) -> None:
    contribution_id = Transition.objects.values_list("contribution_id", flat=True).get(pk=transition_id)
    update.index_contributions(ids=[contribution_id])


def record_alert_hits(transition_id: int) -> None:
    transition = Transition.objects.select_related("contribution").get(pk=transition_id)
    if transition.source == State.PROPOSED:
        global_search_actions.match_alerts(transition=transition)
