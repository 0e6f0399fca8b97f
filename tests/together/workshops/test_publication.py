"""What people say in a workshop is published only by choice, after a preview."""

from django.test import Client

from boucle.together.workshops.people import actions as people_actions
from tests.factories import accounts, workshops

CARD = "Je dors mal depuis la crue"


def test_the_report_is_private_until_it_is_published(db: None, client: Client) -> None:
    workshop, user = workshops.workshop("debrief")
    author, _secret = people_actions.join_workshop(workshop=workshop, nickname="Héron", email="heron@example.org")
    workshops.written(workshops.step_under_way(workshop, user, 1), CARD, author=author)
    url, stranger = f"/workshops/{workshop.contribution.reference}/", Client()
    stranger.force_login(accounts.stranger())

    def count_public_pages() -> int:
        pages = (url, f"{url}cards.csv", f"{url}cards.json", f"/w/{workshop.code}/screen/")
        return sum(CARD in stranger.get(page).text for page in pages)

    client.force_login(user)
    client.post(f"{url}lead/end/")
    assert stranger.post(f"{url}lead/report/", {"publish": "on"}).status_code == 403
    assert (count_public_pages(), stranger.get(f"{url}report.pdf").status_code) == (0, 403)
    assert CARD in client.get(f"{url}lead/report/").text
    dashboard = client.post(f"{url}lead/report/", {"publish": "on"}, follow=True)
    assert (count_public_pages(), dashboard.context["unsent_emails"][0][0]) == (4, author)
    client.post(f"{url}lead/report/")
    assert count_public_pages() == 0
    client.post(f"{url}lead/report/", {"publish": "on"})
    client.post(f"{url}lead/end/")  # reopened
    client.post(f"{url}lead/end/")
    assert count_public_pages() == 0
