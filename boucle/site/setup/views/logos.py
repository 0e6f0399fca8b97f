"""The logos of the site and of its territories."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.views.decorators.cache import cache_control
from django.views.decorators.http import require_safe

from boucle.foundation.core.attachments import IMAGE_CONTENT_TYPE
from boucle.foundation.server.models import StoredSetting
from boucle.foundation.server.queries import stored_settings
from boucle.foundation.territories.models import Logo

YEAR_SECONDS = 365 * 24 * 60 * 60


@require_safe
@cache_control(public=True, max_age=YEAR_SECONDS, immutable=True)
def logo_image(request: HttpRequest, key: str) -> HttpResponse:
    """Serve the logo of the site or of a territory. Its URL changes with its content."""
    image = Logo.objects.filter(territory__logo=key).values_list("image", flat=True).first()
    if image is None:
        image = get_object_or_404(StoredSetting, name=stored_settings.LOGO, value=key).file
    return HttpResponse(bytes(image or b""), content_type=IMAGE_CONTENT_TYPE)
