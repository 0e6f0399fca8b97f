from typing import TYPE_CHECKING

from django.apps import AppConfig

if TYPE_CHECKING:
    from boucle.foundation.lifecycle import registry

A_YEAR = 365  # days
LOOKED_AT_EVERY = 5 * 60  # seconds


class ExchangeConfig(AppConfig):
    name = "boucle.during.exchange"
    label = "exchange"

    def ready(self) -> None:
        from boucle.during.exchange.board import facts, listing
        from boucle.during.exchange.matching import erasure, jobs, leaving
        from boucle.during.exchange.register.actions import purge_register
        from boucle.foundation.core import recomputing
        from boucle.foundation.lifecycle import registry
        from boucle.foundation.lifecycle.enums import Verb

        registry.register_kind(need_kind())
        registry.register_kind(offer_kind())
        ended = frozenset({Verb.WITHDRAW})
        registry.register_job(
            registry.Job("neighbours", leaving.follow_transition, ended, frozenset({"need", "offer"}))
        )
        registry.register_facts("exchange", facts.list_facts)
        registry.register_shortages("exchange", listing.list_shortages)
        registry.register_periodic(registry.Periodic("neighbours", LOOKED_AT_EVERY, jobs.look_after_matches))
        registry.register_periodic(registry.Periodic("help erasure", LOOKED_AT_EVERY, erasure.erase_released))
        registry.register_periodic(registry.Periodic("register", 24 * 60 * 60, purge_register, is_final=True))
        recomputing.register("matching", "boucle.during.exchange.management.recompute.matching")


def need_kind() -> "registry.Kind":
    """Closed, every one: who needs help is nobody's business."""
    from django.db.models import Q
    from django.utils.translation import gettext_lazy as _

    from boucle.during.exchange import exports
    from boucle.during.exchange.asking import content
    from boucle.during.exchange.matching import erasure
    from boucle.during.exchange.models import Need
    from boucle.foundation.lifecycle import registry
    from boucle.foundation.situations.enums import Phase

    return registry.Kind(
        code="need",
        number=12,
        phase=Phase.DURING,
        label=_("need"),
        plural=_("needs"),
        model=Need,
        content=content.read_need,
        apply=content.write_need,
        forget=erasure.prepare_erasure,
        labels=exports.LABELS,
        follow_name="exchange:need",
        is_moderated=False,
        review_days=A_YEAR,
        closed=Q(kind="need"),
    )


def offer_kind() -> "registry.Kind":
    """Closed as well: who can help, and when they are at home."""
    from django.db.models import Q
    from django.utils.translation import gettext_lazy as _

    from boucle.during.exchange import exports
    from boucle.during.exchange.matching import erasure
    from boucle.during.exchange.models import Offer
    from boucle.during.exchange.offering import content
    from boucle.foundation.lifecycle import registry
    from boucle.foundation.situations.enums import Phase

    return registry.Kind(
        code="offer",
        number=13,
        phase=Phase.DURING,
        label=_("offer of help"),
        plural=_("offers of help"),
        model=Offer,
        content=content.read_offer,
        apply=content.write_offer,
        forget=erasure.prepare_erasure,
        labels=exports.LABELS,
        follow_name="exchange:offer",
        is_moderated=False,
        review_days=A_YEAR,
        closed=Q(kind="offer"),
    )
