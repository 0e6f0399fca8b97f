"""Helpers that `test_village.py` shares with other tests."""

import io
from typing import Any

import pypdf

from boucle.before.plans.models import Plan
from tests.factories import plan_pages


def get(plan: Plan, path: str = "") -> Any:
    return plan_pages.client_for(plan.created_by).get(f"/plans/{plan.slug}/{path}")


def read_pdf(response: Any) -> list[str]:
    return [" ".join(page.extract_text().split()) for page in pypdf.PdfReader(io.BytesIO(response.content)).pages]
