"""Email templates, delivery errors and digest frequencies."""

from django.db import models
from django.utils.translation import gettext_lazy as _

MAX_REQUESTS_PER_HOUR = 10  # subscription requests from one network; each sends an email


class Template(models.TextChoices):
    """Email templates. Each value names `templates/messages/mail/<value>.txt`, whose first line is the subject."""

    RECEIPT = "receipt", _("receipt of a proposal, with its private link")
    RETURNED = "returned", _("a question from a referent")
    PUBLISHED = "published", _("your listing is published")
    REJECTED = "rejected", _("your listing is rejected")
    ARCHIVED = "archived", _("your listing is archived")
    MERGED = "merged", _("your listing is merged")
    REVISION_PUBLISHED = "revision_published", _("your correction is published")
    REVISION_REJECTED = "revision_rejected", _("your correction is rejected")
    STILL_TRUE = "still_true", _("is it still up to date?")
    RELAY = "relay", _("somebody has written to you")
    CLAIM_APPROVED = "claim_approved", _("this listing is yours")
    OPEN_ITEMS = "open_items", _("open items that need attention")
    ESCALATION = "escalation", _("a listing to review")
    CONFIRM = "confirm", _("confirm your subscription")
    CONFIRM_PROPOSAL = "confirm_proposal", _("confirm your proposal")
    DIGEST = "digest", _("new listings")
    PANEL_INVITATION = "panel_invitation", _("your opinion is requested")
    PANEL_ROUND = "panel_round", _("a new round is open")
    PANEL_REMINDER = "panel_reminder", _("your response is needed")
    PANEL_SYNTHESIS = "panel_synthesis", _("summary of responses")
    PANEL_DECISION = "panel_decision", _("decision published")
    IDEA_NEWS = "idea_news", _("news of your idea")
    LAB_NEWS = "lab_news", _("a message to the standing panel")
    LATE_TASKS = "late_tasks", _("your overdue tasks")
    PLAN_DUE = "plan_due", _("plan deadlines")
    NOTE_ANSWERED = "note_answered", _("a reply to your note")
    TIE_ASKED = "tie_asked", _("do you work together?")
    MEETING_ASKED = "meeting_asked", _("somebody would like to meet you")
    MEETING_MADE = "meeting_made", _("how to contact each other")
    LESSONS_WAITING = "lessons_waiting", _("lessons awaiting their next step")
    PRERENDERED = "ready", _("sent directly, such as a sign-in code")
    TESTIMONY_BECAME = "testimony_became", _("outcome of your testimony")
    PLAN_ACTIVATED = "plan_activated", _("a plan is activated")
    TASK_GIVEN = "task_given", _("a task is assigned to you")
    HELP = "help", _("between neighbours")
    SMS_GATEWAY = "sms_gateway", _("a problem with SMS sending")
    ALERT = "alert", _("an alert to the public")
    WORKSHOP_DATE = "workshop_date", _("the workshop date")
    WORKSHOP_OVER = "workshop_over", _("workshop results")
    WORKSHOP_DECISION = "workshop_decision", _("the decision on a workshop’s proposal")
    SITUATION_REPORT = "situation_report", _("a situation report")
    SIGNAL_CHECKED = "signal_checked", _("outcome of your report")


# These also exist in Dutch and German. Of HELP, only the receipt of a request is written in them.
RESIDENT_TEMPLATES = (Template.ALERT, Template.PRERENDERED, Template.HELP, Template.RECEIPT, Template.SIGNAL_CHECKED)


class ErrorType(models.TextChoices):
    """Why an email was not sent, classified by what must be fixed."""

    CONNECTION = "post", _("the mail server is not accepting emails")
    SERVER = "server", _("the mail server rejected this email")
    MAILBOX = "mailbox", _("the recipient’s mailbox rejects emails")
    MESSAGE = "letter", _("this email cannot be generated or sent as it is")


class DeliveryState(models.TextChoices):
    """The delivery status of an email or SMS. "Sent" means that the server accepted it, not that it was read."""

    PENDING = "pending", _("waiting to be sent")
    SENT = "sent", _("message sent")
    FAILED = "failed", _("message not sent")


class Frequency(models.TextChoices):
    WEEKLY = "weekly", _("once a week, on Monday")
    DAILY = "daily", _("once a day")
    HOURLY = "hourly", _("immediately (at most one email an hour)")
