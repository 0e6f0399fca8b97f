"""Install the optional danger detection model. If anything fails, the model's folder is left unchanged."""

import hashlib
import importlib.util
import logging
import os
import shutil
import tempfile
from collections.abc import Callable
from pathlib import Path

from django.utils.translation import gettext as _

from boucle.foundation.danger import detector
from boucle.foundation.danger.engine import semantic

_EXTRA_MODULES = ("huggingface_hub", "safetensors", "tokenizers")


class InstallError(Exception):
    """The installation failed. The message is written for the administrator."""


def install_model(*, source: Path | None, on_file: Callable[[str], None]) -> None:
    """Copy the model from the folder `source`, or download it if none is given. Intact installed files are reused."""
    if not all(map(importlib.util.find_spec, _EXTRA_MODULES)):
        raise InstallError(_("The model needs an extra. Install it first: pip install 'boucle[danger]'"))
    target = detector.get_model_folder()
    target.parent.mkdir(parents=True, exist_ok=True)
    # The temporary folder is next to the target, because a rename is atomic only within one file system.
    with tempfile.TemporaryDirectory(prefix=f".{target.name}-", dir=target.parent) as temporary:
        staged = Path(temporary) / "new"
        staged.mkdir()
        for name in semantic.CHECKSUMS:
            on_file(name)
            _stage_file(name, target if _is_intact(target / name) else source, staged)
        try:
            semantic.score_texts(["test"], staged)
        except semantic.ModelError as error:
            raise InstallError(_("The model does not run on this machine: %(error)s") % {"error": error}) from error
        if target.exists():
            target.rename(Path(temporary) / "old")
        staged.rename(target)


def _stage_file(name: str, source: Path | None, staged: Path) -> None:
    if source is None:
        _download_file(name, staged)
    elif (source / name).is_file():
        shutil.copyfile(source / name, staged / name)
    else:
        raise InstallError(_("The folder %(folder)s has no file %(name)s.") % {"folder": source, "name": name})
    if not _is_intact(staged / name):
        raise InstallError(
            _("%(name)s has the wrong checksum: it is damaged, or is not from %(model)s at revision %(revision)s.")
            % {"name": name, "model": semantic.REPOSITORY, "revision": semantic.REVISION}
        )


def _download_file(name: str, staged: Path) -> None:
    os.environ.setdefault("HF_HUB_DISABLE_TELEMETRY", "1")  # read when the client is imported
    import huggingface_hub

    # The HTTP library logs each request, which would break the progress bar.
    logging.getLogger("httpx2").setLevel(logging.WARNING)

    downloads = staged.parent / "downloads"  # a separate folder, because the client leaves its own files there
    try:
        path = huggingface_hub.hf_hub_download(
            semantic.REPOSITORY, name, revision=semantic.REVISION, local_dir=downloads, token=False
        )
    except Exception as error:  # the HTTP library's errors share no base class, and change with its version
        raise InstallError(
            _("%(name)s could not be downloaded (%(error)s). Try again, or use --from FOLDER.")
            % {"name": name, "error": str(error).strip().partition("\n")[0]}
        ) from error
    Path(path).rename(staged / name)


def _is_intact(path: Path) -> bool:
    if not path.is_file():
        return False
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest() == semantic.CHECKSUMS[path.name]
