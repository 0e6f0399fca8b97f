"""Coordinators' pages of a field survey, and its public synthesis."""

from django.core.paginator import Paginator
from django.db.models import Count
from django.forms import Form
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from boucle.commons.imports.views import Undo, import_page
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import csv_writer, downloads
from boucle.foundation.core.form_pages import form_page, run_with_message
from boucle.foundation.core.forms import CommandForm
from boucle.foundation.core.params import get_post_int
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.documents.responses import send_document
from boucle.foundation.situations.views import layout as situations_layout
from boucle.together.consultations.models import Survey, SurveyQuestion
from boucle.together.consultations.surveys import actions, exports, forms, queries
from boucle.together.consultations.surveys.importer import GridImporter
from boucle.together.consultations.views.facilitate import layout

PAGE_SIZE = 50
DOCUMENTS = {"grid": exports.build_grid, "synthesis": exports.build_synthesis}


@never_cache  # a withdrawn consent takes effect at once
@require_safe
def survey_detail(request: HttpRequest, number: int) -> HttpResponseBase:
    """Show a field survey's published synthesis."""
    survey = get_object_or_404(Survey, pk=number, published_at__isnull=False)
    situations_layout.set_page_territory(request, survey.territory)
    context = {
        "survey": survey,
        "table": queries.compare_sites(survey, is_public=True),
        "caveat": queries.describe_uncoded(survey),
    }
    return render(request, "consultations/surveys/public.html", context)


