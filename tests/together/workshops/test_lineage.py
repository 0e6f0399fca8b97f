"""A Delphi theme becomes a card, then a plan change, and the participants hear the decision."""

from django.core import mail
from django.test import Client
from django.urls import reverse

from boucle.before.plans.models import Note
from boucle.before.plans.notes import actions as notes_actions
from boucle.foundation.core import clock
from boucle.foundation.messages import jobs
from boucle.together.consultations.coding.actions import synthesis
from boucle.together.consultations.enums import ItemType
from boucle.together.consultations.models import Answer, Code, Coding
from boucle.together.workshops.cards.actions import sheets
from boucle.together.workshops.models import Card
from tests.factories import consultations, plans, workshops
from tests.together.workshops.clients import join, press, read, send


def test_a_plan_section_shows_the_consultation_and_the_workshop_behind_a_change(db: None, client: Client) -> None:
    delphi = consultations.consultation(minimum_cell=3)
    question = consultations.item(delphi, ItemType.OPEN)
    round_ = consultations.open_round(delphi, [question])
    for _ in range(3):
        consultations.answered(round_, "Dites-le à Mme Dupont.")
    consultations.close_round(round_)
    made, user = workshops.workshop("free", place=delphi.contribution.territory)
    Answer.objects.update(may_quote=True)
    code = Code.objects.create(consultation=delphi, label="Être prévenu", created_at=clock.now())
    coding = Coding.objects.create(code=code, answer=Answer.objects.first(), coder=user)

    def publish(quote: str) -> None:
        synthesis.save_synthesis(consultation=delphi, user=user, text="", quotes={coding.pk: quote})

    publish("Prévenez-nous.")
    section = plans.section(plans.plan(made.contribution.territory, user=user))
    client.force_login(user)
    for _ in range(2):
        press(client, made, "steps/1/themes", themes=[f"code-{code.pk}"])
    theme = Card.objects.get()
    press(client, made, "steps", kind="powerful")
    press(client, made, "go", step=1)
    heron = join(made, "Héron", email="heron@exemple.be")
    publish("Prévenez-nous la veille.")
    assert "Prévenez-nous la veille." in read(heron, f"/w/{made.code}/")
    Answer.objects.update(may_quote=False)
    assert "Prévenez-nous la veille." not in read(heron, f"/w/{made.code}/")
    Answer.objects.update(may_quote=True)
    press(client, made, "steps", kind="presentation")
    press(client, made, "steps/3/themes", themes=[f"code-{code.pk}"])
    press(client, made, "go", step=3)
    for address in (f"/w/{made.code}/", reverse("workshops:screen", args=[made.code])):
        talk = read(client if "screen" in address else heron, address)
        assert "Prévenez-nous la veille." in talk and f"/c/{delphi.contribution.reference}/results/" in talk
    press(client, made, "steps", kind="sheets")
    model = Card.objects.create(step=made.steps.get(number=4), text="Modèle", written_at=clock.now())
    sheets.save_model_sheet(card=model, user=user, name="Modèle", texts=[], quotes=list(theme.quotes.all()))
    press(client, made, "go", step=2)
    send(heron, made, "write", step=2, about=theme.pk, text="Un SMS la veille")
    press(client, made, "end")
    report = reverse("workshops:preview", args=[made.contribution.reference])
    assert "Prévenez-nous" in read(client, report)
    publish("")
    assert "Prévenez-nous" not in read(client, report)

    url = reverse("workshops:plan", args=[made.contribution.reference, Card.objects.latest("pk").pk])
    assert section.contribution.title in read(client, url)
    proposal = client.get(f"{url}?section={section.pk}").context["form"].initial
    assert "En attente de décision" in client.post(f"{url}?section={section.pk}", proposal, follow=True).text
    page, note = reverse("plans:section", args=[section.contribution.reference]), Note.objects.get()
    assert "Un SMS la veille" not in read(Client(), page)
    notes_actions.accept_note(
        note=note, user=user, content={"text": note.proposed}, why="Atelier", words="Dès cet hiver"
    )
    shown = read(Client(), page)
    assert shown.index(delphi.contribution.title) < shown.index("Après l’exercice") < shown.index("Intégrée au plan")
    assert "Être prévenu" not in shown  # the workshop's other cards stay private until its report is published
    assert "Intégrée au plan" in read(heron, f"/w/{made.code}/")
    jobs.send_due()
    (sent,) = [one for one in mail.outbox if one.to == ["heron@exemple.be"]]
    assert "intégrée au plan" in sent.body and "Dès cet hiver" in sent.body
