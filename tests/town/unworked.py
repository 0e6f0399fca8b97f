"""A night on which staff answer none of Boucle's questions, with opposite orders, a campsite and calm notes."""

from collections import Counter

from django.urls import reverse

from boucle.before.town.enums import Content, StakeType
from boucle.during.cases.models import Case
from boucle.during.crisis.people.actions import mentions
from boucle.foundation.sms.actions import receive
from boucle.foundation.sms.backends.base import Incoming
from tests.factories import plan_entries, plans
from tests.html_forms import list_forms, submit
from tests.sweeps.news import CALM_NOTE, NEIGHBOUR, QUESTION
from tests.town import doors, figures, staff
from tests.town.ledger import RESCUE, SAFE, STATES, STAYS, TO_CONFIRM, TRANSPORT, Ledger, Resident

CAMPERS = 40
GRAVITY = (STAYS, TRANSPORT, RESCUE)
ANSWERS = {"danger": RESCUE, "transport": TRANSPORT, "staying": STAYS, "safe": SAFE}


class Unworked:
    """The first street is evacuated, and the second kept indoors. The third is the campsite's, and is evacuated."""

    def __init__(self, ledger: Ledger):
        self.ledger = ledger
        self.rng = ledger.town.rng
        self.evacuees, self.confined = ledger.residents[0:3], ledger.residents[3:6]
        self.campers = ledger.residents[7:9]  # they share a number, which is the campsite's
        self.camp_state = TO_CONFIRM
        self.left_behind: set[Resident] = set()
        self.owners: dict[int, Resident | None] = {}
        self.guesses = 0
        section = plan_entries.section(Content.STAKES, plans.plan(ledger.commune))
        site = {"name": "Camping du Bois", "variety": StakeType.CAMP, "people": CAMPERS, "lat": None, "lon": None}
        plan_entries.entry(section, address=self._spell(self.campers[0]), **site)
        for resident in self.households:
            resident.size = self.rng.randint(2, 4)
            who = {"name": resident.name, "destination": resident.phone, "address": self._spell(resident)}
            staff.enrol(ledger.town, ledger.commune, **who)
        for street, instruction in zip(ledger.streets, ("leave", "stay", "leave"), strict=False):
            doors.give(ledger, (street, ""), instruction=instruction)
        for resident in (*self.evacuees, *self.campers):
            resident.state = TO_CONFIRM
        self.shelter = staff.open_shelter(ledger.town, ledger.commune, "Gymnase")
        self.adopt(None)

    @property
    def households(self) -> list[Resident]:
        return [*self.evacuees, *self.confined, *self.campers]

    def url(self, route: str, *args) -> str:
        return reverse(f"crisis:{route}", args=[self.ledger.crisis.pk, *args])

    def act(self) -> None:
        resident = self.rng.choice(self.households)
        steps = [self.text, self.text]
        if not resident.is_sheltered:
            steps += [self.fill_in, self.fill_in, self.be_phoned]
        if not resident.is_sheltered and resident not in self.confined:
            steps += [self.check_in, self.check_in]
        self.rng.choice([*steps, self.empty_camp])(resident)
        self.adopt(resident)

    def adopt(self, actor: Resident | None) -> None:
        """Note whose each new row is."""
        mentions.catch_up()
        by_name = {each.name: each for each in self.households}
        for pk, name, kind in Case.objects.exclude(kind="address").values_list("pk", "name", "kind"):
            self.owners.setdefault(pk, None if kind == "site" else by_name.get(name, actor))

    def fill_in(self, resident: Resident) -> None:
        what = self.rng.choice(["safe", "staying"] if resident in self.confined else [*ANSWERS, "safe"])
        who = self._introduce(resident)
        if self.rng.random() < 0.4 and what in ("danger", "transport"):  # a hurried form, which leaves a question
            who |= {"phone": "", "name": f"Mme {resident.name}"}
        text = self.rng.choice(["", CALM_NOTE, NEIGHBOUR])
        self.ledger.town.note(f"{resident.name} answer “{what}” with {who}, and write “{text}”.")
        visitor = self.ledger.town.front.open()
        submit(visitor, visitor.get(f"/t/{self.ledger.commune.slug}/evacuation/"), what=what, text=text, **who)
        resident.has_given_size = True
        self._hear(resident, SAFE if resident in self.confined else ANSWERS[what])

    def text(self, resident: Resident) -> None:
        words = self.rng.choice([QUESTION, NEIGHBOUR, "Hilfe! Feuer am Campingplatz"])
        self.ledger.town.note(f"{resident.name} text “{words}”.")
        receive.record_events([Incoming(resident.phone, words, gateway_id=self.ledger.town.make_word())])
        receive.dispatch_incoming()
        self.guesses += 1

    def be_phoned(self, resident: Resident) -> None:
        case = Case.objects.filter(name=resident.name, merged_into=None).first()
        if case is None or resident.state in GRAVITY:
            return
        self.ledger.town.note(f"Staff warn {resident.name}, and note “{CALM_NOTE}”.")
        submit(self.ledger.secretary, self.url("party", case.pk), status="warned", note=CALM_NOTE)
        resident.state = SAFE if resident in self.confined else TO_CONFIRM
        self.guesses += 1

    def check_in(self, resident: Resident) -> None:
        """Somebody may have stayed behind, unless the household had said anything else of them."""
        absent = int(resident.state == TO_CONFIRM and resident not in self.campers and self.rng.random() < 0.5)
        self.ledger.town.note(f"{resident.name} check in, leaving {absent} behind.")
        who = self._introduce(resident) | {"size": resident.size - absent, "left_behind": absent or ""}
        submit(self.ledger.secretary, self.url("shelter", self.shelter.pk), "Enregistrer l’arrivée", **who)
        resident.is_sheltered = resident.has_given_size = True
        self.left_behind |= {resident} if absent else set()
        resident.state = resident.state if resident.state in (RESCUE, STAYS) else SAFE

    def empty_camp(self, _resident: Resident) -> None:
        if self.camp_state == SAFE or any(each.state in GRAVITY for each in self.campers):
            return
        self.ledger.town.note("The campsite says that everybody has left.")
        site = Case.objects.get(kind="site")
        submit(self.ledger.secretary, self.url("party", site.pk), left=CAMPERS, arrived=0, missing=0)
        self.camp_state = SAFE
        for camper in self.campers:
            camper.state = SAFE

    def count(self) -> Counter:
        """A household that never said how many they are counts as one."""
        true = Counter({self.camp_state: CAMPERS})
        for resident in (each for each in self.households if each.state):
            heads = resident.size if resident.has_given_size else 1
            absent = resident in self.left_behind
            true[resident.state] += heads - absent
            true[TO_CONFIRM] += absent
            true[self.camp_state] -= heads * (resident in self.campers)
        return +true

    def check_within_doubt(self) -> None:
        """The third and fourth checks, while questions wait."""
        true = self.count()
        read = figures.read_overview(self.ledger.secretary, self.ledger.crisis)
        shown = {state: figures.count(read, state) for state in STATES}
        doubt = figures.read_doubt(self.ledger.secretary, self.ledger.crisis)
        about = f"The overview says {read} with {doubt}, and the ledger {dict(true)}."
        assert true[RESCUE] or not shown[RESCUE], f"Nobody said that anybody is to rescue. {about}"
        assert shown[RESCUE] >= true[RESCUE], f"A rescue is hidden. {about}"
        assert 0 <= sum(shown.values()) - true.total() <= doubt["twice"], f"The total is beyond its doubt. {about}"
        for state in STATES:
            margin = doubt["twice"] + doubt["safe"] + doubt["outside"]
            assert abs(shown[state] - true[state]) <= margin, f"{state} is beyond its doubt. {about}"

    def answer_questions(self) -> None:
        """Staff at last say who lives outside the zone and who is who, and the desk who has arrived."""
        secretary = self.ledger.secretary
        for case in Case.objects.filter(is_unlocated=True, instruction="leave", merged_into=None):
            if self.owners[case.pk] in self.confined:
                submit(secretary, self.url("party", case.pk), "Habite hors de la zone")
        while case := Case.objects.exclude(similar_to=None).first():
            is_same = self.owners[case.pk] is self.owners[case.similar_to_id]
            staff.compare(secretary, self.ledger.crisis, case, case.similar_to_id, is_same=is_same)
        for resident in (each for each in self.households if each.is_sheltered and each.state in GRAVITY):
            resident.state = SAFE
            submit(secretary, self._list_desk_questions()[0], do="arrived")
        assert not self._list_desk_questions(), "The desk is still asked about somebody."

    def _list_desk_questions(self) -> list:
        page = self.ledger.secretary.get(self.url("shelter", self.shelter.pk))
        return [each for each in list_forms(page) if each.node.xpath(".//*[@value='arrived']")]

    def _hear(self, resident: Resident, state: str) -> None:
        ranks = [GRAVITY.index(each) if each in GRAVITY else -1 for each in (state, resident.state)]
        resident.state = state if ranks[0] >= ranks[1] else resident.state

    def _introduce(self, resident: Resident) -> dict:
        return {"name": resident.name, "phone": resident.phone, "address": self._spell(resident), "size": resident.size}

    def _spell(self, resident: Resident) -> str:
        return f"{resident.house.plate} {resident.house.street}"
