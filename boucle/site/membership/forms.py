"""The forms with which a commune is invited, presents itself and leaves."""

from typing import Any

from django import forms
from django.core.validators import RegexValidator
from django.utils.translation import gettext_lazy as _

from boucle.foundation.core import languages, phones, text
from boucle.foundation.core.fields import LineField
from boucle.foundation.sms import backends
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries.profiles import LEGAL_FIELDS
from boucle.site.setup.forms import LogoForm

# What every gateway takes. It needs a letter, or it would be sent as a phone number.
SMS_SENDER = r"^(?=.*[A-Za-z])[A-Za-z0-9]{3,11}\Z"


class InviteCommuneForm(forms.Form):
    email = forms.EmailField(
        label=_("Email address of the town hall"),
        help_text=_("Whoever accepts becomes the commune's coordinator."),
        max_length=254,
        widget=forms.EmailInput(attrs={"autocomplete": "off"}),
    )


class ProfileForm(LogoForm):
    name = LineField(
        label=_("Displayed name"), help_text=_("Empty: the official name."), max_length=120, required=False
    )
    language = forms.ChoiceField(
        label=_("Language of residents"),
        help_text=_("It comes first on public pages, in alerts and in automatic replies."),
        choices=languages.NAMES,
        required=False,
    )
    publisher = LineField(
        label=_("Publisher"), help_text=_("Name and postal address of the town hall."), max_length=300, required=False
    )
    contact = forms.EmailField(label=_("Contact email"), max_length=254, required=False)
    officer = LineField(label=_("Data protection officer"), max_length=200, required=False)
    sms_sender = LineField(
        label=_("Sender of SMS"),
        help_text=_("3 to 11 letters or digits. If the provider refuses it, the site's sender is used."),
        validators=[RegexValidator(SMS_SENDER, _("Use 3 to 11 letters or digits, without accents or spaces."))],
        required=False,
    )
    email_name = LineField(
        label=_("Sender of emails"), help_text=_("A name, not an address."), max_length=60, required=False
    )
    reply_to = forms.EmailField(label=_("Address for replies"), max_length=254, required=False)

    def __init__(self, *args: Any, territory: Territory, **options: Any) -> None:
        super().__init__(*args, has_logo=bool(territory.logo), **options)
        self.territory = territory
        for name in LEGAL_FIELDS if territory.is_open else ():  # its legal notice is the site's
            del self.fields[name]
        if not backends.allows_own_senders():
            self.fields["sms_sender"].help_text = _(
                "Not used with this site's SMS service. Each SMS begins with your name."
            )

    def clean_name(self) -> str:
        name = str(self.cleaned_data["name"])
        group = territories_queries.find_group(self.territory)
        others = Territory.objects.filter(outward__outside=group).exclude(pk=self.territory.pk)
        taken = {text.fold(each) for each in others.values_list("name", flat=True)}
        if name != self.territory.name and text.fold(name) in taken:
            raise forms.ValidationError(_("Another territory of this site has this name."))
        return name

    def clean_email_name(self) -> str:
        if "@" in (name := str(self.cleaned_data["email_name"])):
            raise forms.ValidationError(_("A name, not an address."))
        return name


class LeaveForm(forms.Form):
    address = LineField(label=_("Address of the town hall"), max_length=200)
    phone = LineField(label=_("Phone number for residents"), max_length=30, widget=forms.TelInput)
    website = forms.URLField(label=_("Website"), max_length=200, required=False, assume_scheme="https")
    is_confirmed = forms.BooleanField(label=_("I understand that residents will no longer get alerts from this site"))

    def __init__(self, *args: Any, country: str, **options: Any) -> None:
        super().__init__(*args, **options)
        self.country = country

    def clean_phone(self) -> str:
        if not phones.to_e164(phone := str(self.cleaned_data["phone"]), self.country):
            raise forms.ValidationError(_("Enter one whole phone number."))
        return phone
