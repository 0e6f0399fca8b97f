"""A participatory budget, from residents' ideas to completed projects."""

from datetime import timedelta

import pytest
from django.urls import reverse

from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.rules import NotAllowedError, Principal
from boucle.foundation.messages.models import OutgoingEmail
from boucle.together.consultations.ideas import actions, queries
from boucle.together.consultations.models import Consultation, Idea
from boucle.together.consultations.rounds import actions as rounds_actions
from tests import scenes
from tests.factories import accounts, consultations, mutual_aid
from tests.html_forms import submit
from tests.together.visits import deliver, read, signed_in


@scenes.scene
def budget():
    place = mutual_aid.place()
    fields = {
        "title": "Budget 1",
        "text": "Équipements",
        "budget": "100 000 €",
        "ideas_until": clock.today() + timedelta(days=1),
    }
    submit(
        signed_in(accounts.coordinator(place)),
        reverse("consultations:budget_new", args=[place.slug]),
        **fields,
        access="public",
    )
    return Consultation.objects.get()


def url(name, row, *more):
    return reverse(f"consultations:{name}", args=[row.contribution.reference, *more])


def publish(budget, title="Fontaines", cost=None, email="ana@example.org"):
    result = actions.submit_idea(consultation=budget, title=title, text="Pour boire.", email=email)
    lifecycle_actions.publish(contribution=result.contribution, by=Principal(user=budget.facilitator))
    idea = Idea.objects.get(pk=result.contribution.pk)
    if cost:
        actions.assess_idea(idea=idea, user=budget.facilitator, is_feasible=True, cost=cost, assessment="Oui.")
    return idea, reverse("consultations:follow", args=[result.secret])


def test_an_idea_is_private_until_moderated_and_its_author_can_correct_it(budget, client):
    assert url("ideas", budget) in read(reverse("consultations:list", args=[budget.contribution.territory.slug]))
    path = submit(client, url("idea_new", budget), title="Fontaine", text="Pour boire.", consent="on").context["path"]
    submit(client, f"{path}revise/", title="Fontaines")
    assert "Fontaines" in read(path) and "Fontaine" not in read(url("ideas", budget))
    assert client.get(url("idea", Idea.objects.get())).status_code == 404
    assert "Fontaines" in signed_in(budget.facilitator).get(url("assessments", budget)).text


def test_an_idea_is_costed_voted_and_followed_until_it_is_built(budget):
    staff, (idea, _path) = signed_in(budget.facilitator), publish(budget)
    submit(staff, url("assess", budget, idea.pk), is_feasible="yes", cost="36 000", assessment="Le réseau est là.")
    vote = consultations.open_round(budget, list(budget.items.all()))
    for _ in range(5):
        consultations.answered(vote, 1)
    consultations.close(budget)
    results = read(url("results", budget))
    assert "1 projet retenu sur 1" in results and "36 000 € attribués sur 100 000 €" in results
    assert staff.get(url("progress", budget, 1)).status_code == 404
    assert submit(staff, url("decision", budget), text="Nous suivons le vote.").status_code == 302
    for _ in range(2):
        submit(staff, url("progress", budget, 1), stage="built", text="Elles coulent.", spent="34800")
    assert "34 800 €" in read(url("idea", idea)) and "Elles coulent." in read(url("winner", budget, 1))
    assert "Projet réalisé" in read(url("ideas", budget))
    statuses = [each.context["status"] for each in OutgoingEmail.objects.filter(template="idea_news").order_by("pk")]
    assert statuses == ["Réalisable", "Soumise au vote", "Projet lauréat", "Projet réalisé"]
    assert "Elles coulent." in deliver(OutgoingEmail.objects.filter(template="idea_news").latest("pk"))


def test_a_missing_ambiguous_or_excessive_cost_is_refused(budget):
    staff, page = signed_in(budget.facilitator), url("assess", budget, publish(budget)[0].pk)
    for cost in ("", "12.000", "-5", "100001"):
        assert "Mon avis" in staff.post(page, {"is_feasible": "yes", "cost": cost, "assessment": "Mon avis"}).text
    assert not budget.items.exists()


