"""Turn a text into telephone audio, with Piper if a voice is installed for its language, or else with espeak-ng."""

import hashlib
import math
import re
import shutil
import subprocess
import tempfile
import time
import wave
from datetime import timedelta
from pathlib import Path

import numpy as np
from django.conf import settings

from boucle.foundation.sms import links

RATE = 8000  # samples a second, as G.711 has
WORDS_A_MINUTE = 140
SYNTHESIS_TIMEOUT_SECONDS = 60
# Silences: while the phone goes to the ear, between the two readings, and to press a key.
LEAD_SECONDS, GAP_SECONDS, KEY_SECONDS = 1, 3, 8
CACHE_LIFETIME = timedelta(days=1)
FRENCH_TIME = re.compile(r"\b(\d{1,2})\s?h\s?(\d\d)\b")
FRENCH_HOUR = re.compile(r"\b(\d{1,2})\s?h\b")


class SpeechError(Exception):
    pass


def prepare(text: str) -> str:
    """Drop links, and write times as speech engines read them: they spell the h of "18 h 30"."""
    timed = FRENCH_HOUR.sub(r"\1:00", FRENCH_TIME.sub(r"\1:\2", text))
    return " ".join(links.remove_links(timed).split())


def estimate_seconds(text: str) -> int:
    """Return how long a call lasts once it is picked up, if nobody presses a key."""
    return math.ceil(2 * len(text.split()) * 60 / WORDS_A_MINUTE) + LEAD_SECONDS + GAP_SECONDS + KEY_SECONDS


def can_speak(language: str) -> bool:
    return bool(_find_piper_voice(language) or shutil.which("espeak-ng"))


def get_folder() -> Path:
    return Path(settings.DATA) / "voice"


def render(text: str, language: str) -> Path:
    """Return a cached WAV file that says the text twice. Raise SpeechError if no engine can."""
    voice = _find_piper_voice(language)
    name = hashlib.sha256(f"{voice}\n{language}\n{text}".encode()).hexdigest()
    path = get_folder() / "speech" / f"{name}.wav"
    if not path.exists():
        path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        with tempfile.TemporaryDirectory(dir=path.parent) as folder:
            spoken, whole = Path(folder, "spoken.wav"), Path(folder, "whole.wav")
            _synthesize(text, language, voice, spoken)
            _write_twice(_read_resampled(spoken), whole)
            whole.replace(path)
    return path


def purge_cache() -> int:
    """The files say streets and sign-up codes."""
    oldest = time.time() - CACHE_LIFETIME.total_seconds()
    old = [each for each in get_folder().glob("speech/*.wav") if each.stat().st_mtime < oldest]
    for path in old:
        path.unlink(missing_ok=True)
    return len(old)


def _find_piper_voice(language: str) -> Path | None:
    voices = sorted(get_folder().glob(f"piper/{language}_*.onnx"))
    return voices[0] if voices and shutil.which("piper") else None


def _synthesize(text: str, language: str, voice: Path | None, output: Path) -> None:
    """The text goes through standard input, so that it is never taken for an option."""
    command = ["espeak-ng", "-v", language, "-s", str(WORDS_A_MINUTE), "-b", "1", "--stdin", "-w", str(output)]
    if voice:
        command = ["piper", "--model", str(voice), "--output_file", str(output)]
    words = text.replace("[", " ").replace("]", " ")  # both engines read [[…]] as phonemes
    try:
        subprocess.run(  # the arguments are ours
            command, input=words.encode(), capture_output=True, check=True, timeout=SYNTHESIS_TIMEOUT_SECONDS
        )
    except (OSError, subprocess.SubprocessError) as error:
        raise SpeechError(command[0]) from error


def _read_resampled(path: Path) -> bytes:
    """Cutting the spectrum resamples without the aliasing that would make consonants hiss."""
    try:
        with wave.open(str(path)) as source:
            samples = np.frombuffer(source.readframes(source.getnframes()), dtype="<i2")
            rate = source.getframerate()
    except (OSError, EOFError, wave.Error) as error:
        raise SpeechError("WAV") from error
    seconds = math.ceil(len(samples) / rate) or 1  # a whole number keeps the transforms quick
    resampled = np.fft.irfft(np.fft.rfft(samples, seconds * rate), seconds * RATE) * RATE / rate
    return bytes(np.clip(resampled, -32768, 32767).astype("<i2").tobytes())


def _write_twice(frames: bytes, path: Path) -> None:
    lead, gap, end = (bytes(2 * RATE * seconds) for seconds in (LEAD_SECONDS, GAP_SECONDS, KEY_SECONDS))
    with wave.open(str(path), "wb") as target:
        target.setparams((1, 2, RATE, 0, "NONE", ""))
        target.writeframes(lead + frames + gap + frames + end)
