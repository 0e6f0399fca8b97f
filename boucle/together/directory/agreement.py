"""The short agreement in which an introduction can end. Its parties complete it by hand."""

from django.utils.translation import gettext as _

from boucle.foundation.documents.blocks import Bullet, Bullets, Document, Lines, Paragraph, Part, Table
from boucle.foundation.territories.models import Territory


def build_agreement(place: Territory, parties: list[str], subject: str) -> Document:
    first, second = [*parties, "", ""][:2]
    head = ["", _("First party"), _("Second party")]
    blanks = (_("Contact person"), _("Provides (time, access, data, budget)"), _("Expects in return"))
    rows = [[_("Name or organisation"), first, second], *([each, "", ""] for each in blanks)]
    terms = (
        _("The people met take part freely, and are named only if they agree."),
        _("Data serves only this work, and is returned or deleted at its end."),
        _("Results are presented to those who took part. Each party reads them before publication, and is credited."),
        _("Either party may end this agreement in writing."),
    )
    signatures = Table("", head, [[_("Date and signature"), "", ""]], widths=(2, 3, 3), row_height_mm=16)
    parts = [
        Part("", blocks=[Table("", head, rows, widths=(2, 3, 3), row_height_mm=13)]),
        Part(_("Question, place and dates"), blocks=[Paragraph(subject), Lines(3)]),
        Part(_("Shared commitments"), blocks=[Bullets([Bullet(each) for each in terms]), signatures]),
    ]
    lede = _("A model to complete. It binds nobody until it is signed.")
    return Document(_("Cooperation agreement"), parts, place=place.name, logo=place.logo, lede=lede)
