"""Views for an exercise's controller: play injects (fictional events) and record the players' reactions."""

from django.http import HttpResponseBase, HttpResponseRedirect
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans.activation import board, rules
from boucle.before.plans.activation.actions import injects
from boucle.before.plans.activation.views import activations
from boucle.before.plans.models import Activation, Inject
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock, form_pages
from boucle.foundation.core.shortcuts import clean_next_url, or_404


@member_view("GET")
def exercise_control(request: MemberRequest, number: int) -> HttpResponseBase:
    """Show all of an exercise's injects to its controller, with their status and observations."""
    activation = activations.get_managed_activation(request, number)
    now = clock.now()
    context = {
        "activation": activation,
        "plan": activation.plan,
        "cues": board.list_cues(activation, now),
        "is_playable": rules.is_playable(activation),
    }
    return activations.render_activation_page(request, "conduct", context)


@member_view("POST")
def play_inject(request: MemberRequest, number: int, inject: int) -> HttpResponseBase:
    """Play an inject, making it visible to the players."""
    activation = activations.get_managed_activation(request, number)
    row = get_object_or_404(Inject, scenario=activation.scenario_id, pk=inject)
    message = _("Played: %(title)s") % {"title": row.title}

    def play() -> None:
        _save_observations(request, activation)
        injects.play_inject(activation=activation, inject=row, user=request.user)

    form_pages.run_with_message(request, message, play)
    control_url = reverse("plans:conduct", args=[activation.pk]) + f"#inject-{row.pk}"
    return HttpResponseRedirect(clean_next_url(request, request.POST.get("next", ""), control_url))


@member_view("POST")
def record_reaction(request: MemberRequest, number: int, inject: int) -> HttpResponseBase:
    """Save the controller's observations."""
    activation = activations.get_managed_activation(request, number)
    played = or_404(activation.played.filter(inject=inject).first())

    def save() -> None:
        if "seen" in request.POST:  # a released page had one form for each inject
            injects.save_observation(played=played, user=request.user, observation=request.POST["seen"])
        _save_observations(request, activation)

    form_pages.run_with_message(request, _("Your changes are saved."), save)
    return redirect(reverse("plans:conduct", args=[activation.pk]) + f"#inject-{inject}")


@member_view("POST")
def toggle_autoplay(request: MemberRequest, number: int) -> HttpResponseBase:
    """Switch automatic playing of injects on or off."""
    activation = activations.get_managed_activation(request, number)
    user = request.user
    is_on = request.POST.get("alone") == "1"
    message = _("Injects are played automatically.") if is_on else _("Injects are played manually again.")
    form_pages.run_with_message(
        request, message, lambda: injects.set_autoplay(activation=activation, user=user, is_on=is_on)
    )
    return redirect("plans:conduct", activation.pk)


def _save_observations(request: MemberRequest, activation: Activation) -> None:
    """Save only the boxes that were edited, since another controller may have filled in the others."""
    for played in activation.played.all():
        typed = request.POST.get(f"seen-{played.inject_id}")
        if typed is not None and typed != request.POST.get(f"shown-{played.inject_id}"):
            injects.save_observation(played=played, user=request.user, observation=typed)
