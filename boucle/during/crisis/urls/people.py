"""URLs of the list of people and of teams."""

from django.urls import URLPattern, path

from boucle.during.crisis.people.views import (
    calls,
    case,
    doors,
    people,
    picker,
    placing,
    regrouping,
    teams,
    unaccounted,
)

patterns: list[URLPattern] = [
    path("room/<int:number>/people/", people.people_list, name="people"),
    path("room/<int:number>/people/offers/", picker.offer_cases, name="offers"),
    path("t/<slug:slug>/hosted-shelters/<int:pk>/offers/", picker.offer_cases_to_host, name="hosted_shelter_offers"),
    path("shelter/<int:pk>/<str:key>/offers/", picker.offer_cases_by_link, name="shelter_offers"),
    path("room/<int:number>/people/next-call/", calls.next_call, name="next_call"),
    path("room/<int:number>/people/unaccounted/", unaccounted.unaccounted_list, name="unaccounted"),
    path("room/<int:number>/people/round/", calls.start_round, name="round"),
    path("room/<int:number>/people/accesses/", people.access_log, name="people_accesses"),
    path("room/<int:number>/people/<int:pk>/", case.case_detail, name="party"),
    path("room/<int:number>/people/<int:pk>/same/", regrouping.find_same, name="party_same"),
    path("room/<int:number>/people/<int:pk>/correct/", regrouping.correct_case, name="party_correct"),
    path("room/<int:number>/people/<int:pk>/place/", placing.place_case, name="party_place"),
    path("room/<int:number>/people/unplaced/", placing.list_unplaced, name="unplaced"),
    path("room/<int:number>/people/<int:pk>/split/", regrouping.split_case, name="party_split"),
    *(
        path(f"room/<int:number>/people/<int:pk>/{verb}/", case.act_on_case, {"verb": verb}, name=f"party_{verb}")
        for verb in ("claim", "outside", "link", "unlink", "request")
    ),
    path("room/<int:number>/people/<int:pk>/team/", teams.send_team, name="party_team"),
    path("room/<int:number>/field/", teams.team_list, name="field_staff"),
    path("room/<int:number>/doors/", teams.team_list, name="door_streets"),  # released as a page of its own
    path("room/<int:number>/doors/<int:pk>/", teams.team_sheet, name="team_sheet"),
    path("doors/<int:pk>/<str:key>/", doors.team_page, name="doors"),
    path("doors/<int:pk>/<str:key>/<int:door>/", doors.door_detail, name="door"),
]
