"""Forms for site-wide settings.

Each setting's field is named after its environment variable, in lower case and without `BOUCLE_`.
"""

import os
import re
from email.utils import formataddr, parseaddr
from typing import Any
from urllib.parse import urlsplit

import phonenumbers
from django import forms
from django.core.validators import RegexValidator
from django.http.request import host_validation_re
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.core import django_internals, phones
from boucle.foundation.core.fields import EmailField, ImageField, LineField, TextField, textarea
from boucle.foundation.core.languages import get_site_country
from boucle.foundation.server.queries import stored_settings
from boucle.foundation.sms import backends
from boucle.foundation.territories.basemap.photos import PROVIDERS
from boucle.foundation.voice.backends import sip
from boucle.site.registry.accessibility import AUDIT_PATTERN
from boucle.site.setup.purposes import PURPOSES

LOGO_PIXELS = 160  # small, so that a public page stays under 50 kB
BREVO_SENDER = re.compile(r"[A-Za-z0-9]{0,11}|[0-9]{12,15}")
VOICE_REQUIRED = {"twilio": ("voice_number", "voice_user", "voice_key"), "sip": ("voice_number", "voice_server")}
VARIABLE = re.compile(r"BOUCLE_([A-Z_]+)")


class SecretField(forms.CharField):
    widget = forms.PasswordInput(attrs={"autocomplete": "new-password"})

    def __init__(self, **options: Any) -> None:
        super().__init__(required=False, max_length=500, **options)


def _build_line_field(label: Any, help_text: Any = "", **options: Any) -> LineField:
    return LineField(label=label, help_text=help_text, **{"required": False, "max_length": 300, **options})


def _build_link_field(label: Any) -> forms.URLField:
    help_text = gettext_lazy("The address of the page where it is published.")
    return forms.URLField(label=label, help_text=help_text, required=False, max_length=300, assume_scheme="https")


def _build_euro_field(label: Any) -> forms.DecimalField:
    return forms.DecimalField(label=label, min_value=0, max_digits=10, decimal_places=4, localize=True, required=False)


def get_variable_name(field_name: str) -> str:
    return f"BOUCLE_{field_name.upper()}"


class SettingsForm(django_internals.AfterFieldsForm):
    """Base form for stored settings.

    A field is disabled if its environment variable is set. Saved secrets are never displayed.
    """

    extra_fields: tuple[str, ...] = ()  # names of the fields that are not settings

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.stored = stored_settings.load()
        for name in self.list_setting_names():
            field = self.fields[name]
            variable = get_variable_name(name)
            if stored_settings.is_locked(variable):
                field.disabled = True
                field.required = False
                field.help_text = _("Locked: the server’s configuration decides this.")
            if not isinstance(field, SecretField):
                self.initial[name] = self.get_current(name)
            elif self.stored.get(variable) and not field.disabled:
                field.help_text = _("One is saved. Leave this empty to keep it, unless you change servers.")

    def list_setting_names(self) -> list[str]:
        return [name for name in self.fields if name not in self.extra_fields]

    def get_current(self, name: str) -> str:
        variable = get_variable_name(name)
        return (os.environ if stored_settings.is_locked(variable) else self.stored).get(variable, "")

    def after_fields(self) -> None:
        # Ignore errors in disabled fields. Their values come from the environment, so the user cannot correct them.
        for name in self.list_setting_names():
            if self.fields[name].disabled:
                self.errors.pop(name, None)
                self.cleaned_data[name] = self.get_current(name)

    def get_values(self) -> dict[str, str]:
        """Return the values to store, keyed by environment variable.

        A password or key left empty keeps its stored value. The exception is when the form also changes the server (the
        SMTP host, for example): the stored secret is then cleared, so that it is never sent to the new server.
        """
        data = self.cleaned_data
        values = {
            get_variable_name(name): "1" if data[name] is True else str(data[name] or "")
            for name in self.list_setting_names()
        }
        for name in self.list_setting_names():
            variable = get_variable_name(name)
            if isinstance(self.fields[name], SecretField) and not values[variable]:
                destinations = stored_settings.DESTINATIONS.get(variable, ())
                if all(values[each] == self.get_current(each.removeprefix("BOUCLE_")) for each in destinations):
                    values[variable] = self.stored.get(variable, "")
        return values

    def replace_variables_with_labels(self, text: str) -> str:
        """Replace the names of environment variables in a message with this form's labels."""

        def replace(match: re.Match[str]) -> str:
            field = self.fields.get(match[1].lower())
            return match[0] if field is None or field.disabled else _("“%(words)s”") % {"words": field.label}

        return VARIABLE.sub(replace, text)


