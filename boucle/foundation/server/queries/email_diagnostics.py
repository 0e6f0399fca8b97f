"""The checks of `boucle doctor` on the mail server and the email queue."""

from threading import Thread

from django.conf import settings
from django.utils.translation import get_language, gettext_lazy, ngettext, override
from django.utils.translation import gettext as _

from boucle.foundation.messages import queries as messages_queries
from boucle.foundation.messages.enums import ErrorType
from boucle.foundation.server.queries import mail_server
from boucle.foundation.server.queries.findings import Finding

MAIL_TIMEOUT_SECONDS = 4
EMAIL_REMEDIES = {
    ErrorType.CONNECTION: gettext_lazy(
        "Check the mail server, its password and BOUCLE_MAIL_FROM: they leave by themselves then."
    ),
    ErrorType.SERVER: gettext_lazy(
        "Run: boucle letter EMAIL, which shows what the mail server answers. Once it is fixed:"
        " boucle undelivered --again"
    ),
    ErrorType.MESSAGE: gettext_lazy("Run: boucle undelivered, and tell the makers of Boucle what it says."),
    ErrorType.MAILBOX: gettext_lazy("Run: boucle undelivered, which names the fiches; then: boucle undelivered --drop"),
}


def diagnose_mail() -> Finding:
    """Probe the mail server in a thread, so that the page that calls this never waits beyond the timeout."""
    if not settings.EMAIL_BACKEND.endswith("smtp.EmailBackend"):
        return Finding("ok", _("Emails stay on this machine"))
    findings: list[Finding] = []
    language = get_language()

    def probe() -> None:
        with override(language):
            findings.append(_probe_mail_server())

    thread = Thread(target=probe, daemon=True)
    thread.start()
    thread.join(MAIL_TIMEOUT_SECONDS)
    where = {"where": f"{settings.EMAIL_HOST}:{settings.EMAIL_PORT}"}
    silent = _("The mail server %(where)s is not responding") % where
    return findings[0] if findings else Finding("problem", silent, _("Set BOUCLE_SMTP_HOST and BOUCLE_SMTP_PORT."))


def _probe_mail_server() -> Finding:
    try:
        with mail_server.smtp_session(timeout=MAIL_TIMEOUT_SECONDS) as server:
            mail_server.check_sender(server)
    except mail_server.MailServerError as error:
        return Finding("problem", error.what, error.remedy)
    return Finding("ok", _("The mail server is responding"))


def diagnose_email_queue() -> Finding:
    found = messages_queries.count_failures_by_type()
    for error_type, remedy in EMAIL_REMEDIES.items():
        if error_type in found:
            count, error = found[error_type]
            level = "advice" if error_type == ErrorType.MAILBOX else "problem"
            what = {"count": count, "why": ErrorType(error_type).label, "error": error}
            message = ngettext(
                "%(count)d email was not sent: %(why)s (%(error)s)",
                "%(count)d emails were not sent: %(why)s (%(error)s)",
                count,
            )
            return Finding(level, message % what, str(remedy))
    return Finding("ok", _("All emails are being sent"))
