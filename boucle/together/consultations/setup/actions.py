"""Create, copy, configure and share a consultation."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any
from uuid import UUID, uuid4

from django.core.exceptions import ValidationError
from django.core.validators import validate_email
from django.db import transaction
from django.db.models import Max
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as core_text
from boucle.foundation.core.columns import fit
from boucle.foundation.core.text import truncate
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import LinkType, Origin
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from boucle.together.consultations import rules
from boucle.together.consultations.coding import queries as coding_queries
from boucle.together.consultations.enums import Access, ConsentStep, ItemType, Method
from boucle.together.consultations.models import Code, Coder, Consultation, Group, Item, ItemImage, RoundItem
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
    item = Item.objects.create(
        consultation=consultation, number=last + 1, type=type, text=fit(Item, "text", cleaned), **fields
    )
    if consultation.method == Method.BUDGET and type == ItemType.OPTION:
        _put_on_planned_ballot(item)
    return item


def _put_on_planned_ballot(project: Item) -> None:
    """Every project is put to the vote, unless the facilitator unticks it in the round."""
    for planned in project.consultation.rounds.filter(opened_at=None):
        RoundItem.objects.create(round=planned, item=project, position=project.number)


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


@transaction.atomic
def save_method_notes(*, consultation: Consultation, user: User, notes: dict[str, str]) -> None:
    """Save the facilitator's lines of the report's checklist, by key."""
    locked = lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    locked.method_notes = (locked.method_notes or {}) | notes
    locked.save(update_fields=["method_notes"])
    territories_actions.bump_revision(territory_id=locked.contribution.territory_id)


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


COPIED_SETTINGS = (*EDITABLE_SETTINGS, "rule", "is_anonymous", "is_fast")
COPIED_ITEM_FIELDS = ("number", "type", "text", "detail", "settings", "cost")


@transaction.atomic
def copy_consultation(*, source: Consultation, user: User, form_key: UUID | None = None) -> Consultation:
    """Copy the settings, rule, groups, codebook and items, but no people, rounds, answers or submitted statements."""
    contribution = source.contribution
    copy = create_consultation(
        territory=contribution.territory,
        user=user,
        title=_("%(title)s (copy)") % {"title": contribution.title[:110]},
        text=contribution.text,
        method=Method(source.method),
        access=Access(source.access),
        form_key=form_key,
        **{name: getattr(source, name) for name in COPIED_SETTINGS},
    )
    if copy.items.exists() or copy.groups.exists() or copy.codes.exists():  # the form was sent twice
        return copy
    for group in source.groups.values("name", "position", "population"):
        Group.objects.create(consultation=copy, **group)
    for code in coding_queries.list_codes(source).values("label", "definition", "facet"):
        Code.objects.create(consultation=copy, created_at=clock.now(), **code)
    for item in source.items.filter(is_withdrawn=False, source=None, idea=None).select_related("image"):
        new = Item.objects.create(consultation=copy, **{name: getattr(item, name) for name in COPIED_ITEM_FIELDS})
        if hasattr(item, "image"):
            ItemImage.objects.create(item=new, content=bytes(item.image.content))
    return copy


@dataclass(frozen=True)
class ImportResult:
    created: list[Item]
    duplicates: list[str]


@transaction.atomic
def import_items(
    *,
    consultation: Consultation,
    user: User,
    type: ItemType,  # noqa: A002  # the field's name
    lines: Iterable[str],
    settings: dict[str, Any] | None = None,
) -> ImportResult:
    """Create one item per line, skipping existing texts, so that importing again adds nothing."""
    locked = lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    rules.check_not_closed(locked)
    folded = {core_text.fold(text) for text in locked.items.values_list("text", flat=True)}
    created = []
    duplicates = []
    for line in filter(None, map(core_text.clean_line, lines)):
        if core_text.fold(line) in folded:
            duplicates.append(line)
            continue
        folded.add(core_text.fold(line))
        created.append(create_item(locked, ItemType(type), line, settings=settings or {}))
    if not created and not duplicates:
        raise NotAllowedError(_("Enter one question per line."))
    return ImportResult(created, duplicates)


@transaction.atomic
def move_item(*, item: Item, user: User, is_up: bool) -> Item:
    """Move an item up or down, by swapping it with the nearest item that has not been asked.

    Raise NotAllowedError if the item itself has been asked.
    """
    consultation = lock_consultation(item.consultation)
    rules.check_facilitate(consultation, user)
    check_never_asked(item)
    others = consultation.items.exclude(asked__round__opened_at__isnull=False)
    neighbour = others.filter(number__lt=item.number).last() if is_up else others.filter(number__gt=item.number).first()
    if neighbour is None:
        return item
    old_number = item.number
    new_number = neighbour.number
    # Numbers must stay unique during the swap.
    spare_number = (consultation.items.order_by("number").last() or item).number + 1
    for moved, number in ((item, spare_number), (neighbour, old_number), (item, new_number)):
        moved.number = number
        moved.save(update_fields=["number"])
    return item


@transaction.atomic
def add_coder(*, consultation: Consultation, user: User, email: str, is_facilitator: bool = False) -> Coder:
    """Invite a coder or a co-facilitator by email, creating their account if needed. Inviting them again has no effect.

    Raise NotAllowedError for an invalid address or a closed account.
    """
    locked = lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    address = email.strip().lower()
    try:
        validate_email(address)
    except ValidationError as error:
        raise NotAllowedError(_("“%(email)s” is not an email address.") % {"email": truncate(address)}) from error
    member = User.objects.filter(email__iexact=address).first() or accounts_actions.create_member(email=address)
    if not member.is_active:
        raise NotAllowedError(_("This account is closed: give another address."))
    accounts_rules.check_can_own(member)
    row, _created = Coder.objects.get_or_create(consultation=locked, user=member)
    if is_facilitator:
        row.is_facilitator = True
        row.save(update_fields=["is_facilitator"])
    task = "facilitate" if is_facilitator else "coding"
    path = reverse(f"consultations:{task}", args=[locked.contribution.reference])
    messages_actions.notify(
        to=[member],
        key=f"{task}:{row.pk}",
        email=messages_actions.Email(
            template=Template.PANEL_INVITATION,
            context={**messages_actions.build_contribution_context(locked.contribution), "path": path, task: True},
            language=locked.contribution.language,
            is_key_personal=True,
        ),
    )
    return row


@transaction.atomic
def remove_coder(*, coder: Coder, user: User) -> None:
    rules.check_facilitate(coder.consultation, user)
    coder.delete()
