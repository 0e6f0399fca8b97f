"""Routes of the SMS status page, of the test SMS's link and of the gateway's webhook."""

from django.urls import path

from boucle.foundation.sms import views

app_name = "sms"
urlpatterns = [
    path("state/sms/", views.gateway_status, name="status"),
    path("sms/test/<slug:code>/", views.open_test_link, name="test_link"),
    path("sms/webhook/<str:token>/", views.receive_webhook, name="webhook"),
]
