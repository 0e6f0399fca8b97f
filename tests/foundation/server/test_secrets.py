"""Secrets typed in the browser are stored encrypted."""

from boucle.during.crisis.models import Source
from boucle.foundation.core import clock, encryption
from boucle.foundation.server.actions.settings import encrypt_former_secrets, save_settings
from boucle.foundation.server.models import StoredSetting
from boucle.foundation.server.queries import diagnostics, stored_settings
from boucle.site.setup import forms
from boucle.site.setup.views import PAGES
from tests.factories import contributions


def test_every_secret_field_is_encrypted():
    fields = {name: field for page in PAGES.values() for name, field in page.form_class.base_fields.items()}
    names = {forms.get_variable_name(name) for name, field in fields.items() if isinstance(field, forms.SecretField)}
    assert names == set(stored_settings.SECRETS)


def test_new_and_former_secrets_are_unreadable_without_the_key(db, settings):
    save_settings(values={"BOUCLE_SMTP_PASSWORD": "mot de passe"})
    assert "mot de passe" not in StoredSetting.objects.get().value
    StoredSetting.objects.create(name="BOUCLE_SMS_KEY", value="ancienne clé")
    Source.objects.create(territory=contributions.commune(), type="weather", api_key="météo", next_at=clock.now())
    encrypt_former_secrets()
    assert stored_settings.load() == {"BOUCLE_SMTP_PASSWORD": "mot de passe", "BOUCLE_SMS_KEY": "ancienne clé"}
    assert encryption.decrypt(Source.objects.get().api_key) == "météo"
    settings.OWN_SECRET_KEY = settings.SECRET_KEY = "another key"
    assert encryption.decrypt(Source.objects.get().api_key) == ""
    assert "BOUCLE_SMTP_PASSWORD, BOUCLE_SMS_KEY" in diagnostics.diagnose_secrets().remedy
