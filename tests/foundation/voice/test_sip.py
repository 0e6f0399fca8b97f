"""Run `sip_story.py` with Debian's baresip and espeak-ng, in a network namespace that has only the loopback."""

import shutil
import sys
from pathlib import Path

import pytest

from tests.sip_phones import ROOT, run_in_namespace

STORY = Path(__file__).with_name("sip_story.py")


@pytest.mark.slow
def test_a_real_sip_phone_is_called():
    if not (ROOT / "bin" / "baresip").exists() or not shutil.which("unshare"):
        pytest.skip("needs unshare, and the baresip that `make test-slow` unpacks where apt-get exists")
    if run_in_namespace("true").returncode:
        pytest.skip("no network namespace is allowed here, and without one baresip listens on all interfaces")
    result = run_in_namespace(sys.executable, "-m", "pytest", "-q", "-m", "", "--tb=short", str(STORY))
    assert result.returncode == 0 and "2 passed" in result.stdout, result.stdout + result.stderr
