"""A resident's way through a flood, from the calm before to the return home, in pages, emails and SMS."""

import re

from django.core import mail
from django.test import Client
from django.urls import reverse

from boucle.during.crisis.alerts.subscribers.queries import build_manage_path, compute_code
from boucle.during.crisis.models import AlertSubscriber, Zone
from boucle.foundation.lifecycle import jobs
from boucle.foundation.messages.jobs import send_all_due
from boucle.foundation.sms.actions import receive
from boucle.foundation.sms.backends.base import Incoming
from boucle.site.languages.routes import RESIDENT_ROUTES
from tests.during.crisis.alerts.subscribers.helpers import work
from tests.factories import orders
from tests.html_forms import list_forms, submit
from tests.sweeps import routes
from tests.sweeps.readings import read_site, walk_site

ADDRESSES = ("4 rue Basse", "9 rue Haute", "7 rue Verte", "Zorglub", "")
ANSWERS = ("danger", "transport", "missing", "staying", "safe", "need", "information")
MOBILE = "+447400123456"
EMAIL = "kim@boucle.example"
STAFF_ROUTES = "board log signals signal people party open_items"
PRIVATE_LINK = re.compile(r"/reported/[\w-]+/")


class Resident:
    """`pages` collects every answer of a route for residents."""

    def __init__(self, town, **headers):
        self.town, self.client, self.pages = town, Client(headers=headers), []

    def url(self, route):
        return reverse(route, args=[self.town.place.slug])

    def get(self, url, **query):
        self.pages.append(self.client.get(url, query, follow=True))
        return self.pages[-1]

    def send(self, page, button="", **typed):
        self.pages.append(submit(self.client, page, button, follow=True, **typed))
        return self.pages[-1]

    def browse(self):
        start = ["/", self.url("site:territory"), self.url("crisis:declare"), self.url("crisis:report_signal")]
        self.pages += [page for _route, page in walk_site(self.client, start, RESIDENT_ROUTES)]

    def check_addresses(self):
        for address in ADDRESSES:
            self.send(self.url("site:territory"), self.url("crisis:check_address"), address=address)

    def sign_up(self):
        url = self.url("crisis:sign_up")
        for refused in ("12", "+33 1 99 00 12 34", "+44 7624 123456"):
            self.send(url, url, destination=refused)
        for destination in (MOBILE, EMAIL):
            page = self.send(url, url, destination=destination, address=ADDRESSES[0])
            subscriber = AlertSubscriber.objects.get(destination=destination)
            page = self.send(page, page.wsgi_request.path, code="1")
            self.send(page, page.wsgi_request.path, code=compute_code(subscriber))
        return build_manage_path(subscriber.pk)

    def give_news(self):
        url = self.url("crisis:declare")
        self.send(url, url)
        for number, what in enumerate(ANSWERS):
            who = {"name": f"Kim Zo{what}", "phone": f"+32 470 12 34 1{number}", "text": "Zzz", "email": EMAIL}
            self.send(url, url, what=what)
            self.send(url, url, what=what, address=ADDRESSES[number % len(ADDRESSES)], **who)
        private = PRIVATE_LINK.search(self.pages[-1].text)[0]
        self.get(private)
        for action in ("revise", "withdraw", "restore", "withdraw", "erase"):
            self.send(self.get(f"{private}{action}/"))

    def text(self, words):
        receive.record_events([Incoming(MOBILE, words, gateway_id=words)])
        receive.dispatch_incoming()
        deliver()


def deliver():
    while jobs.process_outbox():
        pass
    work()
    send_all_due()


def live_through_a_flood(resident):
    town = resident.town
    town.publish()
    resident.browse()
    subscription = resident.sign_up()
    resident.get("/no-such-page/")
    resident.get("/reported/no-such-link/")
    with town.flood() as board:
        room = town.situation.room
        streets = "rue Haute côté impair\nrue Longue du 1 au 10"
        orders.give_order(town.client, room, kind="confined", event="flood", streets=streets)
        deliver()
        resident.browse()
        resident.check_addresses()
        resident.give_news()
        resident.staff_texts = read_site(town.client, [board], [f"crisis:{each}" for each in STAFF_ROUTES.split()])
        resident.text("Zzz")
        for zone in Zone.objects.all():
            orders.order_return(town.client, zone)
        deliver()
        resident.browse()
        resident.check_addresses()
        for form in list_forms(resident.get(subscription)):
            resident.send(form)
    return [each for each in mail.outbox if EMAIL in each.to]


def list_routes_seen(resident):
    return {routes.find_route(page.wsgi_request.path)[0] for page in resident.pages}
