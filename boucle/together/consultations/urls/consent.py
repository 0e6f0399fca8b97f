"""Routes of the consent process, for participants, the public and the facilitator."""

from django.urls import path

from boucle.together.consultations.consent.views import facilitator, participant

patterns = [
    path("take-part/<str:code>/consent/", participant.participant_step, name="consent_part"),
    path("c/<str:reference>/consent/", participant.consent_detail, name="consent"),
    path("c/<str:reference>/facilitate/consent/", facilitator.consent_dashboard, name="consent_desk"),
]
