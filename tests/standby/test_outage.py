"""The standby laptop, with a real server and a real laptop process."""

import gzip
import json
import re
import uuid
from functools import partial
from pathlib import Path

import pytest

from boucle.standby.journals import envelope
from tests import tiers
from tests.journeys import servers
from tests.standby import simulation

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
# They would change what the story checks afterwards.
LEFT_OUT = ("drop_task", "end_signal", "merge_signals", "order_a_street")


@pytest.fixture
def town(tmp_path):
    (tmp_path / "site").mkdir()
    with servers.own_database(tmp_path / "site") as environment:
        environment["DJANGO_SETTINGS_MODULE"] = "config.settings_test"  # does not compress the static files
        with simulation.run_town(tmp_path, environment) as town:
            assert "wrong, already used" in town.press("pair", site=town.site.server.address, code="AAAA")
            town.pair()
            yield town


@tiers.exhaustive_on("sqlite")  # the laptop is on SQLite either way
def test_a_night_on_the_laptop_reaches_the_site_once_whatever_goes_wrong(town):
    """One test, because starting the processes takes most of its time."""
    town.open_crisis()
    town.operate(town.site, "give_order")
    town.operate(town.site, "draft_alert")
    basemaps = [Path(side.environment["BOUCLE_DATA"]) / "basemap.sqlite3" for side in (town.site, town.laptop)]
    basemaps[0].write_bytes(b"tiles" * 1000)
    assert "On standby" in town.press("synchronize")
    assert basemaps[1].read_bytes() == b"tiles" * 1000
    for path in basemaps:
        path.unlink()
    town.link.fault = "truncated"
    assert "The previous copy is kept" in town.press("synchronize")
    assert town.laptop.request("/rooms/").status == 410
    late = town.laptop.request("/room/1/log/", {"text": "Famille Tardive"}, **{"Outbox-Key": str(uuid.uuid4())})
    assert late.status == 410 and "Famille Tardive" in late.json()["error"]
    assert "that were refused: 1" in town.laptop.read("/box/")
    town.link.fault = "down"
    town.press("take_over")
    assert town.laptop.call("select", "accounts.User", "password", {"name": "Mayor"}) == ["!"]
    check_sign_in_and_refusals(town)
    work_on_both_sides(town)
    check_full_disk_on_the_laptop(town)
    check_refused_files(town)
    town.link.fault = "502"
    assert "revoked" in town.press("synchronize")
    town.pair()
    file = town.download()
    assert "has received the laptop’s data. Conflicts to settle: 1." in town.upload(file)
    assert "Nothing was added twice" in town.upload(file)
    town.link.fault = "other version"
    assert "Install the same version" in town.press("synchronize")
    town.link.fault = ""
    assert "On standby" in town.press("synchronize")
    assert town.list_violations() == []
    assert town.site.call("select", "watch.Signal", "ended_at", {"pk": 1}) == [None], "the laptop had news of it"
    assert [len(gateway.sent) for gateway in town.gateways] == [2, 2]
    check_merged_rows(town)
    settle_the_task(town)
    check_lost_server(town)
    check_exchanges(town)


def check_sign_in_and_refusals(town):
    laptop = town.laptop
    assert laptop.request("/box/", Host="192.168.1.20").status == 403
    assert "scan the QR code" in laptop.read("/rooms/")
    link = re.search(r"/box/sign-in/[^<]+", laptop.read(f"/box/?member={town.mayor}"))[0]
    assert town.site.request(link).status == 404
    assert "Visible on this network only" in laptop.read(link, {"go": "1"})
    assert laptop.request(link).status == 410
    assert "<fieldset disabled" not in laptop.read(f"/room/{town.room}/log/")
    assert "<fieldset disabled" in laptop.read("/setup/administrators/") + laptop.read("/state/")
    assert "was not saved" in laptop.read("/state/", {"send": "1"})
    guide = re.search(r'href="(/guide/crisis/)#', laptop.read(f"/room/{town.room}/log/"))[1]
    assert laptop.request(re.search(r'src="([^"]+\.webp)"', laptop.read(guide))[1]).status == 200


def work_on_both_sides(town):
    [first_text] = town.site.call("select", "watch.Message", "text", {"pk": 1})
    town.operate(town.laptop, "widen_order")
    town.operate(town.site, "end_order")
    town.operate(town.laptop, "discard_draft")
    assert town.operate(town.site, "approve_draft")
    assert town.operate(town.laptop, "call_first") and town.operate(town.site, "call_first")
    for side, name in [(town.site, "finish_task"), (town.laptop, "drop_task"), (town.site, "end_signal")]:
        assert town.operate(side, name)
    for name in ("check_in", "sign_report", "start_crisis"):
        assert town.operate(town.site, name)
    for name in simulation.OPERATIONS:
        assert name in LEFT_OUT or town.operate(town.laptop, name), name
    for side in (town.site, town.laptop):
        assert town.operate(side, "shelter_the_same_family")
    town.operate(town.laptop, "correct_first_message")
    town.facts = [fact for fact in town.facts if fact[1] != "watch.Message" or fact[2].get("text") != first_text]
    town.wait_for_sms(town.laptop)