class PurposesForm(forms.Form):
    purposes = forms.MultipleChoiceField(
        label=gettext_lazy("What is this site for?"),
        help_text=gettext_lazy("The steps and the menu follow. Every tool stays available under “Other tools”."),
        choices=[(key, each.label) for key, each in PURPOSES.items()],
        widget=forms.CheckboxSelectMultiple,
        error_messages={"required": gettext_lazy("Tick at least one use.")},
    )


class LogoForm(forms.Form):
    logo = ImageField(
        label=gettext_lazy("Logo"), help_text=gettext_lazy("PNG or JPEG."), required=False, max_side=LOGO_PIXELS
    )
    removes_logo = forms.BooleanField(label=gettext_lazy("Remove the logo"), required=False)

    def __init__(self, *args: Any, has_logo: bool, **options: Any) -> None:
        super().__init__(*args, **options)
        if not has_logo:
            del self.fields["removes_logo"]


class IdentityForm(SettingsForm, LogoForm):
    extra_fields = ("logo", "removes_logo")
    field_order = ("name",)

    name = _build_line_field(
        gettext_lazy("Name of the site"), gettext_lazy("Usually the name of the commune."), max_length=40
    )

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, has_logo=stored_settings.LOGO in stored_settings.load(), **options)

    def get_values(self) -> dict[str, str]:
        return super().get_values() | ({stored_settings.LOGO: ""} if self.cleaned_data.get("removes_logo") else {})


class OriginForm(SettingsForm):
    origin = _build_line_field(
        gettext_lazy("Public URL"),
        gettext_lazy("Such as https://crise.ma-commune.fr. Emails, SMS and printed plans link to it."),
    )
    behind_proxy = forms.BooleanField(
        label=gettext_lazy("The site is reached only through a reverse proxy"),
        help_text=gettext_lazy("Usual with https. If in doubt, ask whoever installed the server."),
        required=False,
    )

    def clean_origin(self) -> str:
        submitted: str = self.cleaned_data["origin"]
        if not submitted:
            return ""
        try:
            url = urlsplit(submitted if "://" in submitted else f"https://{submitted}")
            host = url.netloc.encode("idna").decode().lower()
            is_valid = url.scheme in ("http", "https") and host_validation_re.match(host) and url.port != 0
        except ValueError:
            is_valid = False
        if not is_valid or url.path.strip("/") or url.query:
            raise forms.ValidationError(_("Enter a URL such as https://crise.ma-commune.fr, with nothing after it."))
        return f"{url.scheme}://{host}"


class LegalForm(SettingsForm):
    publisher = TextField(
        label=gettext_lazy("Publisher of the site"),
        help_text=gettext_lazy("Name and postal address of the authority, director of publication, host."),
        max_length=1000,
        widget=textarea(4),
    )
    contact = EmailField(label=gettext_lazy("Contact email address"))
    data_protection_officer = _build_line_field(
        gettext_lazy("Data protection officer"), gettext_lazy("An email address, or a name and a postal address.")
    )
    hosting = _build_line_field(
        gettext_lazy("Host of the server"),
        gettext_lazy("Its name, its address, and the country where the data is kept."),
    )
    audit = _build_line_field(
        gettext_lazy("Latest accessibility audit"),
        gettext_lazy(
            "For example: 72 % Atelier Accès, March 2027. Without an audit, the site is declared not compliant."
        ),
        validators=[RegexValidator(f"^{AUDIT_PATTERN.pattern}", gettext_lazy("Begin with the percentage."))],
    )
    accessibility_date = forms.DateField(
        label=gettext_lazy("Date of your accessibility statement"),
        widget=forms.DateInput(attrs={"type": "date"}, format="%Y-%m-%d"),
        required=False,
    )
    accessibility_plan = _build_link_field(gettext_lazy("Multi-year accessibility plan"))
    accessibility_actions = _build_link_field(gettext_lazy("This year’s accessibility action plan"))


class SecurityForm(SettingsForm):
    require_second_factor = forms.BooleanField(
        label=gettext_lazy("Require a second factor of every member"),
        help_text=gettext_lazy("Those who have none must set one up, but never while a crisis is open."),
        required=False,
    )


