from django.apps import AppConfig


class SituationsConfig(AppConfig):
    name = "boucle.foundation.situations"
    label = "situations"

    def ready(self) -> None:
        from boucle.foundation.core import stock_phrases
        from boucle.foundation.situations import model_phrases
        from boucle.foundation.situations.enums import Hazard

        stock_phrases.register([*model_phrases.THEMES, *model_phrases.NAMES, *model_phrases.RISKS, *Hazard.labels])
        stock_phrases.register([*model_phrases.BANNERS, *model_phrases.INSTRUCTIONS])