def check_merged_rows(town):
    select = partial(town.site.call, "select")
    assert select("watch.Zone", "streets", {"hazard": "flood", "ended_at": None}) == [["rue Haute", "rue Basse"]]
    assert select("cases.Case", "instruction", {"kind": "address", "zone__hazard": "flood"}) == ["leave", "leave"]
    assert select("watch.Shelter", "occupancy", {"name": "Gymnase du Port"}) == [8]
    assert select("watch.Household", "name", {"case__similar_to__name": "Marie Cadic"}) == ["Marie Cadic"]
    assert select("lifecycle.Contribution", "state", {"title__endswith": "du Port"}).count("published") == 1
    assert select("watch.Message", "is_unread", {"pk": 1, "text__endswith": "répond plus."}) == [True]
    told = select("cases.StatusUpdate", "status", {"case__callees": 1, "source": "call"})
    assert {"help", "well"} <= set(told) and select("exchange.Callee", "case__status", {"pk": 1}) != ["well"]
    assert select("watch.LogEntry", "pk", {"text__contains": "signé sur l’ordinateur de secours, devient le n°\u00a02"})
    assert "a household may be counted twice" in town.site.read("/open-items/?tab=ongoing")


def check_full_disk_on_the_laptop(town):
    folder = Path(town.laptop.environment["BOUCLE_DATA"])
    (folder / f"journal-{town.state['takeover']}-1.json.gz.partial").symlink_to("/dev/full")
    assert "its disk may be full" in town.press("hand_back")
    page = town.laptop.read(f"/room/{town.room}/log/", {"text": "Trop tard", "password": "confidentiel"})
    assert "nobody has received it" in page and "<li>Trop tard</li>" in page and "confidentiel" not in page


def check_refused_files(town):
    before, file = town.site.call("select", "watch.LogEntry", "pk", {}), town.download()
    journal = json.loads(gzip.decompress(file.partition(b"\n")[2]))

    def rewrite(**changes):
        content = gzip.compress(json.dumps(journal | changes).encode())
        return envelope.seal(content, laptop=town.state["laptop"], key=town.state["key"])

    assert "is incomplete" in town.upload(file[:-10])
    assert "was altered" in town.upload(file[:-1] + bytes([file[-1] ^ 1]))
    assert "not a hand-back file" in town.upload(b"date;text")
    assert "cannot read the laptop’s data" in town.upload(rewrite(migrations=["watch.9999_later"]))
    assert "comes from another site" in town.upload(rewrite(site=["elsewhere"]))
    assert "does not follow" in town.upload(rewrite(number=2))
    assert "disque est peut-être plein" in town.upload_on_full_disk(file)
    town.site.read("/standby/pairing/", {"revoke": "1"})
    assert "revoked" in town.upload(file)
    assert town.site.call("select", "watch.LogEntry", "pk", {}) == before


def settle_the_task(town):
    page = town.site.read("/standby/")
    assert "On the site" in page and "Conflicts to settle: 1." in town.site.read("/state/")
    assert "changed on both the site and the standby laptop" in town.site.read("/open-items/")
    form = dict(re.findall(r'name="(conflict|seen)" value="(\w+)"', page))
    assert "has changed since" in town.site.read("/standby/", form | {"keep": "laptop", "seen": "older"})
    settled = town.site.read("/standby/", form | {"keep": "laptop"})
    assert "The conflict is settled" in settled
    assert re.findall(r"<td\b.+</td>", settled) == re.findall(r"<td\b.+</td>", page) != []
    assert "already settled" in town.site.read("/standby/", form | {"keep": "site"})
    steps = town.site.call("select", "tasks.Step", "target", {"task__status": "dropped", "task__pk__lt": 1000})
    assert steps[1:] == ["done", "dropped", "dropped"]