class EmailForm(SettingsForm):
    smtp_host = _build_line_field(
        gettext_lazy("Outgoing mail server (SMTP)"),
        gettext_lazy("OVHcloud: ssl0.ovh.net. Infomaniak: mail.infomaniak.com. Microsoft 365: smtp.office365.com."),
        required=True,
        validators=[RegexValidator(r"^[\w-]{1,63}(\.[\w-]{1,63})*$", gettext_lazy("Enter the server’s name alone."))],
    )
    smtp_port = forms.IntegerField(
        label=gettext_lazy("Port"), help_text=gettext_lazy("Usually 587 or 465."), min_value=1, max_value=65535
    )
    smtp_tls = forms.ChoiceField(
        label=gettext_lazy("Encryption"),
        choices=[("", gettext_lazy("automatic (ports 465 and 587)")), ("1", gettext_lazy("always required"))],
        required=False,
    )
    smtp_user = _build_line_field(gettext_lazy("User name"), gettext_lazy("Usually the full email address."))
    smtp_password = SecretField(
        label=gettext_lazy("Mailbox password"),
        help_text=gettext_lazy("Microsoft 365 is switching off passwords: fill in its three fields below instead."),
    )
    mail_from = _build_line_field(
        gettext_lazy("Sender"), gettext_lazy("An email address, or: Name of the commune <address>"), required=True
    )
    smtp_tenant = _build_line_field(gettext_lazy("Microsoft 365: directory (tenant) ID"))
    smtp_client_id = _build_line_field(gettext_lazy("Microsoft 365: application (client) ID"))
    smtp_client_secret = SecretField(
        label=gettext_lazy("Microsoft 365: client secret"), help_text=gettext_lazy("Its value, not its ID.")
    )

    def clean(self) -> None:
        """Require all the OAuth 2 settings once one of the two identifiers is given."""
        if self.errors or not (self.cleaned_data["smtp_tenant"] or self.cleaned_data["smtp_client_id"]):
            return
        values = self.get_values()
        for name in ("smtp_user", "smtp_tenant", "smtp_client_id", "smtp_client_secret"):
            if not values[get_variable_name(name)] and not self.fields[name].disabled:
                self.add_error(name, _("Microsoft 365 needs this too."))

    def clean_mail_from(self) -> str:
        name, address = parseaddr(self.cleaned_data["mail_from"])
        EmailField().clean(address)
        return f'"{name}" <{address}>' if name and not name.isascii() else formataddr((name, address))


class SmsForm(SettingsForm):
    sms_backend = forms.ChoiceField(
        label=gettext_lazy("SMS provider"),
        choices=[
            ("", gettext_lazy("no SMS")),
            ("brevo", "Brevo"),
            ("ovh", "OVHcloud"),
            ("android", gettext_lazy("an Android phone (SMS Gateway)")),
            ("kannel", "Kannel"),
            ("generic", gettext_lazy("another HTTP gateway")),
        ],
        required=False,
    )
    sms_key = SecretField(label=gettext_lazy("API key, application secret or password"))
    sms_sender = _build_line_field(
        gettext_lazy("Sender’s name"), gettext_lazy("Brevo: required, 11 letters or digits at most.")
    )
    sms_user = _build_line_field(gettext_lazy("User name or application key"), "OVHcloud, Android, Kannel")
    sms = _build_line_field(
        gettext_lazy("URL of the gateway"),
        "Android, Kannel, HTTP",
        validators=[RegexValidator(r"^https?://\S+$", gettext_lazy("Begin with http:// or https://."))],
    )
    sms_account = _build_line_field(gettext_lazy("SMS account"), "OVHcloud (sms-ab12-1)")
    sms_consumer_key = SecretField(
        label=gettext_lazy("Consumer key"),
        help_text=gettext_lazy(
            "OVHcloud. Give it the rights GET, POST, PUT and DELETE on /sms/*: those of OVHcloud’s guides only send."
        ),
    )
    sms_signing_key = SecretField(label=gettext_lazy("Webhook signing key"), help_text="Android")
    sms_daily_limit = forms.IntegerField(
        label=gettext_lazy("Maximum number of SMS a day per commune"),
        help_text=gettext_lazy("Crisis team call-outs are sent even above this limit."),
        min_value=1,
        required=False,
    )
    sms_daily_budget = _build_euro_field(gettext_lazy("Maximum spending a day per commune, in euros"))
    sms_price = _build_euro_field(gettext_lazy("Price of one SMS, in euros"))

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if data.get("sms_daily_budget") and not data.get("sms_price"):
            self.add_error("sms_price", _("A spending limit needs a price."))
        if self.errors or not data["sms_backend"] or self.fields["sms_backend"].disabled:
            return data
        values = self.get_values()
        for setting in backends.list_required_settings(data["sms_backend"]):
            if not values[f"BOUCLE_{setting}"]:
                self.add_error(setting.lower(), _("This field is required for this provider."))
        if data["sms_backend"] == "brevo" and not BREVO_SENDER.fullmatch(data.get("sms_sender", "")):
            self.add_error("sms_sender", _("Brevo accepts 11 letters or digits at most, without accents or spaces."))
        return data

    def get_values(self) -> dict[str, str]:
        # A URL without a provider would select the generic gateway.
        return super().get_values() | ({} if self.cleaned_data["sms_backend"] else {"BOUCLE_SMS": ""})


