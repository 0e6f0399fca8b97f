"""States, verbs, roles and other choices of the lifecycle."""

from django.db import models
from django.utils.translation import gettext_lazy as _

DEFAULT_DECISION_HOURS = 48  # outside a situation

# Requests for help, residents' reports and notices are neither archived nor frozen when a situation closes.
KINDS_SURVIVING_CLOSURE = ("need", "observation", "notice")


class State(models.TextChoices):
    PROPOSED = "proposed", _("Proposed")
    RETURNED = "returned", _("Returned with a question")
    PUBLISHED = "published", _("Published")
    REJECTED = "rejected", _("Rejected")
    WITHDRAWN = "withdrawn", _("Withdrawn")
    ARCHIVED = "archived", _("Archived")


class Verb(models.TextChoices):
    PROPOSE = "propose", _("Propose")
    REVISE = "revise", _("Revise")
    RETURN = "return", _("Return with a question")
    PUBLISH = "publish", _("Publish")
    REJECT = "reject", _("Reject")
    VERIFY = "verify", _("Confirm it is up to date")
    WITHDRAW = "withdraw", _("Withdraw")
    ARCHIVE = "archive", _("Archive")
    RESTORE = "restore", _("Restore")
    MERGE = "merge", _("Merge")


class Role(models.TextChoices):
    AUTHOR = "author", _("author")
    REFERENT = "referent", _("referent")
    COORDINATOR = "coordinator", _("coordinator")
    SYSTEM = "system", _("Boucle")


class Origin(models.TextChoices):
    FORM = "form", _("form")
    API = "api", _("API")
    IMPORT = "import", _("import")
    STAFF = "staff", _("staff")


class Reason(models.TextChoices):
    """The only reasons for which a fiche may be rejected. The moderation charter publishes them."""

    OFF_TOPIC = "off_topic", _("Outside the territory or off topic")
    UNVERIFIABLE = "unverifiable", _("Cannot be verified")
    ADVERTISING = "advertising", _("Sale or advertising")
    DANGEROUS = "dangerous", _("Puts somebody in danger")
    PERSONAL = "personal", _("Discloses personal data")
    ABUSIVE = "abusive", _("Insulting or hateful")
    DUPLICATE = "duplicate", _("Duplicate")
    OUTDATED = "outdated", _("Out of date")


class Purpose(models.TextChoices):
    AUTHOR = "author", _("to reach the author of a listing")
    CLAIMANT = "claimant", _("to check who claims a listing")
    SUBSCRIBER = "subscriber", _("to send what was asked for")
    SENDER = "sender", _("to forward a message")
    PANEL = "panel", _("to invite somebody to a consultation")
    DIRECTORY = "directory", _("to alert and contact the people in a plan")


class LinkType(models.TextChoices):
    ANSWERS = "answers", _("answers")
    DUPLICATES = "duplicates", _("duplicates")
    LEARNT_FROM = "learnt_from", _("learnt from")
    CHANGES = "changes", _("changes")
    SUPPORTS = "supports", _("supports")
