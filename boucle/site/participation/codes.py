"""The page that takes any code. Each kind of code has its own length, so none can be taken for another."""

from operator import itemgetter

from django import forms
from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.commons.plugins.registry import list_plugins
from boucle.during.mutual_aid.models import Circle
from boucle.foundation.core import form_pages, ids
from boucle.foundation.core.fields import LineField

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
        for plugin in list_plugins():
            if url := plugin.find_code_url(code):
                return url
        if code and Circle.objects.filter(code=code).exists():
            return reverse("mutual_aid:circle", args=[code])
        raise forms.ValidationError(UNKNOWN_CODE)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def enter_code(request: HttpRequest) -> HttpResponseBase:
    """Enter the code of a consultation, a workshop or a circle of neighbours."""
    return form_pages.form_page(
        request, CodeForm, save=itemgetter("code"), next_url=str, template="site/participation/code.html"
    )