class VoiceForm(SettingsForm):
    voice_backend = forms.ChoiceField(
        label=gettext_lazy("Provider of calls"),
        choices=[("", gettext_lazy("no automatic calls")), ("twilio", "Twilio"), ("sip", gettext_lazy("a SIP trunk"))],
        required=False,
    )
    voice_number = _build_line_field(
        gettext_lazy("Number shown"),
        gettext_lazy("With its country code. Ask the operator for one that a machine may show."),
    )
    voice_user = _build_line_field(gettext_lazy("Account SID, or SIP user name"))
    voice_key = SecretField(label=gettext_lazy("Auth token, or SIP password"))
    voice_server = _build_line_field(
        gettext_lazy("SIP server"), gettext_lazy("Such as sip.example.org:5060. Leave it empty for Twilio.")
    )
    voice_countries = _build_line_field(
        gettext_lazy("Other countries to call"),
        gettext_lazy("Such as NL DE, for campers. The commune’s own is always called."),
    )
    voice_lines = forms.IntegerField(
        label=gettext_lazy("Calls at once"),
        help_text=gettext_lazy("20 by default."),
        min_value=1,
        max_value=100,
        required=False,
    )
    voice_daily_limit = forms.IntegerField(
        label=gettext_lazy("Maximum number of calls a day"),
        help_text=gettext_lazy("5,000 by default. The crisis team is called even above this limit."),
        min_value=1,
        required=False,
    )

    def clean_voice_number(self) -> str:
        typed = self.cleaned_data["voice_number"]
        number = phones.to_e164(typed, get_site_country().code)
        if typed and not number:
            raise forms.ValidationError(_("Enter a phone number, in digits."))
        return number

    def clean_voice_countries(self) -> str:
        codes = self.cleaned_data["voice_countries"].upper().replace(",", " ").split()
        if not phonenumbers.SUPPORTED_REGIONS.issuperset(codes):
            raise forms.ValidationError(_("Write each country as two letters, such as NL DE GB."))
        return " ".join(codes)

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if self.errors or self.fields["voice_backend"].disabled:
            return data
        values = self.get_values()
        for name in VOICE_REQUIRED.get(data["voice_backend"], ()):
            if not values[get_variable_name(name)]:
                self.add_error(name, _("This field is required for this provider."))
        if not self.errors and data["voice_backend"] == "sip":
            self._check_trunk()
        return data

    def _check_trunk(self) -> None:
        if not sip.SERVER.fullmatch(self.cleaned_data["voice_server"]):
            self.add_error("voice_server", _("Write the server’s name, and its port if it is not 5060."))
        for name in ("voice_user", "voice_key"):
            if not sip.CREDENTIAL.fullmatch(self.cleaned_data[name]):
                self.add_error(name, _("baresip accepts no space, semicolon, quotation mark, < or > here."))

    def get_values(self) -> dict[str, str]:
        """Twilio reads the server as the URL of its API, and must not be sent to a former trunk."""
        values = super().get_values()
        is_trunk_left = self.cleaned_data["voice_backend"] != "sip" and "://" not in values["BOUCLE_VOICE_SERVER"]
        return values | ({"BOUCLE_VOICE_SERVER": ""} if is_trunk_left else {})


class EcowattForm(SettingsForm):
    ecowatt_client_id = _build_line_field(
        gettext_lazy("Client ID"), gettext_lazy("Of an application subscribed to Ecowatt at data.rte-france.com.")
    )
    ecowatt_client_secret = SecretField(label=gettext_lazy("Client secret"))


class PhotosForm(SettingsForm):
    photos = forms.ChoiceField(
        label=gettext_lazy("Provider of aerial photos"),
        help_text=gettext_lazy(
            "When staff switch a map to the photos, this third party sees their IP address and the area that they look "
            "at. Public pages never call it."
        ),
        choices=[
            ("", gettext_lazy("No aerial photos")),
            *((key, f"{each.credit.removeprefix('© ')} ({each.host})") for key, each in PROVIDERS.items()),
        ],
        widget=forms.RadioSelect,
        required=False,
    )
