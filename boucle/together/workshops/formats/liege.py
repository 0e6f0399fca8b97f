"""Four models of emergency planning, summarized from the PULL workshop (Spiral, University of Liège, 12 March 2015).

Each model is a tuple: its name, then one text for each comparison criterion in `step_kinds.CRITERIA`.
"""

from django.utils.translation import gettext_lazy as _

MODELS = (
    (
        _("Technical and legal standardisation"),
        _("Finer standards, assessment of each phase, and equal treatment of citizens."),
        _("Decision-makers, field staff and experts, without residents."),
        _("Top-down and linear, with roles set by law and a single command."),
        _("Reactive: standards change after a crisis."),
        _("Simple, predictable and cheap to develop."),
        _("A paper plan, remote from the field, that builds no risk culture."),
    ),
    (
        _("Social marketing"),
        _("Match planning to the expectations and knowledge of those whom it serves."),
        _("Institutions and their target groups."),
        _("Listen and inform through surveys, focus groups and social media; experts decide."),
        _("A shift towards communes and towards pragmatism."),
        _("Uses local knowledge and builds a risk culture."),
        _("Costs time and skills; requests may be unlawful or unfeasible."),
    ),
    (
        _("Cooperative strategic management"),
        _("Counter the tunnel effect with feedback and a long-term view."),
        _("Decision-makers, experts, field staff, stakeholders and end users."),
        _("Participatory and circular: the organisation learns continuously."),
        _("The organisation examines its own obstacles to learning."),
        _("Participants own the plan, and results are compared with objectives."),
        _("A heavy and uncertain cultural change, limited by the legal framework."),
    ),
    (
        _("Living Lab"),
        _("Work in networks, use social media, and make citizens co-producers of safety."),
        _("Institutions, businesses and residents; decision-makers remain responsible."),
        _("Iterative collaboration in a neutral place, on site or online."),
        _("A laboratory of ideas that breaks with hierarchy and silos."),
        _("Draws on distributed knowledge, and builds trust and ownership."),
        _("Slower, and hard to keep representative and active over time."),
    ),
)
