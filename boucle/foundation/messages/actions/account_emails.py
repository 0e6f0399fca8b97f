"""Tell a member what somebody else did to their account."""

from typing import Any

from django.conf import settings
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import FactorReset
from boucle.foundation.core.languages import site_language
from boucle.foundation.messages.actions.notifier import Email, notify


@site_language()
def notify_factor_reset(*, reset: FactorReset, **kwargs: Any) -> None:
    text = _(
        "Your second factor on %(site)s was reset by %(name)s. If you did not ask for this, tell your coordinator at "
        "once. Otherwise, sign in and set up a new one:"
    )
    notify(
        to=[reset.user],
        key=f"factor:{reset.pk}",
        text=text % {"site": settings.ORIGIN, "name": reset.by or _("the server’s command line")},
        path=reverse("mfa_index"),
        email=Email(subject=_("Your second factor was reset")),
    )
