"""Import the questions of a survey's grid."""

from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.commons.imports.columns import Column
from boucle.commons.imports.importer import Importer
from boucle.commons.imports.report import Display, Row
from boucle.foundation.accounts.models import User
from boucle.foundation.core import text
from boucle.foundation.core.errors import NotAllowedError
from boucle.together.consultations.models import Survey, SurveyQuestion
from boucle.together.consultations.surveys import actions

# XLSForm calls the wording of a question its "label".
HEADERS = "question|questions|question principale|libelle de la question|intitule|libelle|label|texte|text"


@dataclass
class GridImporter(Importer[SurveyQuestion]):
    survey: Survey
    user: User
    columns = (Column("text", gettext_lazy("Question"), HEADERS, required=True),)

    def parse(self, row: Row[SurveyQuestion]) -> SurveyQuestion:
        if not any(map(str.isalpha, row["text"])):
            raise NotAllowedError(_("This row has no question."))
        return SurveyQuestion(survey=self.survey, text=text.clean_line(row["text"]))

    def describe(self, record: SurveyQuestion) -> Display:
        return Display(record.text)

    def get_key(self, record: SurveyQuestion) -> str:
        return "".join(text.fold(record.text).split())

    def find_known(self, keys: list[Any]) -> dict[str, SurveyQuestion]:
        return {self.get_key(each): each for each in self.survey.questions.all()}

    def save(self, rows: list[Row[SurveyQuestion]]) -> list[int]:
        return actions.add_questions(survey=self.survey, user=self.user, texts=[row.record.text for row in rows])

    def undo(self, ids: list[int]) -> None:
        actions.delete_questions(survey=self.survey, user=self.user, ids=ids)
