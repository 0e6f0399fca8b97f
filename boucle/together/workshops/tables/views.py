"""The facilitator's page to edit a table, and the rapporteur's dashboard."""

from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages, page_cache
from boucle.foundation.core.fields import LineField
from boucle.foundation.core.params import parse_int
from boucle.together.workshops.models import Card, Participant, Table
from boucle.together.workshops.people import cookies
from boucle.together.workshops.steps import access, commands
from boucle.together.workshops.steps import context as steps_context
from boucle.together.workshops.steps.board import limit_to_table, load_board
from boucle.together.workshops.tables import actions


class TopicField(forms.ModelChoiceField):  # type: ignore[type-arg]  # not generic at run time
    def label_from_instance(self, obj: Card) -> str:
        return obj.text[:160]


class TableForm(forms.Form):
    name = LineField(label=gettext_lazy("Name of the table"), max_length=80)
    host = LineField(label=gettext_lazy("Led by"), max_length=120, required=False)
    topic = TopicField(
        Card.objects.none(), label=gettext_lazy("Question or model from an earlier step"), required=False
    )
    question = LineField(label=gettext_lazy("Or another question"), max_length=600, required=False)
    rapporteur = forms.ModelChoiceField(Participant.objects.none(), label=gettext_lazy("Rapporteur"), required=False)

    def __init__(self, data: Any, *, table: Table) -> None:
        is_own = table.topic is not None and table.topic.step_id == table.breakout_id
        topic = {"question": table.topic.text} if table.topic and is_own else {"topic": table.topic_id}
        super().__init__(
            data, initial={"name": table.name, "host": table.host, "rapporteur": table.rapporteur_id, **topic}
        )
        workshop = table.breakout.workshop
        ids = [card.pk for card in load_board(workshop).list_inputs(table.breakout)] + (
            [] if is_own else [table.topic_id or 0]
        )
        self.fields["topic"].queryset = Card.objects.filter(pk__in=ids)  # type: ignore[attr-defined]  # a model choice field
        self.fields["rapporteur"].queryset = workshop.participants.order_by("nickname")  # type: ignore[attr-defined]  # as above

    def clean(self) -> None:
        if self.cleaned_data.get("topic") and self.cleaned_data.get("question"):
            self.add_error("question", _("Choose a question above or enter one here, not both."))


@member_view("GET", "POST")
def edit_table(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Edit a table's name, question and rapporteur, or delete it."""
    workshop, user = access.get_facilitated_or_404(request, reference)
    table = get_object_or_404(Table.objects.select_related("breakout", "topic"), pk=number, breakout__workshop=workshop)
    back_url = access.build_dashboard_url(workshop, table.breakout.number)
    if "remove" in request.POST:
        form_pages.run_with_message(
            request, _("The table is deleted."), lambda: actions.delete_table(table=table, user=user)
        )
        return redirect(back_url)
    return form_pages.form_page(
        request,
        TableForm(form_pages.get_post_data(request), table=table),
        save=lambda data: actions.update_table(table=table, user=user, details=actions.TableDetails(**data)),
        success=_("Your changes are saved."),
        next_url=back_url,
        template="workshops/steps/form.html",
        workshop=workshop,
        title=table.name,
        back_step=table.breakout.number,
        delete_label=_("Delete this table"),
    )


@never_cache
@require_safe
def rapporteur_dashboard(request: HttpRequest, code: str) -> HttpResponseBase:
    """Let a rapporteur run their table's steps and write its summary."""
    workshop = access.get_workshop_or_404(request, code)
    participant = cookies.resume_from_cookie(request, workshop)
    board = load_board(workshop)
    tables = [table for table in board.tables if participant and table.rapporteur_id == participant.pk and table.step]
    if not tables or not workshop.is_open:
        return redirect("workshops:take_part", workshop.code)
    table = next((one for one in tables if one.breakout.number == workshop.step), tables[-1])
    steps = {step.number: step for step in board.list_steps(table.pk)}
    step = steps.get(parse_int(request.GET.get("step"), 0), steps[table.step])
    limit_to_table(board, step)
    context = steps_context.build_dashboard_context(board, step) | {
        "commands": reverse("workshops:rapporteur", args=[workshop.code])
    }
    return page_cache.mark_private(render(request, "workshops/tables/rapporteur.html", context))


@never_cache
@require_POST
def run_rapporteur_command(request: HttpRequest, code: str, command: str) -> HttpResponseBase:
    """Run a button of the rapporteur's dashboard."""
    workshop = access.get_workshop_or_404(request, code)
    participant = cookies.resume_from_cookie(request, workshop)
    if participant is None:
        return redirect("workshops:take_part", workshop.code)

    def get_url(number: int) -> str:
        is_current = Table.objects.filter(breakout__workshop=workshop, step=number).exists()
        return reverse("workshops:rapporteur", args=[workshop.code]) + ("" if is_current else f"?step={number}")

    return commands.run(request, workshop, participant, commands.HANDLERS.get(command), get_url)
