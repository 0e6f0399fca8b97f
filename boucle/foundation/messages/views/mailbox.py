"""The demo mailbox."""

from django.conf import settings
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.views.decorators.http import require_safe

from boucle.foundation.messages.models import MailboxMail

MAX_LISTED_EMAILS = 100


@require_safe
def mailbox_list(request: HttpRequest) -> HttpResponse:
    """List the demo's emails, newest first; 404 outside the demo."""
    _check_demo()
    mails = MailboxMail.objects.defer("text", "html")[:MAX_LISTED_EMAILS]
    return render(request, "messages/mailbox.html", {"mails": mails})


@require_safe
def mailbox_detail(request: HttpRequest, number: int) -> HttpResponse:
    """Show one of the demo's emails."""
    _check_demo()
    return render(request, "messages/mailbox_mail.html", {"mail": get_object_or_404(MailboxMail, pk=number)})


def _check_demo() -> None:
    if not settings.BOUCLE["DEMO"]:
        raise Http404
