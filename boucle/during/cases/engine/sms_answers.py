"""The answers of one word that an SMS may give. A member reads any other."""

from boucle.during.cases.engine.statuses import EMERGENCIES
from boucle.foundation.core import text

SMS_ANSWERS = {
    **dict.fromkeys(("parti", "partie", "partis", "parties", "left"), "left"),
    **dict.fromkeys(("aide", "help", "hulp", "hilfe"), "help"),
    **dict.fromkeys(("ok", "recu"), "warned"),
    "transport": "transport",
}
COURTESIES = ("svp", "stp", "merci", "please")


def read_sms_answer(message: str) -> str:
    """Return the status that a one-word SMS gives. A question ("Parti ?") gives none, unless it calls for help."""
    answer = SMS_ANSWERS.get(" ".join(word for word in text.tokenize(message) if word not in COURTESIES), "")
    if "?" in message and answer not in EMERGENCIES:
        return ""
    return answer
