"""Adds the compiled translations and `deploy/` to what is built; everything else stands in pyproject.toml."""

import shutil
import sys
from pathlib import Path

from setuptools import setup
from setuptools.command.build_py import build_py

sys.path.insert(0, str(Path(__file__).resolve().parent))

from config import translations  # a build does not look for modules beside this file


class BuildWithTranslations(build_py):
    """Catalogues are compiled before the files of each package are listed: the compiled ones are not in the sources.

    What an earlier build left beside the sources goes: a migration that has another name would be installed twice."""

    def run(self) -> None:
        shutil.rmtree(self.build_lib, ignore_errors=True)
        translations.compile_all()
        super().run()
        shutil.copytree("deploy", Path(self.build_lib, "boucle/foundation/server/data/deploy"))  # for `boucle deploy`


setup(cmdclass={"build_py": BuildWithTranslations})
