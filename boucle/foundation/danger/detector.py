"""Words that may mean that a life is in danger: whoever writes them is first told whom to call."""

import logging
import re
from collections.abc import Sequence
from pathlib import Path

from django.conf import settings

from boucle.foundation.core import text
from boucle.foundation.danger.engine import semantic

logger = logging.getLogger(__name__)

DANGER = re.compile(
    r"\b(incendie|feu|brule|fumee|gaz|monoxyde|respire (?:plus|pas|mal)|etouffe|inconscient\w*|evanoui\w*|saigne"
    r"|hemorragie|suicid\w*|en finir|mourir|meurt|noie|noyade|coince\w*|frapp\w+|bat(?:tu|tue)?|menac\w+|viol\w*"
    r"|infarctus|avc|convulsion\w*|fire|burning|smoke|breath\w*|unconscious|bleeding|suicide|drowning|trapped|beaten)\b"
)


def may_be_in_danger(typed: str) -> bool:
    return bool(DANGER.search(text.fold(typed)))


def detect_danger(texts: Sequence[str]) -> list[bool]:
    return [may_be_in_danger(each) for each in texts]


def get_model_folder() -> Path:
    return Path(settings.DATA) / "danger-model"


def has_model() -> bool:
    """Whether the optional model is installed. Loads nothing."""
    return get_model_folder().is_dir()


def detect_with_model(texts: Sequence[str]) -> list[bool] | None:
    """The optional model's flags, to be added to the built-in ones. None when it is absent or broken.

    Each call loads the model, which takes seconds: call it from the worker, in batches, outside any transaction.
    """
    if not has_model():
        return None
    if not texts:
        return []
    try:
        return [score > 0 for score in semantic.score_texts(texts, get_model_folder())]
    except semantic.ModelError as error:
        logger.error("The danger model failed, so only the built-in detector is used: %s", error)
        return None
