"""A survey's blank grid and synthesis as documents, and its coded answers as CSV rows."""

from collections.abc import Iterator

from django.utils.translation import gettext as _

from boucle.foundation.documents.blocks import Document, Lines, Markdown, Paragraph, Part, Prose, Table
from boucle.together.consultations.models import InterviewAnswer, Survey
from boucle.together.consultations.surveys import queries


def build_grid(survey: Survey) -> Document:
    labels = (
        _("Survey site"),
        _("Date of the interview"),
        _("Person interviewed"),
        _("Occupation or organisation"),
        _("Signature"),
    )
    consents = (
        _("The person agrees to their answers being used in the synthesis"),
        _("They also agree to be quoted anonymously"),
    )
    heading = [
        Table("", ("",), [(each,) for each in consents], is_ticked=True, has_row_headers=False),
        Table("", ("", ""), [(label, "") for label in labels], widths=(1, 2), row_height_mm=9),
    ]
    questions = [Part(each.text, blocks=[Lines(6)], is_unbroken=True) for each in survey.questions.all()]
    return Document(
        survey.title,
        [Part("", blocks=heading), *questions],
        place=survey.territory.name,
        logo=survey.territory.logo,
        lede=survey.purpose,
    )


def build_synthesis(survey: Survey) -> Document:
    """A document is passed on, so it holds only what the public page would."""
    table = queries.compare_sites(survey, is_public=True)
    head = [_("Theme"), *(f"{name} ({size})" for name, size in [(_("Everybody"), table.respondents), *table.groups])]
    rows = [
        [theme.title, str(theme.people), *(str(count) for _site, count in theme.by_group)] for theme in table.themes
    ]
    caption = _("Number of people who raised each theme. Groups too small to stay anonymous are not shown.")
    caption = f"{caption} {queries.describe_uncoded(survey)}".strip()
    parts = [
        Part(_("Synthesis"), blocks=[Prose(Markdown(survey.synthesis))]),
        Part(_("Comparison of sites"), blocks=[Table(caption, head, rows)]),
        *(
            Part(theme.title, depth=2, blocks=[Paragraph(quote, "quote") for quote in theme.quotes])
            for theme in table.themes
            if theme.quotes
        ),
        Part(_("Survey grid"), blocks=[Paragraph(each.text) for each in survey.questions.all()]),
    ]
    return Document(survey.title, parts, place=survey.territory.name, logo=survey.territory.logo, lede=survey.purpose)


def list_csv_rows(survey: Survey) -> Iterator[tuple[object, ...]]:
    yield ("interview", "site", "question", "may_quote", "text", "code", "passage")
    answers = InterviewAnswer.objects.filter(question__survey=survey).exclude(interview__consent_at=None)
    for answer in answers.select_related("interview__site", "question").prefetch_related("passages"):
        interview = answer.interview
        for coding in [(each.code, each.text) for each in answer.passages.all()] or [("", "")]:
            yield (interview.pk, interview.site.text, answer.question.text, interview.may_quote, answer.text, *coding)
