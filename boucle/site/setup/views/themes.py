"""The pages on which an administrator edits themes."""

from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods

from boucle.foundation.accounts.views.administrator import administrator_required
from boucle.foundation.core import form_pages
from boucle.foundation.core.icons import THEME_ICONS
from boucle.foundation.situations.actions import themes
from boucle.foundation.situations.models import Theme


class ThemeForm(forms.ModelForm):  # type: ignore[type-arg]  # no type argument at run time
    icon = forms.ChoiceField(label=gettext_lazy("Icon"), choices=[(name, name) for name in sorted(THEME_ICONS)])

    class Meta:
        model = Theme
        fields = ("name_fr", "name_en", "parent", "icon", "rank")
        labels = {
            "name_fr": gettext_lazy("Name in French"),
            "name_en": gettext_lazy("Name in English"),
            "parent": gettext_lazy("Parent theme"),
            "rank": gettext_lazy("Position in the list"),
        }

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.fields["name_en"].required = False
        parent = self.fields["parent"]
        assert isinstance(parent, forms.ModelChoiceField)
        parent.queryset = Theme.objects.filter(parent=None)
        if self.instance.pk:
            del self.fields["parent"]  # the search index and members' scopes rely on the hierarchy

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        siblings = Theme.objects.filter(parent=data.get("parent", self.instance.parent)).exclude(pk=self.instance.pk)
        if siblings.filter(name_fr__iexact=data.get("name_fr", "")).exists():
            self.add_error("name_fr", _("A theme already has this name."))
        return data


@require_http_methods(["GET", "HEAD", "POST"])
@administrator_required
def edit_themes(request: HttpRequest, slug: str = "") -> HttpResponse:
    """List the themes and add one, or edit or delete the theme `slug`."""
    theme = get_object_or_404(Theme, slug=slug) if slug else None
    if theme and "delete" in request.POST:
        form_pages.run_with_message(request, _("The theme is deleted."), lambda: themes.delete_theme(theme=theme))
        return redirect("site:themes")
    form = ThemeForm(form_pages.get_post_data(request), instance=theme)
    return form_pages.form_page(
        request,
        form,
        save=lambda data: themes.save_theme(theme=form.instance),
        next_url=reverse("site:themes"),
        template="site/setup/themes.html",
        theme=theme,
        roots=Theme.objects.filter(parent=None).prefetch_related("children"),
    )
