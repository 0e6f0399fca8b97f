"""Features send their messages through the notifier."""

import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2] / "boucle"

QUEUES = ("foundation/messages/", "foundation/sms/")
EXCEPTIONS = {
    "during/crisis/alerts/subscribers/actions/dispatch.py": "mass alerts",
    "during/crisis/alerts/subscribers/actions/instruct.py": "mass alerts that carry an order",
    "during/crisis/alerts/subscribers/actions/subscriptions.py": "sign-up codes",
    "together/workshops/steps/actions/workshop.py": "a link to sign in, which is purged like a sign-in code",
}
ENQUEUES = re.compile(r"\benqueue_(email|prerendered|sms|many|each)\b|\bOutgoing(Email|Sms)\.objects\.\w*create\(")


def test_only_the_notifier_mass_alerts_and_codes_queue_messages() -> None:
    senders = [path for path in ROOT.rglob("*.py") if ENQUEUES.search(path.read_text(encoding="utf-8"))]
    names = [path.relative_to(ROOT).as_posix() for path in senders]
    assert {name for name in names if not name.startswith(QUEUES)} == set(EXCEPTIONS)
