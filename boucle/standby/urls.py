"""Routes of the standby laptop: the site's pages, the endpoints that the laptop calls, and the laptop's own pages."""

from django.urls import path

from boucle.standby.laptop import views as laptop_views
from boucle.standby.pairing import api, views

app_name = "standby"
urlpatterns = [
    path("standby/", views.overview, name="overview"),
    path("standby/pairing/", views.pairing, name="pairing"),
    path("standby/procedure/", views.procedure, name="procedure"),
    path("standby/api/<slug:endpoint>", api.dispatch, name="api"),
    path("box/", laptop_views.screen, name="laptop"),
    path("box/sms/", laptop_views.sms_settings, name="laptop_sms"),
    path("box/sign-in/<str:secret>/", laptop_views.sign_in, name="sign_in"),
]
