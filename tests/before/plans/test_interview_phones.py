"""The questionnaire accepts whatever the town's directory holds."""

from boucle.before.plans.interview import model_text
from boucle.before.town.models import Role
from tests.before.plans.interview_helpers import answer, open_town
from tests.factories import plan_pages

NUMBERS = "06 39 98 00 01, 04 65 71 00 01, 04 65 71 00 02"


def test_a_member_of_the_team_keeps_three_numbers(db):
    place, user = open_town("FR")
    client = plan_pages.client_for(user)
    member = f"member{user.pk}"
    answer(client, place, "risks", hazards=model_text.list_hazard_codes()[:1])
    assert (
        answer(client, place, "team", **{f"{member}_name": "Anne Roy", f"{member}_phone": NUMBERS}).status_code == 302
    )
    answer(client, place, "roles", director=member, coordinator=member)
    answer(client, place, "places", meeting="Salle du conseil", shelter1_name="Gymnase")
    answer(client, place, "equipment", channels=["door"])
    answer(client, place, "contacts")
    assert Role.objects.filter(contact__phone=NUMBERS).exists()
    user.refresh_from_db()
    assert len(user.phone) <= user._meta.get_field("phone").max_length
