"""The SMS check of `boucle doctor`."""

from django.utils.translation import gettext as _

from boucle.foundation.server.queries.findings import Finding
from boucle.foundation.sms import backends, queries
from boucle.foundation.sms.backends.base import GatewayError


def diagnose_sms() -> Finding:
    if not queries.has_gateway():
        return Finding("ok", _("No SMS gateway is configured, so no SMS is sent"))
    remedy = _("Check the gateway and the BOUCLE_SMS settings, then run: boucle sms --test NUMBER")
    try:
        backends.get_backend()
    except GatewayError as error:
        return Finding("problem", _("SMS are not being sent: %(reason)s.") % {"reason": error}, remedy)
    if blocking := queries.get_blocking_error():
        return Finding("problem", _("SMS are not being sent: %(reason)s.") % {"reason": blocking.label}, remedy)
    return Finding("ok", _("The SMS gateway has reported no error"))
