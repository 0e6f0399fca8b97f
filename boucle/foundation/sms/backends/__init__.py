"""Choose the SMS backend from the settings, as Django does for email."""

from dataclasses import fields
from typing import cast

from django.conf import settings
from django.urls import reverse
from django.utils.crypto import salted_hmac
from django.utils.module_loading import import_string

from boucle.foundation.sms.backends.base import Backend, Capabilities, Config, GatewayError
from boucle.foundation.sms.enums import ErrorType

SHORT_NAMES = {
    "android": f"{__name__}.android.AndroidBackend",
    "brevo": f"{__name__}.brevo.BrevoBackend",
    "generic": f"{__name__}.generic.GenericBackend",
    "kannel": f"{__name__}.kannel.KannelBackend",
    "mailbox": "boucle.foundation.messages.backends.SmsMailbox",
    "ovh": f"{__name__}.ovh.OvhBackend",
}
SETTING_NAMES = {each.name: f"SMS_{each.name.upper()}" for each in fields(Config) if each.name != "webhook_url"}
SETTING_NAMES["url"] = "SMS"


def get_backend_name() -> str:
    """Return the configured backend's name, or "" if this site sends no SMS."""
    if settings.BOUCLE["DEMO"]:
        default = "mailbox"
    elif settings.BOUCLE["SMS"]:
        default = "generic"
    else:
        default = ""
    return str(settings.BOUCLE["SMS_BACKEND"] or default)


def get_backend() -> Backend:
    """Return the configured backend. Raise GatewayError, naming the setting, if it is unknown or incomplete."""
    backend_class = _import_backend_class()
    config = _build_config()
    for field in backend_class.required:
        if not getattr(config, field):
            raise GatewayError(ErrorType.CONFIGURATION, f"BOUCLE_{SETTING_NAMES[field]}")
    return backend_class(config)


def get_capabilities() -> Capabilities:
    """Return what the gateway can do. While its settings are wrong, assume the most: texts are checked when sent."""
    try:
        return get_backend().get_capabilities()
    except GatewayError:
        return Capabilities(replies=not _build_config().is_sender_a_name)


def allows_own_senders() -> bool:
    try:
        return get_backend().allows_own_senders
    except GatewayError:
        return False


def get_rate() -> float:
    """Return the number of messages to send a second, or 0 while the settings are wrong."""
    try:
        return cast(int, settings.BOUCLE["SMS_RATE"]) / 60 or get_backend().default_rate
    except GatewayError:
        return 0.0


def list_required_settings(short_name: str) -> list[str]:
    return [SETTING_NAMES[field] for field in import_string(SHORT_NAMES[short_name]).required]


def get_webhook_token() -> str:
    """Return the secret part of the webhook's URL, which authenticates calls: most gateways do not sign them."""
    return salted_hmac("boucle.sms.webhook", "", algorithm="sha256").hexdigest()[:32]


def build_webhook_url() -> str:
    return settings.ORIGIN.rstrip("/") + reverse("sms:webhook", args=[get_webhook_token()])


def _import_backend_class() -> type[Backend]:
    name = get_backend_name()
    try:
        backend_class: type[Backend] = import_string(SHORT_NAMES.get(name.lower(), name))
    except ImportError as error:
        raise GatewayError(ErrorType.CONFIGURATION, "BOUCLE_SMS_BACKEND") from error
    return backend_class


def _build_config() -> Config:
    values = {field: str(settings.BOUCLE[setting]) for field, setting in SETTING_NAMES.items()}
    return Config(**values, webhook_url=build_webhook_url())
