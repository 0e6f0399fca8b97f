from django.apps import AppConfig


class AccountsConfig(AppConfig):
    name = "boucle.foundation.accounts"
    label = "accounts"

    def ready(self) -> None:
        from django.contrib.auth.signals import user_logged_in

        from boucle.foundation.accounts.views.current_user import record_sign_in

        user_logged_in.connect(record_sign_in)
