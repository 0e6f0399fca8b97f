"""The entries of one section: the town's records that it lists, or the rows that it owns."""

from typing import Any

from django.db.models import QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans import rules
from boucle.before.plans.entries import types
from boucle.before.plans.models import Section
from boucle.before.plans.queries import REMOVED_STATES
from boucle.before.town.records import queries as records_queries
from boucle.before.town.records.sets import EntrySet
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.rules import NotAllowedError

ROUTES = {"": "plans:entries", "add": "plans:entry_add", "edit": "plans:entry", "remove": "plans:entry_remove"}


class SectionEntries(EntrySet):
    """Raises NotAllowedError for a text-only section, or one that does not hold the expected `content`."""

    def __init__(self, section: Section, content: str = "") -> None:
        if content and content != section.content:
            message = _("This section holds “%(content)s”: choose another content for it first.")
            raise NotAllowedError(message % {"content": section.get_content_display()})
        if section.content not in types.BY_CONTENT:
            raise NotAllowedError(_("This section is text only: it has no lines."))
        self.section = section
        self.town = section.plan.territory
        self.type = types.BY_CONTENT[section.content]
        self.lists_records = section.content in types.RELATIONS

    def select(self) -> QuerySet[Any]:
        return self.type.objects.filter(section=self.section)

    def check_write(self, user: User) -> None:
        rules.check_write(self.section, user)

    def can_read_contacts(self, user: User) -> bool:
        return rules.is_staff(self.section.plan, user)

    def build_url(self, page: str = "", *args: int) -> str:
        return reverse(ROUTES[page], args=[self.section.contribution.reference, *args])

    @property
    def place_ids(self) -> list[int]:
        return self.section.plan.place_ids

    @property
    def owner_fields(self) -> dict[str, Any]:
        return super().owner_fields if self.lists_records else {"section": self.section}

    def select_unlisted(self) -> QuerySet[Any]:
        if not self.lists_records:
            return super().select_unlisted()
        lists = self.section.plan.sections.filter(content=self.section.content)
        shown = self.type.objects.filter(section__in=lists.exclude(contribution__state__in=REMOVED_STATES))
        return records_queries.select_records(self.type.model, self.town).exclude(pk__in=shown.values("pk"))
