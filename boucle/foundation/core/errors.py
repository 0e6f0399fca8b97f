"""Translatable errors for engines, which cannot import Django."""


class TranslatableError(ValueError):
    """An error that can be translated later, with `gettext(error.message) % error.values`."""

    def __init__(self, sentence: str, **values: object) -> None:
        super().__init__(sentence % values)
        self.message = sentence
        self.values = values


def gettext_noop(message: str) -> str:
    return message
