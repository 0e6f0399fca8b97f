"""Copy a consultation's design into a new draft."""

from uuid import UUID

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.together.consultations.coding import queries as coding_queries
from boucle.together.consultations.enums import Access, Method
from boucle.together.consultations.models import Code, Consultation, Group, Item, ItemImage
from boucle.together.consultations.setup.actions.consultation import EDITABLE_SETTINGS, create_consultation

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
