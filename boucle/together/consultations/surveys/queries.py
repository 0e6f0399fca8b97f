"""List surveys and their passages, and compare the sites."""

from collections import Counter, defaultdict
from dataclasses import dataclass

from django.db.models import Count, Q, QuerySet
from django.utils.translation import gettext as _

from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.models import Territory
from boucle.together.consultations import queries
from boucle.together.consultations.engine import passages
from boucle.together.consultations.models import Interview, InterviewAnswer, Passage, Survey
from boucle.together.consultations.models.consultation import MIN_CELL_SIZE


@dataclass(frozen=True)
class Theme:
    title: str
    people: int
    by_group: list[tuple[str, int]]  # site, interviews
    passages: list[Passage]

    @property
    def quotes(self) -> list[str]:
        return sorted({each.quote for each in self.passages if each.quote and each.answer.interview.may_quote})


@dataclass(frozen=True)
class Comparison:
    """Has the attributes of a Delphi's `ThemeTable`, with sites as its groups, and shares its template."""

    respondents: int
    groups: list[tuple[str, int]]
    themes: list[Theme]


def list_surveys(territory: Territory) -> QuerySet[Survey]:
    return Survey.objects.filter(territory__outward__outside=territory)


def select_recommendations(survey: Survey) -> QuerySet[Contribution]:
    """Select the published sheets of the town's kit that come from this survey."""
    sheets = Contribution.objects.filter(kind="sheet", territory=survey.territory_id, state=State.PUBLISHED)
    return sheets.filter(source_key__startswith=f"{survey.kit_key}:").order_by("pk")


def select_interviews(survey: Survey) -> QuerySet[Interview]:
    return Interview.objects.filter(site__survey=survey).select_related("site")


def select_uncoded(survey: Survey) -> QuerySet[Interview]:
    """Select the interviews with consent that nobody has coded, or marked as having nothing to code."""
    interviews = select_interviews(survey).filter(consent_at__isnull=False, has_nothing_to_code=False)
    return interviews.exclude(pk__in=select_passages(survey).values("answer__interview"))


def describe_uncoded(survey: Survey) -> str:
    """Return the caveat that goes with the counts, since an unread interview may raise any theme, or ""."""
    count = select_uncoded(survey).count() if survey.counts_uncoded else 0
    return _("Interviews counted but not coded: %(count)d.") % {"count": count} if count else ""


def select_passages(survey: Survey) -> QuerySet[Passage]:
    return Passage.objects.filter(answer__question__survey=survey).select_related("answer__interview__site")


def list_codes(survey: Survey) -> list[str]:
    return list(select_passages(survey).order_by("code").values_list("code", flat=True).distinct())


def locate_passage(passage: Passage) -> list[int] | None:
    """Return the stored span. Search for the words if there is none, or if erasing a name has shifted them."""
    notes = passage.answer.text
    start = passage.start
    if passage.text and start is not None and notes.startswith(passage.text, start):
        return [start, start + len(passage.text)]
    return passages.find_span(notes, passage.text)


def split_answer(answer: InterviewAnswer) -> list[tuple[str, bool]]:
    spans = map(locate_passage, answer.passages.all())
    return passages.split_text(answer.text, filter(None, spans))


def compare_sites(survey: Survey, *, is_public: bool) -> Comparison:
    """Count the interviews that raise each theme, among all those that have consent.

    In public, small sites get no column.
    """
    is_counted = Q(interviews__consent_at__isnull=False)
    if not survey.counts_uncoded:
        is_counted &= Q(interviews__answers__passages__isnull=False)
    consenting = Count("interviews", filter=is_counted, distinct=True)
    sites = list(survey.sites.annotate(size=consenting).filter(size__gt=0).order_by("id"))
    total = sum(site.size for site in sites)
    if is_public:
        if total < MIN_CELL_SIZE:
            return Comparison(total, [], [])
        visible = queries.select_visible_groups({site.pk: site.size for site in sites}, MIN_CELL_SIZE)
        sites = [site for site in sites if site.pk in visible]
    by_code = defaultdict(list)
    coded = select_passages(survey).exclude(answer__interview__consent_at=None)
    for passage in coded.order_by("answer__interview__site_id", "id"):
        by_code[passage.code].append(passage)
    themes = []
    for code, rows in by_code.items():
        counts = Counter(interview.site_id for interview in {row.answer.interview for row in rows})
        themes.append(Theme(code, counts.total(), [(site.text, counts[site.pk]) for site in sites], rows))
    themes.sort(key=lambda theme: (-theme.people, theme.title))
    return Comparison(total, [(site.text, site.size) for site in sites], themes)
