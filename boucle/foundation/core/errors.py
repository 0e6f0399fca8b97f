"""Errors whose message is for the user. Engines may raise them: this module does not import Django."""


class NotAllowedError(Exception):
    """The current state does not allow the action, whoever asks. The message is user-facing."""

    status = 422  # of the page that shows the form again


class TranslatableError(ValueError):
    """An error that can be translated later, with `gettext(error.message) % error.values`."""

    def __init__(self, sentence: str, **values: object) -> None:
        super().__init__(sentence % values)
        self.message = sentence
        self.values = values

    def __reduce__(self) -> tuple[object, ...]:
        # By default, unpickling calls the constructor with the formatted message.
        return _restore_error, (type(self), *self.args), vars(self)


def _restore_error(kind: type[TranslatableError], *args: object) -> TranslatableError:
    return kind.__new__(kind, *args)


def gettext_noop(message: str) -> str:
    return message


class ThrottledError(NotAllowedError):
    status = 429
