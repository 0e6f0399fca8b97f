"""Routes of the SMS status page and of the gateway's webhook."""

from django.urls import path

from boucle.foundation.sms import views

app_name = "sms"
urlpatterns = [
    path("state/sms/", views.gateway_status, name="status"),
    path("sms/webhook/<str:token>/", views.receive_webhook, name="webhook"),
]
