"""The page that takes any code. Each kind of code has its own length, so none can be taken for another."""

from django import forms
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.during.mutual_aid.models import Circle
from boucle.foundation.core import ids
from boucle.foundation.core.fields import LineField
from boucle.together.consultations.ballots import codes
from boucle.together.workshops.people.actions import find_workshop_by_code

UNKNOWN_CODE = _("This code opens nothing. Check it on the letter, the poster or the screen.")


class CodeForm(forms.Form):
    code = LineField(
        label=_("My code"),
        help_text=_("Capitals, spaces and hyphens do not matter."),
        max_length=40,
        widget=forms.TextInput(attrs={"autocomplete": "off", "autocapitalize": "characters", "spellcheck": "false"}),
    )

    def clean_code(self) -> str:
        """Return the URL that the code opens."""
        code = ids.normalize_code("".join(filter(str.isalnum, self.cleaned_data["code"])))
        if codes.normalize_code(code):
            return reverse("consultations:take_part", args=[codes.format_code(code)])
        if workshop := find_workshop_by_code(code):
            return reverse("workshops:take_part", args=[workshop.code])
        if code and Circle.objects.filter(code=code).exists():
            return reverse("mutual_aid:circle", args=[code])
        raise forms.ValidationError(UNKNOWN_CODE)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def enter_code(request: HttpRequest) -> HttpResponseBase:
    """Enter the code of a consultation, a workshop or a circle of neighbours."""
    form = CodeForm(request.POST if request.method == "POST" else None)
    if form.is_valid():
        return redirect(form.cleaned_data["code"])
    return render(request, "site/participation/code.html", {"form": form}, status=422 if form.errors else 200)
