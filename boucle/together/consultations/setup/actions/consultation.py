"""Create and configure a consultation, its rule, groups and items."""

from collections.abc import Iterable
from typing import Any
from uuid import UUID, uuid4

from django.db import transaction
from django.db.models import Max
from django.utils.translation import gettext as _

from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import text as core_text
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import LinkType, Origin
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from boucle.together.consultations import rules
from boucle.together.consultations.enums import Access, ConsentStep, ItemType, Method
from boucle.together.consultations.models import Code, Consultation, Group, Item
from boucle.together.consultations.setup import decision_rule


@transaction.atomic
def create_consultation(
    *,
    territory: Territory,
    user: User,
    title: str,
    text: str,
    method: Method,
    access: Access = Access.PANEL,
    situation: Situation | None = None,
    about: Contribution | None = None,
    form_key: UUID | None = None,
    **settings: Any,
) -> Consultation:
    """Create a draft with its method's default rule. `settings` sets other Consultation fields.

    `about` is the contribution that the consultation may change, such as a plan section. A form sent twice has the same
    `form_key`, and creates one draft. Raise ForbiddenError unless the user coordinates the territory, and
    NotAllowedError without a title.
    """
    accounts_rules.check_coordinate(user, territory.pk)
    if not core_text.clean_line(title):
        raise NotAllowedError(_("Enter a title for the consultation."))
    principal = lifecycle_rules.Principal(user=user)
    submission = lifecycle_actions.propose(
        kind="consultation",
        territory=territory,
        content={"title": title, "text": text, "method": Method(method), "access": Access(access)},
        by=principal,
        situation=situation,
        origin=Origin.STAFF,
        form_key=form_key,
    )
    consultation = Consultation.objects.select_related("contribution__territory").get(pk=submission.contribution.pk)
    if submission.is_new:
        if about is not None:
            lifecycle_actions.create_link(
                source=submission.contribution, target=about, type=LinkType.CHANGES, by=principal
            )
        _save_initial_settings(consultation, user, settings)
    return consultation


def _save_initial_settings(consultation: Consultation, facilitator: User, settings: dict[str, Any]) -> None:
    consultation.facilitator = facilitator
    consultation.rule = dict(decision_rule.DEFAULT_RULES[Method(consultation.method)])
    consultation.step = ConsentStep.CLARIFY if consultation.method == Method.CONSENT else ""
    if (
        consultation.method == Method.DELPHI
        and consultation.access != Access.PUBLIC
        and settings.get("is_anonymous", True)
    ):
        consultation.link_key = uuid4()
    for name, value in settings.items():
        setattr(consultation, name, value)
    consultation.save()


@transaction.atomic
def update_rule(*, consultation: Consultation, user: User, rule: Any) -> Consultation:
    locked = lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    rules.check_rule_unlocked(locked)
    locked.rule = decision_rule.validate_rule(Method(locked.method), rule)
    locked.save(update_fields=["rule"])
    return locked


@transaction.atomic
def add_group(*, consultation: Consultation, user: User, name: str, population: int | None = None) -> Group:
    rules.check_facilitate(consultation, user)
    rules.check_not_closed(consultation)
    name = core_text.clean_line(name)
    if not name:
        raise NotAllowedError(_("Enter the group name."))
    position = consultation.groups.count()
    group, _made = Group.objects.get_or_create(
        consultation=consultation,
        name=fit(Group, "name", name),
        defaults={"position": position, "population": population},
    )
    return group


@transaction.atomic
def add_item(
    *,
    consultation: Consultation,
    user: User,
    type: ItemType,  # noqa: A002  # the field's name
    text: str,
    detail: str = "",
    settings: dict[str, Any] | None = None,
    cost: int | None = None,
    origins: Iterable[Code] = (),
    parents: Iterable[Item] = (),
) -> Item:
    """Add an item; it is only asked once a round includes it."""
    locked = lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    rules.check_not_closed(locked)
    item = create_item(locked, ItemType(type), text, detail=core_text.clean(detail), settings=settings or {}, cost=cost)
    item.origins.set(origins)
    item.parents.set(parents)
    return item


def create_item(consultation: Consultation, type: ItemType, text: str, **fields: Any) -> Item:  # noqa: A002  # the model's own name
    cleaned = core_text.clean_line(text)
    if not cleaned:
        raise NotAllowedError(_("Enter the question text."))
    last = consultation.items.aggregate(last=Max("number"))["last"] or 0
    return Item.objects.create(
        consultation=consultation, number=last + 1, type=type, text=fit(Item, "text", cleaned), **fields
    )


@transaction.atomic
def update_item(*, item: Item, user: User, **fields: Any) -> Item:
    rules.check_facilitate(item.consultation, user)
    check_never_asked(item)
    for name, value in fields.items():
        setattr(item, name, value)
    item.save()
    return item


@transaction.atomic
def delete_item(*, item: Item, user: User) -> None:
    rules.check_facilitate(item.consultation, user)
    check_never_asked(item)
    item.delete()


def check_never_asked(item: Item) -> None:
    if item.asked.filter(round__opened_at__isnull=False).exists():
        raise NotAllowedError(_("This has already been asked and can never be changed. Add another question."))


def lock_consultation(consultation: Consultation) -> Consultation:
    return (
        Consultation.objects.select_for_update(of=("self",))
        .select_related("contribution__territory")
        .get(pk=consultation.pk)
    )


EDITABLE_SETTINGS = frozenset({"is_hidden", "is_open_to_statements", "minimum_cell", "quorum", "population"})


@transaction.atomic
def update_settings(*, consultation: Consultation, user: User, title: str, text: str, **settings: Any) -> Consultation:
    """Update a consultation's title, text and editable settings.

    Raise NotAllowedError once the first round has opened, because people may already have answered.
    """
    locked = lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    if locked.opened_at is not None:
        raise NotAllowedError(_("The first round has opened: the description can no longer be edited."))
    content = {"title": core_text.clean_line(title), "text": core_text.clean(text)}
    if not content["title"]:
        raise NotAllowedError(_("Enter a title for the consultation."))
    unknown = set(settings) - EDITABLE_SETTINGS
    if unknown:
        raise TypeError(f"no setting that changes: {sorted(unknown)}")
    if content != {"title": locked.contribution.title, "text": locked.contribution.text}:
        lifecycle_actions.revise(
            contribution=locked.contribution, content=content, by=lifecycle_rules.Principal(user=user)
        )
    for name, value in settings.items():
        setattr(locked, name, value)
    locked.save(update_fields=list(settings) or None)
    locked.contribution.refresh_from_db()
    return locked
