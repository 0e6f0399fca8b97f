"""The answers of one word that an SMS may give. A member reads any other."""

from boucle.during.cases.engine.statuses import EMERGENCIES
from boucle.foundation.core import text

# The words for each status, by language. Those under "" belong to several.
WORDS = {
    "fr": {"left": "parti partie partis parties", "help": "aide", "warned": "recu"},
    "nl": {"left": "vertrokken", "help": "hulp", "warned": "ontvangen begrepen", "transport": "vervoer"},
    "de": {"left": "gegangen weggefahren", "help": "hilfe", "warned": "erhalten verstanden"},
    "en": {"left": "left", "warned": "received"},
    "": {"help": "help", "warned": "ok oke okay", "transport": "transport"},
}
SMS_ANSWERS = {word: status for own in WORDS.values() for status, words in own.items() for word in words.split()}
LANGUAGES = {word: code for code, own in WORDS.items() for words in own.values() for word in words.split()}
# The same answers as a short sentence, with its language.
DEPARTURES = {
    "nous sommes partis": "fr",
    "on est partis": "fr",
    "wij zijn vertrokken": "nl",
    "we zijn vertrokken": "nl",
    "wir sind weg": "de",
    "sind weg": "de",
    "wir sind gegangen": "de",
    "wir sind weggefahren": "de",
    "we have left": "en",
}
SMS_ANSWERS |= dict.fromkeys(DEPARTURES, "left")
LANGUAGES |= DEPARTURES
COURTESIES = "svp stp merci please thanks bitte danke aub alstublieft alsjeblieft bedankt".split()


def read_sms_answer(message: str) -> str:
    """Return the status that a one-word SMS gives. A question ("Parti ?") gives none, unless it calls for help."""
    answer = SMS_ANSWERS.get(_read_word(message), "")
    if "?" in message and answer not in EMERGENCIES:
        return ""
    return answer


def read_sms_language(message: str) -> str:
    """Return the language of a one-word answer, or "" if it does not tell."""
    return LANGUAGES.get(_read_word(message), "")


def _read_word(message: str) -> str:
    return " ".join(word for word in text.tokenize(message) if word not in COURTESIES)
