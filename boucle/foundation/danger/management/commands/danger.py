"""`boucle danger`: installs the optional model, and measures the detector on labelled messages."""

from argparse import ArgumentParser
from pathlib import Path
from typing import Any

import numpy as np
from django.core.management.base import BaseCommand, CommandError
from django.utils.translation import gettext as _

from boucle.foundation.danger import actions, detector
from boucle.foundation.danger.engine import builtin, evaluation, semantic


class Command(BaseCommand):
    help = "Install the danger detector's optional model, or evaluate the detector."

    def add_arguments(self, parser: ArgumentParser) -> None:
        verbs = parser.add_subparsers(dest="verb", required=True, metavar="VERB")
        fetch = verbs.add_parser("fetch", help="download and install the multilingual model (480 MB)")
        fetch.add_argument("--from", dest="source", type=Path, metavar="FOLDER", help="copy it from a folder instead")
        evaluate = verbs.add_parser("evaluate", help="print recall, false-alarm rate and AUC on labelled messages")
        evaluate.add_argument("file", type=Path, metavar="FILE", help="CSV with columns message and label (1 or 0)")

    def handle(self, *args: Any, **options: Any) -> None:
        if options["verb"] == "fetch":
            self._fetch(options["source"])
        else:
            self._evaluate(_load_samples(options["file"]))

    def _fetch(self, source: Path | None) -> None:
        try:
            actions.install_model(source=source, on_file=self._print_progress)
        except (actions.InstallError, OSError) as error:
            raise CommandError(_("Nothing was installed. %(error)s") % {"error": error}) from error
        self.stdout.write(
            _("The model is installed in %(folder)s. No restart is needed.") % {"folder": detector.get_model_folder()}
        )

    def _print_progress(self, name: str) -> None:
        self.stdout.write(_("Fetching and verifying %(name)s…") % {"name": name})
        self.stdout.flush()

    def _evaluate(self, samples: list[evaluation.Sample]) -> None:
        texts = [sample.message for sample in samples]
        is_grave = np.array([sample.is_grave for sample in samples])
        counts = {"grave": is_grave.sum(), "calm": (~is_grave).sum()}
        self.stdout.write(_("Serious messages: %(grave)d. Non-serious messages: %(calm)d.") % counts)
        self._print_row("", _("recall"), _("false alarms"), "AUC")
        builtin_scores = np.array([builtin.score_text(text) for text in texts])
        self._print_quality(_("built-in"), builtin_scores, is_grave)
        if not detector.has_model():
            self.stdout.write(_("The optional model is not installed. To install it: boucle danger fetch"))
            return
        try:
            model_scores = np.array(semantic.score_texts(texts, detector.get_model_folder()))
        except semantic.ModelError as error:
            raise CommandError(
                _("The model failed (%(error)s). To repair it: boucle danger fetch") % {"error": error}
            ) from error
        self._print_quality(_("model"), model_scores, is_grave)
        self._print_quality(_("union"), np.maximum(builtin_scores, model_scores), is_grave)

    def _print_quality(self, name: str, scores: np.ndarray, is_grave: np.ndarray) -> None:
        quality = evaluation.measure_quality(scores, is_grave)
        figures = (quality.recall, ".1%"), (quality.false_alarm_rate, ".1%"), (quality.auc, ".3f")
        self._print_row(name, *("-" if figure is None else format(figure, spec) for figure, spec in figures))

    def _print_row(self, name: str, *cells: str) -> None:
        self.stdout.write(f"{name:<10}" + "".join(f"{cell:>17}" for cell in cells))


def _load_samples(path: Path) -> list[evaluation.Sample]:
    try:
        samples = evaluation.load_samples(path)
    except OSError as error:
        raise CommandError(_("Cannot read %(path)s: %(error)s.") % {"path": path, "error": error.strerror}) from error
    except UnicodeDecodeError as error:
        raise CommandError(_("%(path)s must be a CSV file in UTF-8.") % {"path": path}) from error
    except evaluation.ColumnsError as error:
        raise CommandError(_("The first line must name the columns: message,label")) from error
    except evaluation.RowError as error:
        raise CommandError(
            _("Line %(line)d needs a message and a label, 1 or 0. Put a message with commas between double quotes.")
            % {"line": error.line}
        ) from error
    if not samples:
        raise CommandError(_("%(path)s contains no messages.") % {"path": path})
    return samples
