"""Django signals through which cases inform the channels and the crisis room above them.

Each is sent inside the sender's transaction, with the arguments named beside it.
"""

from django.dispatch import Signal

list_changing = Signal()  # situation: sent before cases are added or linked, so that its room is locked first
list_changed = Signal()  # situation_ids
returning_home = Signal()  # case, user: sent before the news is saved
reported = Signal()  # case, former_status, report
linked = Signal()  # case: another row has just joined it
linking = Signal()  # kept, merged, is_part: sent while the two cases are still apart
erasing = Signal()  # case_ids: sent while they still have their words
separated = Signal()  # case_ids: sent before their statuses are computed again
