"""The logos of the site and of its territories."""

from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext as _
from django.views.decorators.cache import cache_control
from django.views.decorators.http import require_safe

from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.attachments import IMAGE_CONTENT_TYPE
from boucle.foundation.core.form_pages import form_page
from boucle.foundation.server.models import StoredSetting
from boucle.foundation.server.queries import stored_settings
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Logo
from boucle.site.setup.forms import LogoForm

YEAR_SECONDS = 365 * 24 * 60 * 60


@require_safe
@cache_control(public=True, max_age=YEAR_SECONDS, immutable=True)
def logo_image(request: HttpRequest, key: str) -> HttpResponse:
    """Serve the logo of the site or of a territory. Its URL changes with its content."""
    image = Logo.objects.filter(territory__logo=key).values_list("image", flat=True).first()
    if image is None:
        image = get_object_or_404(StoredSetting, name=stored_settings.LOGO, value=key).file
    return HttpResponse(bytes(image or b""), content_type=IMAGE_CONTENT_TYPE)


@member_view("GET", "POST")
def edit_logo(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Set or remove the logo of a territory's public pages."""
    territory = layout.enter_territory(request, slug)
    accounts_rules.check_coordinate(request.user, territory.pk)

    def save(data: dict[str, Any]) -> None:
        if not (data["logo"] or data.get("removes_logo")):
            raise forms.ValidationError(_("Choose an image."))
        territories_actions.set_logo(territory=territory, logo=data["logo"] or None)

    return form_page(
        request,
        LogoForm,
        form_options={"has_logo": bool(territory.logo)},
        save=save,
        next_url=request.path,
        success=_("Change saved."),
        template="site/setup/logo.html",
        title=_("Logo"),
        lede=_("It heads the public pages of %(place)s.") % {"place": territory.name},
        submit_label=_("Save"),
    )
