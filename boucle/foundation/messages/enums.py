"""Email templates, delivery errors and digest frequencies."""

from django.db import models
from django.utils.translation import gettext_lazy as _

MAX_REQUESTS_PER_HOUR = 10  # subscription requests from one network; each sends an email


class Template(models.TextChoices):
    """Email templates. Each value names `templates/messages/mail/<value>.txt`, whose first line is the subject."""

    RECEIPT = "receipt", _("receipt of a proposal, with its private link")
    RETURNED = "returned", _("a referent asks a question")
    PUBLISHED = "published", _("your fiche is published")
    REJECTED = "rejected", _("your fiche is rejected")
    ARCHIVED = "archived", _("your fiche is archived")
    MERGED = "merged", _("your fiche joins another one")
    REVISION_PUBLISHED = "revision_published", _("your correction is published")
    REVISION_REJECTED = "revision_rejected", _("your correction is rejected")
    STILL_TRUE = "still_true", _("is it still true?")
    RELAY = "relay", _("somebody writes to you")
    CLAIM_APPROVED = "claim_approved", _("this fiche is yours")
    OPEN_ITEMS = "open_items", _("open items that need attention")
    ESCALATION = "escalation", _("a fiche now awaits you")
    CONFIRM = "confirm", _("confirm your subscription")
    CONFIRM_PROPOSAL = "confirm_proposal", _("confirm your proposal")
    DIGEST = "digest", _("new fiches")
    PANEL_INVITATION = "panel_invitation", _("your opinion is asked")
    PANEL_ROUND = "panel_round", _("a new round is open")
    PANEL_REMINDER = "panel_reminder", _("your answer is awaited")
    PANEL_SYNTHESIS = "panel_synthesis", _("synthesis of the answers")
    PANEL_DECISION = "panel_decision", _("what was decided")
    LATE_TASKS = "late_tasks", _("your tasks that are late")
    PLAN_DUE = "plan_due", _("what a plan awaits")
    NOTE_ANSWERED = "note_answered", _("your note is answered")
    TIE_ASKED = "tie_asked", _("do you work together?")
    MEETING_ASKED = "meeting_asked", _("somebody would like to meet you")
    MEETING_MADE = "meeting_made", _("here is how to reach one another")
    LESSONS_WAITING = "lessons_waiting", _("lessons that wait for their next step")
    PRERENDERED = "ready", _("written by a page, such as a code to sign in")
    TESTIMONY_BECAME = "testimony_became", _("what became of your testimony")
    PLAN_ACTIVATED = "plan_activated", _("a plan is activated")
    TASK_GIVEN = "task_given", _("something is yours to do")
    HELP = "help", _("between neighbours")
    SMS_GATEWAY = "sms_gateway", _("a problem with SMS sending")
    ALERT = "alert", _("an alert to the public")
    WORKSHOP_DATE = "workshop_date", _("when the workshop takes place")
    WORKSHOP_OVER = "workshop_over", _("what came out of the workshop")
    WORKSHOP_DECISION = "workshop_decision", _("the decision on a workshop’s proposal")
    SITUATION_REPORT = "situation_report", _("a situation report")
    SIGNAL_CHECKED = "signal_checked", _("what became of what you reported")


class ErrorType(models.TextChoices):
    """Why an email was not sent, classified by what must be fixed."""

    CONNECTION = "post", _("the mail server takes no letter")
    SERVER = "server", _("the mail server refuses this letter")
    MAILBOX = "mailbox", _("this mailbox takes no letter")
    MESSAGE = "letter", _("this letter cannot be written or sent as it is")


class DeliveryState(models.TextChoices):
    """The delivery status of an email or SMS. "Sent" means that the server accepted it, not that it was read."""

    PENDING = "pending", _("waiting to be sent")
    SENT = "sent", _("message sent")
    FAILED = "failed", _("message not sent")


class Frequency(models.TextChoices):
    WEEKLY = "weekly", _("once a week, on Monday")
    DAILY = "daily", _("once a day")
    HOURLY = "hourly", _("at once (at most one mail an hour)")
