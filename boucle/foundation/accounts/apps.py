from django.apps import AppConfig


class AccountsConfig(AppConfig):
    name = "boucle.foundation.accounts"
    label = "accounts"

    def ready(self) -> None:
        from django.contrib.auth.signals import user_logged_in, user_logged_out
        from django.db.models.signals import pre_delete

        from boucle.foundation.accounts.actions import record_removed_credential, record_sign_out
        from boucle.foundation.accounts.views.current_user import record_sign_in

        user_logged_in.connect(record_sign_in)
        user_logged_out.connect(record_sign_out)
        for credential in ("mfa.Authenticator", "socialaccount.SocialAccount"):
            pre_delete.connect(record_removed_credential, sender=credential)
