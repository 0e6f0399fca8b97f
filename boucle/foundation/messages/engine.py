"""Split and render email text, classify SMTP errors and compute retry delays."""

import re
from datetime import timedelta
from html import escape
from typing import NamedTuple

from boucle.foundation.messages.enums import ErrorType

INITIAL_DELAY = timedelta(minutes=1)
MAX_DELAY = timedelta(hours=6)
MAX_ATTEMPTS = 16  # about two days
LINK = re.compile(r"https?://[^\s<>]+")

ENHANCED_STATUS = re.compile(r"\s*[245]\.(\d{1,3})\.(\d{1,3})\b")
# The SMTP step at which the error occurred.
STEP_CONNECT, STEP_RCPT, STEP_DATA = "post", "recipient", "text"
SERVICE_CLOSING = 421  # at any step: the server closes the connection
BAD_SENDER_DETAILS = {7, 8}  # X.1.7, X.1.8: our own address is rejected
BAD_RECIPIENT_DETAILS = {0, 1, 2, 3, 4, 5, 6, 9, 10}  # X.1.z: bad, ambiguous, moved, null MX (RFC 7505)
MAILBOX_DISABLED, TOO_LONG_FOR_MAILBOX, TOO_BIG = 1, 3, 4  # X.2.1, X.2.3, X.3.4
# Microsoft 365 also uses X.2.z for the sender's mailbox: its quota, or a sender address that it may not use.
OWN_MAILBOX_PATTERN = re.compile(r"\s*[45]\.2\.25\d\b|\s*[45]\.2\.[02]\b.*STOREDRV\.Submission", re.DOTALL)
# If a reply has no enhanced status, these words show that the problem is our sender or quota, not the mailbox.
SERVER_POLICY_PATTERN = re.compile(
    r"\b(relay|quota|storage|space|sender|spam|polic|block|black|reput|rate|limit|authen|helo|dns|spf|dkim|dmarc)"
)


class ErrorClassification(NamedTuple):
    error_type: ErrorType
    is_permanent: bool  # for ErrorType.CONNECTION, True means that every email would fail


def split_subject(text: str) -> tuple[str, str]:
    """Split a rendered email into its subject, which is the first line, and its body."""
    subject, _, body = text.strip().partition("\n")
    return " ".join(subject.split()), re.sub(r"\n{3,}", "\n\n", body.strip()) + "\n"


def render_html(body: str) -> str:
    blocks = [block for block in body.strip().split("\n\n") if block.strip()]
    return "\n".join(f"<p>{_linkify(block)}</p>" for block in blocks)


def _linkify(block: str) -> str:
    parts = []
    end = 0
    for match in LINK.finditer(block):
        url = escape(match.group())
        parts += [escape(block[end : match.start()]), f'<a href="{url}">{url}</a>']
        end = match.end()
    return "".join([*parts, escape(block[end:])]).replace("\n", "<br>\n")


def compute_retry_delay(attempts: int) -> timedelta | None:
    """Return the delay before the next attempt, with exponential backoff. Return None when it is time to give up."""
    if attempts >= MAX_ATTEMPTS:
        return None
    return min(MAX_DELAY, INITIAL_DELAY * (1 << max(0, attempts - 1)))


def classify_smtp_error(step: str, code: int, reply: str) -> ErrorClassification:
    """Classify an SMTP error reply.

    Use the reply's enhanced status code (RFC 3463) if there is one. Otherwise use `code` and `step`, the stage of the
    SMTP session (RFC 5321, 4.2.3). Only mailbox and message errors can be permanent. Server, policy and quota errors
    are retried, because an administrator can fix them.
    """
    if step == STEP_CONNECT or code == SERVICE_CLOSING:
        return ErrorClassification(ErrorType.CONNECTION, step == STEP_CONNECT)
    match = ENHANCED_STATUS.match(reply)
    is_unspecified = match is not None and match.groups() == ("2", "0") and (code == 554 or step != STEP_RCPT)
    if is_unspecified or OWN_MAILBOX_PATTERN.match(reply):
        return ErrorClassification(ErrorType.SERVER, False)
    error_type, is_permanent = (
        _classify_enhanced_status(*map(int, match.groups())) if match else _classify_basic_code(step, code, reply)
    )
    return ErrorClassification(error_type, is_permanent and code >= 500)


def _classify_enhanced_status(subject: int, detail: int) -> ErrorClassification:
    if subject == 1 and detail not in BAD_SENDER_DETAILS:
        return ErrorClassification(ErrorType.MAILBOX, detail in BAD_RECIPIENT_DETAILS)
    if (subject, detail) in {(2, TOO_LONG_FOR_MAILBOX), (3, TOO_BIG)} or subject == 6:
        return ErrorClassification(ErrorType.MESSAGE, True)
    if subject == 2:
        return ErrorClassification(ErrorType.MAILBOX, detail == MAILBOX_DISABLED)
    return ErrorClassification(ErrorType.SERVER, False)


def _classify_basic_code(step: str, code: int, reply: str) -> ErrorClassification:
    """Classify a reply by its basic code. 550, 551 and 553 after RCPT usually mean that the mailbox is unknown."""
    if step != STEP_RCPT or code == 554 or SERVER_POLICY_PATTERN.search(reply.lower()):
        return ErrorClassification(ErrorType.SERVER, False)
    return ErrorClassification(ErrorType.MAILBOX, code in (550, 551, 553))
