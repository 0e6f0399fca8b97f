"""What this package stores about people, why and for how long."""

from django.utils.translation import gettext_lazy as _

from boucle.foundation.lifecycle.data_inventory import (
    CONTRIBUTIONS,
    build_author_role,
)
from boucle.foundation.personal_data.registry import (
    Table,
    declare,
    declare_impersonal,
)
from boucle.foundation.tasks.data_inventory import ARCHIVES

declare(
    ARCHIVES,
    Table("lessons.Review", text="kept changed answers", territory="territory"),
    Table("lessons.Lesson", text="raw expected happened why next error_words", territory="contribution__territory"),
    Table("lessons.Move", text="why", territory="lesson__contribution__territory"),
    Table("lessons.Recommendation", text="text", territory="lesson__contribution__territory"),
    Table("lessons.Decision", text="body words reason", territory="lesson__contribution__territory"),
    Table("lessons.Change", text="words evidence", territory="lesson__contribution__territory"),
    Table("lessons.Check", text="evidence", territory="lesson__contribution__territory"),
)
declare(
    CONTRIBUTIONS,
    Table("lessons.Testimony", text="pseudonym words", territory="contribution__territory"),
    build_author_role("testimony", _("Testimony"), {"lessons.Testimony": "contribution__contacts"}),
)
declare_impersonal("lessons", Check="measure")