@member_view("GET", "POST")
def create_survey(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Create a field survey with its sites and grid."""
    territory, user = layout.get_coordinated_territory(request, slug)
    return form_page(
        request,
        forms.SurveyForm,
        title=_("Create a survey"),
        save=lambda data: actions.create_survey(territory=territory, user=user, **data),
        next_url=lambda survey: reverse(
            "consultations:interviews" if survey.questions.exists() else "consultations:survey_import", args=[survey.pk]
        ),
    )


@member_view("GET", "POST")
def edit_grid(request: MemberRequest, number: int) -> HttpResponseBase:
    """Edit a survey's sites and questions."""
    survey = _get_survey(request, number)
    back = reverse("consultations:interviews", args=[number])
    return form_page(
        request,
        forms.GridForm,
        form_options={"survey": survey},
        title=_("Edit the grid"),
        lede=_("Empty a line to remove it."),
        save=lambda data: actions.update_grid(survey=survey, user=request.user, **data),
        success=_("Your changes are saved."),
        next_url=back,
        cancel_url=back,
    )


@member_view("GET", "POST")
def import_grid(request: MemberRequest, number: int) -> HttpResponseBase:
    """Import a survey's questions from a spreadsheet."""
    survey = _get_survey(request, number)
    importer = GridImporter(survey, request.user)
    return import_page(
        request,
        importer,
        undo=Undo(SurveyQuestion, importer.undo),
        back_url=reverse("consultations:interviews", args=[number]),
        context={
            "title": _("Import a grid"),
            "lede": _("One question per row, under the header “Question”."),
            "back_label": survey.title,
        },
    )


@member_view("GET")
def interview_list(request: MemberRequest, number: int) -> HttpResponseBase:
    """List a survey's interviews, with their consent."""
    survey = _get_survey(request, number)
    rows = queries.select_interviews(survey).annotate(coded=Count("answers__passages")).order_by("-held_on", "-id")
    context = {"survey": survey, "interviews": Paginator(rows, PAGE_SIZE).get_page(request.GET.get("page"))}
    return render(request, "consultations/surveys/interviews.html", context)


@member_view("GET", "POST")
def edit_interview(request: MemberRequest, number: int, key: int | None = None) -> HttpResponseBase:
    """Record or correct an interview and its consent."""
    survey = _get_survey(request, number)
    interview = None if key is None else get_object_or_404(queries.select_interviews(survey), pk=key)
    return form_page(
        request,
        forms.InterviewForm,
        form_options={"survey": survey, "interview": interview},
        template="site/form.html" if interview else "consultations/surveys/record.html",
        title=str(interview or _("Record an interview")),
        lede=survey.title,
        save=lambda data: actions.save_interview(survey=survey, user=request.user, **data),
        success=_("Your changes are saved."),
        next_url=lambda saved: reverse("consultations:interview", args=[number, saved.pk]),
        cancel_url=reverse("consultations:interviews", args=[number]),
    )


@member_view("GET", "POST")
def code_interview(request: MemberRequest, number: int, key: int) -> HttpResponseBase:
    """Read an interview, code its passages, or withdraw its consent."""
    survey = _get_survey(request, number)
    interview = get_object_or_404(queries.select_interviews(survey), pk=key)
    if CommandForm.parse(request)["do"] == "withdraw":
        actions.withdraw_consent(interview=interview, user=request.user)
        return redirect(request.path)
    if CommandForm.parse(request)["do"] == "nothing":
        run_with_message(
            request,
            _("Your changes are saved."),
            lambda: actions.mark_nothing_to_code(interview=interview, user=request.user),
        )
        return redirect("consultations:interviews", number)
    return form_page(
        request,
        forms.CodingForm,
        form_options={"interview": interview},
        template="consultations/surveys/interview.html",
        save=lambda data: actions.code_passages(survey=survey, user=request.user, **data),
        next_url=lambda _saved: f"{request.path}#a{get_post_int(request, 'stay')}",
        survey=survey,
        interview=interview,
        is_uncoded=queries.select_uncoded(survey).filter(pk=key).exists(),
        codes=queries.list_codes(survey),
    )


@member_view("GET", "POST")
def delete_interview(request: MemberRequest, number: int, key: int) -> HttpResponseBase:
    """Delete an interview after confirmation."""
    interview = get_object_or_404(queries.select_interviews(_get_survey(request, number)), pk=key)
    return form_page(
        request,
        Form,
        title=interview.name or str(interview),
        lede=_("Its notes, codes and quotes will be deleted for good."),
        submit_label=_("Delete the interview"),
        save=lambda data: actions.delete_interview(interview=interview, user=request.user),
        success=_("Removed."),
        next_url=reverse("consultations:interviews", args=[number]),
        cancel_url=reverse("consultations:interview", args=[number, key]),
    )


@member_view("GET", "POST")
def edit_passage(request: MemberRequest, number: int, key: int) -> HttpResponseBase:
    """Recode, quote or remove a coded passage."""
    passage = get_object_or_404(queries.select_passages(_get_survey(request, number)), pk=key)
    back = reverse("consultations:interview", args=[number, passage.answer.interview_id])
    if "synthesis" in request.GET:
        back = reverse("consultations:survey_synthesis", args=[number])
    if CommandForm.parse(request)["do"] == "remove":
        run_with_message(
            request, _("The code is removed."), lambda: actions.delete_passage(passage=passage, user=request.user)
        )
        return redirect(back)
    return form_page(
        request,
        forms.PassageForm,
        form_options={"passage": passage},
        template="consultations/surveys/passage.html",
        title=passage.code,
        passage=passage,
        save=lambda data: actions.update_passage(passage=passage, user=request.user, **data),
        success=_("Your changes are saved."),
        next_url=back,
        cancel_url=back,
    )


@member_view("GET", "POST")
def edit_synthesis(request: MemberRequest, number: int) -> HttpResponseBase:
    """Compare a survey's sites, then write and publish its synthesis."""
    survey = _get_survey(request, number)
    if CommandForm.parse(request)["do"] == "unpublish":
        actions.unpublish(survey=survey, user=request.user)
        return redirect(request.path)
    return form_page(
        request,
        forms.SynthesisForm,
        form_options={"initial": {"synthesis": survey.synthesis}},
        template="consultations/surveys/synthesis.html",
        save=lambda data: actions.save_synthesis(survey=survey, user=request.user, **data),
        success=_("Your changes are saved."),
        next_url=request.path,
        survey=survey,
        get_context=lambda: {
            "table": queries.compare_sites(survey, is_public=False),
            "left_out": queries.select_interviews(survey).filter(consent_at=None).count(),
            "uncoded": queries.select_uncoded(survey),
            "recommendations": queries.select_recommendations(survey),
        },
    )


@member_view("GET")
def download_file(request: MemberRequest, number: int, name: str, extension: str) -> HttpResponseBase:
    """Download a survey's `grid` or `synthesis` as PDF, docx or ODT, or its `answers.csv`."""
    survey = _get_survey(request, number)
    if (name, extension) == ("answers", "csv"):
        content = b"".join(csv_writer.stream_rows(exports.list_csv_rows(survey), for_excel=True))
        return downloads.as_file(HttpResponse(content, content_type=csv_writer.CONTENT_TYPE), f"survey-{number}.csv")
    return send_document(or_404(DOCUMENTS.get(name))(survey), f"survey-{number}-{name}", extension)


def _get_survey(request: MemberRequest, number: int) -> Survey:
    survey = get_object_or_404(Survey.objects.select_related("territory"), pk=number)
    layout.get_coordinated_territory(request, survey.territory.slug)
    return survey
