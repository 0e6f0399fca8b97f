"""The page on which a coder reads open answers, tags them and reorganises the codes."""

from collections.abc import Sequence
from uuid import UUID

from django.contrib import messages
from django.core.paginator import Paginator
from django.db import transaction
from django.http import HttpResponseBase, QueryDict
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import ngettext

from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.params import get_post_int, parse_int
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations import rules
from boucle.together.consultations.coding import queries
from boucle.together.consultations.coding.actions import codebook as codebook_actions
from boucle.together.consultations.coding.actions import tagging
from boucle.together.consultations.coding.queries import CodedText
from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.views.facilitate import layout

PAGE_SIZE = 20


@member_view("GET", "POST")
def code_answers(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Code the answers to one open question, twenty per page. Every button saves the whole page."""
    consultation, user = layout.get_facilitated_or_404(request, reference, Method.DELPHI, rules.check_code_answers)
    item = get_object_or_404(consultation.items, number=number)
    answers = queries.list_codable_answers(consultation).filter(item=item).order_by("id")
    page = Paginator(answers, PAGE_SIZE).get_page(request.GET.get("page"))
    texts = queries.list_coded_texts(list(page.object_list), user)
    data = request.POST
    error_message = ""
    if request.method == "POST":
        try:
            count = _save_page(consultation, user, texts, data)
        except NotAllowedError as error:
            error_message = str(error)
        else:
            if {"stay", "remove", "reorganise"} & set(data):
                if "stay" in data:
                    anchor = f"a{get_post_int(request, 'stay')}"
                elif "reorganise" in data:
                    anchor = "codes"
                else:
                    anchor = ""
                return redirect(f"{request.path}?page={page.number}#{anchor}")
            message = ngettext("%(count)s answer is read.", "%(count)s answers are read.", count)
            messages.success(request, message % {"count": count})
            if page.has_next():
                return redirect(f"{request.path}?page={page.next_page_number()}")
            return layout.redirect_to_route("coding", consultation)
    context = {
        "item": item,
        "rows": [_build_row(text, data) for text in texts],
        "answer_page": page,
        "codes": list(queries.list_codes(consultation)),
        "error_message": error_message,
        "chosen": _parse_ids(data, "chosen"),
    }
    return layout.render_page(request, consultation, "coding/read", context, status=422 if error_message else 200)


def _build_row(text: CodedText, data: QueryDict) -> dict[str, object]:
    """Return an answer's fields, with the submitted input if the page is shown again after an error."""
    key = text.answer.pk.hex
    return {
        "text": text,
        "key": key,
        "codes": _parse_ids(data, f"codes-{key}") if data else text.codes,
        "has_none": "none" in data.getlist(f"codes-{key}") if data else text.is_read and not text.codes,
        "label": data.get(f"label-{key}", ""),
        "passage": data.get(f"passage-{key}", ""),
        "position": data.get(f"position-{key}", ""),
    }


def _parse_ids(data: QueryDict, name: str) -> list[int]:
    return sorted({parse_int(value, 0) for value in data.getlist(name) if value.isdecimal()})


@transaction.atomic
def _save_page(consultation: Consultation, user: User, texts: Sequence[CodedText], data: QueryDict) -> int:
    """Save the ticked and typed codes, then any merge or grouping. Return how many answers the coder has read."""
    ticks: dict[UUID, list[int]] = {}
    for text in texts:
        name = f"codes-{text.answer.pk.hex}"
        if data.getlist(name) or f"was-read-{text.answer.pk.hex}" in data:
            ticks[text.answer.pk] = _parse_ids(data, name)
    codebook_actions.save_codings(consultation=consultation, user=user, ticks=ticks)
    read = set(ticks)
    for text in texts:
        label, passage = (data.get(f"{name}-{text.answer.pk.hex}", "").strip() for name in ("label", "passage"))
        if label or passage:
            position = data.get(f"position-{text.answer.pk.hex}", "")
            tagging.tag_answer(
                consultation=consultation,
                user=user,
                answer=text.answer,
                label=label,
                passage=passage,
                position=parse_int(position, 0) if position else None,
            )
            read.add(text.answer.pk)
    if "remove" in data:
        coding_id, _dash, start = data.get("remove", "").partition("-")
        tagging.remove_passage(
            consultation=consultation, user=user, coding_id=parse_int(coding_id, 0), start=parse_int(start, 0)
        )
    codes = list(consultation.codes.filter(pk__in=_parse_ids(data, "chosen")))
    if data.get("reorganise") == "merge":
        tagging.merge_codes(consultation=consultation, user=user, codes=codes, label=data.get("name", ""))
    elif data.get("reorganise") == "group":
        tagging.group_codes(user=user, codes=codes, facet=data.get("name", ""))
    return len(read)