def test_the_vote_waits_for_every_idea_and_then_freezes_them(budget):
    user = budget.facilitator
    publish(budget, cost=10)
    vote = rounds_actions.plan_round(consultation=budget, user=user, items=budget.items.all())
    publish(budget, "Bancs", cost=20)
    station, _path = publish(budget, "Gare")
    with pytest.raises(NotAllowedError, match="à étudier"):
        rounds_actions.open_round(round=vote, by=Principal(user=user))
    actions.assess_idea(idea=station, user=user, is_feasible=False, assessment="Hors compétence.")
    rounds_actions.open_round(round=vote, by=Principal(user=user))
    assert [each.item.text for each in vote.asked.all()] == ["Fontaines", "Bancs"]
    assert "Hors compétence." in read(url("idea", station))
    with pytest.raises(NotAllowedError, match="ne peuvent plus"):
        actions.assess_idea(idea=station, user=user, is_feasible=True, cost=5, assessment="Si.")


def test_a_late_idea_is_refused(budget):
    submit(signed_in(budget.facilitator), url("ideas_deadline", budget), ideas_until=clock.today() - timedelta(days=1))
    with pytest.raises(NotAllowedError, match="clos"):
        publish(budget)


@pytest.mark.parametrize("verb", ["withdraw", "erase"])
@pytest.mark.parametrize("is_open", [False, True])
def test_an_author_takes_a_project_off_the_ballot_only_before_the_vote(budget, client, verb, is_open):
    idea, path = publish(budget, cost=10)
    if is_open:
        consultations.open_round(budget, list(budget.items.all()))
    client.post(f"{path}{verb}/")
    actions.drop_project_if_unpublished(idea.contribution.transitions.latest("pk").pk)
    assert budget.items.exists() == is_open


def test_a_decision_against_the_vote_needs_its_own_reason_and_a_confirmed_total(budget):
    staff, page = signed_in(budget.facilitator), url("decision", budget)
    for title in ("Bancs", "Verger"):
        publish(budget, title, cost=60_000)
    consultations.open_round(budget, list(budget.items.all()))
    for _ in range(5):
        voter, code = consultations.participant(budget)
        consultations.answers.save_answer(participant=voter, item=budget.items.get(number=1), value=1)
        consultations.answers.submit_ballot(participant=voter, code=code)
    consultations.close(budget)
    refused = submit(staff, page, text="Les deux.", kept_2="yes")
    assert set(refused.context["form"].errors) == {"reason_2", "overspends"} and "Je confirme 120" in refused.text
    assert submit(staff, refused, reason_2="Une subvention.", overspends="on").status_code == 302
    assert "s’écarte de ce décompte" in read(url("results", budget))


def collect_news():
    emails = OutgoingEmail.objects.filter(template="idea_news", sent_at=None)
    return sorted((each.contact.email, deliver(each)) for each in emails)


def test_a_duplicate_leaves_the_ballot_and_each_author_follows_the_kept_idea_in_one_email(budget):
    kept, _path = publish(budget, cost=10)
    publish(budget, "Bancs", cost=10)
    duplicate, path = publish(budget, "Eau potable", cost=20, email="bob@example.org")
    collect_news()
    for _ in range(2):
        submit(signed_in(budget.facilitator), url("idea_merge", budget, duplicate.pk), into=kept.pk)
    assert [to for to, body in collect_news() if "rejoint" in body] == ["ana@example.org", "bob@example.org"]
    assert url("idea", kept) in read(path) and "Eau potable" in read(url("idea", kept))
    assert [each.text for each in budget.items.all()] == ["Fontaines", "Bancs"]
    consultations.open_round(budget, list(budget.items.all()))
    (_ana, to_ana), (_bob, to_bob) = collect_news()
    assert to_ana.count("Soumise au vote") == 2 and "Soumise au vote" in to_bob
    with pytest.raises(NotAllowedError, match="ne peuvent plus"):
        actions.merge_idea(idea=kept, into=duplicate, user=budget.facilitator)


def test_merges_form_no_chain_and_end_with_an_assessment_or_a_withdrawal(budget, client):
    user = budget.facilitator
    (first, _), (second, _), (third, path) = (publish(budget, title) for title in ("Eau", "Puits", "Source"))
    actions.merge_idea(idea=first, into=second, user=user)
    for target in (first, second):
        with pytest.raises(NotAllowedError, match="une autre idée"):
            actions.merge_idea(idea=second, into=target, user=user)
    actions.merge_idea(idea=second, into=third, user=user)
    actions.assess_idea(idea=second, user=user, is_feasible=False, assessment="Non.")
    assert list(third.duplicates.all()) == [first] and list(queries.select_waiting(budget)) == [third]
    client.post(f"{path}withdraw/")
    assert list(queries.select_waiting(budget)) == [first] and url("idea", third) not in read(url("idea", first))