def check_lost_server(town):
    site, laptop = town.site, town.laptop
    contact = {"purpose": "directory", "consent_at": "2026-01-01T00:00Z", "keep_until": "2999-01-01"}
    erased = [site.call("create", "lifecycle.Contact", contact | {"name": name}) for name in ("Avant", "Après")]
    masked = town.operate(site, "write_line")[0][0]
    town.back_up()
    assert site.call("delete", "lifecycle.Contact", {"pk": erased[0]})
    assert site.call("blank", "watch.LogEntry", {"text": masked})
    member = site.call("create", "accounts.User", {"email": "renfort@example.org", "name": "Renfort"})
    town.open_crisis("Tempête")
    erased.append(site.call("create", "lifecycle.Contact", contact | {"name": "Entre la sauvegarde et la copie"}))
    town.exchange()
    assert site.call("erase", "lifecycle.Contact", {"pk": erased[2]})  # only the laptop still has it
    town.press("take_over")
    for name in ("write_line", "take_call", "create_task", "send_alert", "check_in"):
        [(household, *_), *_] = town.operate(laptop, name)
    shelter = ("select", "watch.Household", "shelter__name", {"name": household})
    town.press("hand_back")
    outdated = town.download()
    town.press("resume")
    town.lose_server()
    notice = ("select", "running.StoredSetting", "name", {"name": "restored_to"})
    assert site.call(*notice)
    assert site.call("delete", "lifecycle.Contact", {"pk": erased[1]})
    town.operate(site, "open_shelter")
    assert "was restored from a backup. Nothing was changed" in town.upload(outdated)
    expected = laptop.call(*shelter)
    town.link.fault = ""
    assert "has received the laptop’s data. Conflicts to settle: 0." in town.press("hand_back"), town.state["error"]
    assert "does not follow" in town.upload(outdated)
    assert town.list_violations() == []
    assert site.call(*shelter) == expected
    assert not site.call(*notice), "the refill clears it"
    assert site.call("select", "accounts.User", "name", {"pk": member}) == ["Renfort"]
    assert site.call("select", "accounts.User", "password", {"name": "Mayor"}) == ["a hash that stays at home"]
    assert site.call("select", "lifecycle.Contact", "name", {"pk__in": erased}) == []
    assert site.call("select", "watch.LogEntry", "pk", {"text": masked}) == []
    notes = site.call("select", "watch.LogEntry", "text", {"text__contains": "Récupéré sur"})
    for spans in (re.findall(r"lignes? (\d+)(?: à (\d+))?", note) for note in notes):
        assert len({int(last or first) - int(first) for first, last in spans}) == 1, notes
    assert site.call("select", "standby.RestorePoint", "pk", {}) == []
    assert len(list(Path(laptop.environment["BOUCLE_DATA"]).glob("kept/*.tar.gz"))) >= 2


def check_exchanges(town):
    site, laptop = town.site, town.laptop
    town.link.fault = "down"
    town.press("take_over")
    town.operate(laptop, "shelter_the_same_family")
    site.call("set_next_id", "watch.Shelter", max(laptop.call("select", "watch.Shelter", "pk", {})))
    for name in ("open_shelter", "report_as_resident", "ask_for_help", "send_alert"):
        town.operate(site, name)
    for name in ("close_road", "send_alert"):
        town.operate(laptop, name)
    town.operate(laptop, "take_call")
    call = {"text": town.operate(site, "take_call")[0][2]["text"]}
    [signal] = site.call("select", "watch.Message", "signal", call)
    line = max(laptop.call("select", "watch.LogEntry", "number", {"room": town.room}))
    town.press("sign_in", member=str(town.mayor))
    alert = max(laptop.call("select", "watch.PublicAlert", "pk", {"room": town.room}))
    assert laptop.request(f"/room/{town.room}/alerts/{alert}/poster.pdf").data.startswith(b"%PDF")
    path = f"/room/{town.room}/signals/{signal}/"
    form = dict(re.findall(r'name="(exchange_key|last_message)" value="([^"]+)"', laptop.read(path)))
    assert "Linked to the site" in town.exchange("sign_report", "check_in")
    assert "has a new number" in laptop.read(f"/room/{town.room}/log/{line}/", form | {"reason": "Erreur"})
    assert "were not on your page" in laptop.read(f"{path}do/", form | {"do": "end", "outcome": "Cave vidée"})
    assert laptop.call("list_violations", town.facts, town.room) == []
    town.wait_for_sms(laptop)
    town.exchange()
    assert town.list_violations() == []
    assert "is working on the standby laptop" in site.read(f"/room/{town.room}/")
    sizes = []
    while len(sizes) < 4 and min(sizes, default=10_000) >= 10_000:  # the workers may still be writing
        town.link.transferred = 0
        town.exchange()
        sizes.append(town.link.transferred)
    assert min(sizes) < 10_000


@pytest.mark.exhaustive
def test_a_laptop_on_standby_keeps_its_copy_until_somebody_chooses(town):
    town.back_up()
    for action, count in (("refill", 1), ("accept_restore", 0)):
        town.open_crisis(action)
        town.exchange()
        town.lose_server()
        town.link.fault = ""
        assert "Send what is missing" in town.press("synchronize")
        assert "lost in a restore" in town.site.read("/standby/")
        assert "Send what is missing" not in town.press(action)
        assert (town.state["mode"], town.state["error"]) == ("standby", "")
        assert len(town.site.call("select", "situations.Situation", "pk", {"name": action})) == count
    town.link.fault = "down"
    town.press("take_over")
    town.site.call("update", "standby.Laptop", {}, {"served_at": None})  # as after a host's disk snapshot
    town.link.fault = ""
    assert "cannot be compared" in town.press("hand_back")
    assert "In use" in town.press("resume")


@pytest.mark.exhaustive
def test_random_outages_lose_nothing_and_send_nothing_twice(town):
    for seed in range(1, 26):
        assert town.run_outage(seed, kill_rate=0.25) == [], seed
    assert all(town.totals[name] for name in ("kills", "restores", "conflicts", "alert SMS", "addresses", "open items"))
