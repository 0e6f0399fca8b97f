"""Scenarios, activations, boards, debriefs."""

from django.urls import URLPattern, path

from boucle.before.plans.activation import chronologies, conducting, preparing, rehearsing, views

HERE, USED = "plans/<slug:slug>/scenarios/", "activations/<int:number>/"

patterns: list[URLPattern] = [
    path(HERE, preparing.show_scenarios, name="scenarios"),
    path(f"{HERE}new/", preparing.write_new_scenario, name="scenario_new"),
    path("plans/<slug:slug>/exercises/new/", rehearsing.plan_new_exercise, name="exercise_new"),
    path("plans/<slug:slug>/exercises/from-lessons/", rehearsing.rehearse_open_lessons, name="exercise_rehearse"),
    path("t/<slug:slug>/plans/rehearse/", rehearsing.choose_rehearsing_plan, name="rehearse"),
    path(
        "plans/<slug:slug>/exercises/<int:number>/call-off/", rehearsing.call_off_one_exercise, name="exercise_call_off"
    ),
    path(f"{HERE}<int:number>/", preparing.show_scenario, name="scenario"),
    path(f"{HERE}<int:number>/change/", preparing.edit_scenario, name="scenario_change"),
    path(f"{HERE}<int:number>/activate/", preparing.confirm_activation, name="activate"),
    path(f"{HERE}<int:number>/injects/new/", preparing.write_new_inject, name="inject_new"),
    path(f"{HERE}<int:number>/injects/file/", chronologies.bring_chronology, name="chronology"),
    path(f"{HERE}<int:number>/injects/<int:inject>/", preparing.edit_inject, name="inject"),
    path(f"{HERE}<int:number>/injects/<int:inject>/remove/", preparing.remove_one_inject, name="inject_remove"),
    path(f"{USED}board/", views.show_board, name="board"),
    path(f"{USED}reached/", views.mark_reached, name="reached"),
    path(f"{USED}injects/", conducting.conduct_exercise, name="conduct"),
    path(f"{USED}injects/<int:inject>/play/", conducting.play_one_inject, name="play"),
    path(f"{USED}injects/<int:inject>/seen/", conducting.write_reaction, name="seen"),
    path(f"{USED}injects/alone/", conducting.let_injects_play, name="play_alone"),
    path(f"{USED}end/", views.end_one_activation, name="end"),
    path(f"{USED}debrief/", views.show_debrief, name="debrief"),
    path(f"{USED}debrief/write/", views.edit_debrief, name="debrief_write"),
    path(f"{USED}debrief/empty/", views.show_empty_debrief, name="debrief_empty"),
]
