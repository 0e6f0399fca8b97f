"""Routes for scenarios, exercises, activations and debriefs."""

from django.urls import URLPattern, path

from boucle.before.plans.activation.views import activations, call_out, chronologies, control, exercises, scenarios

SCENARIOS, ACTIVATION = "plans/<slug:slug>/scenarios/", "activations/<int:number>/"

patterns: list[URLPattern] = [
    path(SCENARIOS, scenarios.scenario_list, name="scenarios"),
    path(f"{SCENARIOS}new/", scenarios.create_scenario, name="scenario_new"),
    path("plans/<slug:slug>/exercises/new/", exercises.create_exercise, name="exercise_new"),
    path("plans/<slug:slug>/exercises/from-lessons/", exercises.create_lesson_exercise, name="exercise_rehearse"),
    path("t/<slug:slug>/plans/rehearse/", exercises.choose_exercise_plan, name="rehearse"),
    path("plans/<slug:slug>/exercises/<int:number>/call-off/", exercises.cancel_exercise, name="exercise_call_off"),
    path(f"{SCENARIOS}<int:number>/", scenarios.scenario_detail, name="scenario"),
    path(f"{SCENARIOS}<int:number>/change/", scenarios.edit_scenario, name="scenario_change"),
    path(f"{SCENARIOS}<int:number>/activate/", scenarios.confirm_activation, name="activate"),
    path(f"{SCENARIOS}<int:number>/injects/new/", scenarios.create_inject, name="inject_new"),
    path(f"{SCENARIOS}<int:number>/injects/file/", chronologies.upload_chronology, name="chronology"),
    path(f"{SCENARIOS}<int:number>/injects/<int:inject>/", scenarios.edit_inject, name="inject"),
    path(f"{SCENARIOS}<int:number>/injects/<int:inject>/remove/", scenarios.delete_inject, name="inject_remove"),
    path(f"{ACTIVATION}board/", activations.board_detail, name="board"),
    path(f"{ACTIVATION}reached/", activations.mark_reached, name="reached"),
    path(f"{ACTIVATION}injects/", control.exercise_control, name="conduct"),
    path(f"{ACTIVATION}injects/<int:inject>/play/", control.play_inject, name="play"),
    path(f"{ACTIVATION}injects/<int:inject>/seen/", control.record_reaction, name="seen"),
    path(f"{ACTIVATION}injects/alone/", control.toggle_autoplay, name="play_alone"),
    path("call/<str:token>/", call_out.answer_call_out, name="call_out"),
    path(f"{ACTIVATION}end/", activations.end_activation, name="end"),
    path(f"{ACTIVATION}debrief/", activations.debrief_detail, name="debrief"),
    path(f"{ACTIVATION}debrief/write/", activations.edit_debrief, name="debrief_write"),
    path(f"{ACTIVATION}debrief/empty/", activations.blank_debrief, name="debrief_empty"),
]
