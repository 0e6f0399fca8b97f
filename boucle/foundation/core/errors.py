"""Translatable errors for engines, which cannot import Django."""


class TranslatableError(ValueError):
    """Error that keeps its template and values apart: `gettext(error.message) % error.values`."""

    def __init__(self, sentence: str, **values: object) -> None:
        super().__init__(sentence % values)
        self.message = sentence
        self.values = values


def gettext_noop(message: str) -> str:
    """Mark a message for translation without importing Django."""
    return message
