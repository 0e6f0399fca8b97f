"""The open items of requests for an introduction."""

from django.db.models import Q
from django.utils.translation import gettext_lazy

from boucle.after.library.enquiries.queries import TERRITORY
from boucle.after.library.models import Enquiry
from boucle.foundation.core.open_items import Words
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.open_items.registry import Facts, ItemKind, Watch, name_columns


def list_kinds() -> list[ItemKind]:
    kind = ItemKind(
        name="enquiry",
        label=gettext_lazy("Requests for an introduction"),
        records=Enquiry.objects.select_related("article__contribution"),
        is_open=Q(is_passed_on=None),
        columns=name_columns("created_at", territory=TERRITORY),
        build=lambda enquiry: Facts(territory_id=enquiry.territory, since=enquiry.created_at),
        describe=lambda enquiry: Words(
            title=enquiry.article.contribution.title, status=enquiry.status, url=enquiry.path, is_assignable=False
        ),
        watches=[Watch(Enquiry), Watch(Contribution, "article__contribution", changing="territory")],
        is_routine=True,
    )
    return [kind]
