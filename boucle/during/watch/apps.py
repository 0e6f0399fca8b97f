from typing import TYPE_CHECKING

from django.apps import AppConfig

if TYPE_CHECKING:
    from boucle.foundation.lifecycle import registry

A_MINUTE = 60  # seconds
A_DAY = 24 * 60 * 60
READERS = 2  # watched sources that are asked at once


class WatchConfig(AppConfig):
    name = "boucle.during.watch"
    label = "watch"

    def ready(self) -> None:
        from boucle.during.exchange import events
        from boucle.during.watch.board import debrief
        from boucle.during.watch.log import receivers
        from boucle.during.watch.signals import injects
        from boucle.foundation.lifecycle import registry
        from boucle.foundation.tasks.events import task_ended

        registry.register_kind(observation_kind())
        registry.register_kind(notice_kind())
        registry.register_facts("watch", debrief.list_facts)
        registry.register_listener("watch", injects.hear_news)
        events.danger_reported.connect(receivers.log_danger)
        task_ended.connect(receivers.log_task_end)
        register_work()
        register_escalation()


def register_work() -> None:
    """What the worker does for the rooms."""
    from boucle.during.watch.alerts import reminding
    from boucle.during.watch.checking import actions as checking
    from boucle.during.watch.checking.notices import actions as notices
    from boucle.during.watch.closing import retention
    from boucle.during.watch.signals.reporting import actions as reporting
    from boucle.during.watch.sources import outside_alerts, reading
    from boucle.foundation.lifecycle.enums import Verb
    from boucle.foundation.lifecycle.registry import Job, Periodic, register_job, register_periodic

    taken_back = frozenset({Verb.WITHDRAW, Verb.RESTORE})
    register_job(Job("reports of residents", reporting.follow_transition, taken_back, frozenset({"observation"})))
    register_periodic(Periodic("withdrawn reports", A_MINUTE, reporting.finish_withdrawals))
    register_periodic(Periodic("photos of reports", A_DAY, reporting.forget_photos, is_final=True))
    register_periodic(Periodic("contacts of reports", A_DAY, retention.update_holds))
    register_periodic(Periodic("forgotten checks", A_MINUTE, checking.free_forgotten))
    register_periodic(Periodic("past notices", A_MINUTE, notices.end_past_notices, is_final=True))
    register_periodic(Periodic("ends of alerts", A_MINUTE, reminding.watch_alerts))
    next_in = reading.seconds_to_next_source
    register_periodic(Periodic("watched sources", 3, reading.read_due_sources, threads=READERS, next_in=next_in))
    register_periodic(Periodic("alerts of others", A_MINUTE, outside_alerts.end_alerts))
    register_periodic(Periodic("old alerts of others", A_DAY, outside_alerts.forget_alerts, is_final=True))


def register_escalation() -> None:
    from boucle.during.watch.open_items import escalation, screening
    from boucle.foundation.lifecycle.registry import Periodic, register_periodic

    register_periodic(Periodic("new emergencies", 5, escalation.escalate_emergencies))
    register_periodic(Periodic("unattended items", A_MINUTE, escalation.escalate_items))
    register_periodic(Periodic("old escalations", A_DAY, escalation.purge_escalations, is_final=True))
    register_periodic(Periodic("danger model", 5, screening.screen_recent_texts, threads=1))


def notice_kind() -> "registry.Kind":
    """What was checked, for everybody: prepared and published by those in charge."""
    from django.utils.translation import gettext_lazy as _

    from boucle.during.watch.checking.notices import columns, content
    from boucle.during.watch.models import Notice
    from boucle.foundation.lifecycle import registry
    from boucle.foundation.situations.enums import Phase

    return registry.Kind(
        code="notice",
        number=15,
        phase=Phase.DURING,
        label=_("checked information"),
        plural=_("pieces of checked information"),
        model=Notice,
        content=content.read_notice,
        apply=content.write_notice,
        labels=content.LABELS,
        searched=content.list_searched_words,
        whole=content.write_whole,
        filters=content.FILTERS,
        columns=columns.COLUMNS,
        url_name="watch:notice",
        is_moderated=False,
        words=content.say_notice_field,
        check=content.check_verb,
    )


def observation_kind() -> "registry.Kind":
    """Closed, every one: what a resident reports is read by those who check it."""
    from django.db.models import Q
    from django.utils.translation import gettext_lazy as _

    from boucle.during.watch.models import Observation
    from boucle.during.watch.signals.reporting import actions, content
    from boucle.foundation.lifecycle import registry
    from boucle.foundation.situations.enums import Phase

    return registry.Kind(
        code="observation",
        number=14,
        phase=Phase.DURING,
        label=_("report of a resident"),
        plural=_("reports of residents"),
        model=Observation,
        content=content.read_observation,
        apply=content.write_observation,
        labels=content.LABELS,
        follow_name="watch:follow",
        is_moderated=False,
        forget=actions.forget_observation,
        closed=Q(kind="observation"),
    )
