"""Private content is absent from public documents and present in staff documents."""

import orjson
import pytest
from django.test import Client

from boucle.before.plans.models import Plan
from boucle.before.plans.printing import content, documents, packs
from boucle.before.plans.printing.content import PlanContent
from boucle.foundation.documents import pdf as documents_pdf
from boucle.foundation.documents.blocks import Document
from boucle.foundation.territories import actions as territories_actions
from tests import scenes
from tests.before.plans.entries_leaks_helpers import SECRET, SHOWN, create_marked_sections
from tests.factories import accounts, contributions, plans

pytestmark = pytest.mark.django_db
PHONE = "06 99 99 99 99"


@scenes.scene
def plan() -> Plan:
    made = plans.plan(territories_actions.open_territory(territory=contributions.commune("Bron")))
    create_marked_sections(made)
    return made


def list_documents(whole: PlanContent) -> list[Document]:
    """List every document this reader can request, including the packs of private roles."""
    made = [packs.build_pack(whole, role) for role in [*whole.roles, "d1", "d2", "d3", "d4", "d5", "command"]]
    sheets = [documents.build_section_document(whole, placed) for placed in whole.sections]
    cards = [
        documents.build_card_document(whole, placed, card)
        for placed in whole.sections
        for card in whole.cards
        if card.section_id == placed.section.pk
    ]
    return [
        documents.build_plan_document(whole),
        documents.build_directory_document(whole),
        *(documents.build_pack_document(whole, pack) for pack in made if pack),
        *sheets,
        *cards,
    ]


def serialize_typst_input(document: Document) -> str:
    return orjson.dumps(documents_pdf.build_typst_data(document)).decode()


def test_no_public_document_contains_private_text(plan: Plan) -> None:
    found = [
        serialize_typst_input(document) for document in list_documents(content.load_plan_content(plan, is_staff=False))
    ]
    assert [text for text in found if SECRET in text or PHONE in text] == []
    assert SHOWN in found[0]
    assert len(found) > len(plan.sections.all())


def test_staff_documents_contain_the_private_text(plan: Plan) -> None:
    found = serialize_typst_input(documents.build_plan_document(content.load_plan_content(plan, is_staff=True)))
    assert SECRET in found and PHONE in found and "du personnel" in found and "Brouillon" in found


def test_a_copy_without_people_has_the_private_entries_but_no_contacts(plan: Plan) -> None:
    left = serialize_typst_input(
        documents.build_plan_document(content.strip_personal_data(content.load_plan_content(plan, is_staff=True)))
    )
    assert PHONE not in left and "exemple.fr" not in left
    assert SECRET in left


def test_the_documents_pages_reveal_nothing_private(client: Client, plan: Plan) -> None:
    for user in (None, accounts.stranger()):
        if user is not None:
            client.force_login(user)
        shown = client.get(f"/plans/{plan.slug}/paper/").content.decode()
        assert SECRET not in shown and "Brouillon" not in shown
        assert SHOWN in shown


def test_a_pack_of_a_role_that_only_the_staff_knows_does_not_show_that_it_exists(client: Client, plan: Plan) -> None:
    roles = set(content.load_plan_content(plan, is_staff=True).roles) - set(
        content.load_plan_content(plan, is_staff=False).roles
    )
    assert len(roles) == 1
    assert client.get(f"/plans/{plan.slug}/role.pdf", {"role": roles.pop()}).status_code == 404
