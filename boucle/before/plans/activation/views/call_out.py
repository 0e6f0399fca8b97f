"""The page on which somebody summoned to the crisis team says whether they are coming, without signing in."""

from django import forms
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods

from boucle.before.plans.activation import duties
from boucle.before.plans.activation.actions import call_out
from boucle.before.plans.models import Recipient
from boucle.before.plans.sections.command_posts import find_meeting_place
from boucle.foundation.situations.views import layout
from boucle.foundation.tasks import queries as tasks_queries

DELAYS_MINUTES = (5, 15, 30, 60)


class AnswerForm(forms.Form):
    answer = forms.ChoiceField(choices=[(value, value) for value in ("no", "0", *map(str, DELAYS_MINUTES))])

    def save(self, recipient: Recipient) -> None:
        answer = self.cleaned_data["answer"]
        call_out.record_answer(
            recipient=recipient, is_coming=answer != "no", minutes=None if answer == "no" else int(answer)
        )


@csrf_exempt  # the signed URL authenticates the user, whose browser may not keep cookies
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def answer_call_out(request: HttpRequest, token: str) -> HttpResponseBase:
    """Let a member of the crisis team say whether and when they are coming, and show their tasks."""
    recipients = Recipient.objects.select_related("activation__situation__territory", "stands_in_for", "contact")
    recipient = get_object_or_404(recipients, pk=call_out.ANSWER_SIGNER.unsign(token) or 0)
    activation = recipient.activation
    situation = recipient.activation.situation
    layout.set_page_context(request, situation.territory, situation)
    is_over = activation.ended_at is not None or situation.is_closed
    form = AnswerForm(request.POST)
    if not is_over and form.is_valid():
        form.save(recipient)
        return redirect(request.path)
    if recipient.user_id:
        tasks_path = reverse("plans:board", args=[activation.pk])
    else:
        tasks_path = (
            tasks_queries.build_contact_path(recipient.contact) if recipient.contact and recipient.roles else ""
        )
    context = {
        "recipient": recipient,
        "situation": situation,
        "is_over": is_over,
        "meeting_place": find_meeting_place(activation),
        "delays": DELAYS_MINUTES,
        "tasks_path": tasks_path,
        "role_cards": [] if is_over else duties.select_cards(duties.list_role_cards(situation.pk), recipient.roles),
    }
    return render(request, "plans/active/call_out.html", context)
