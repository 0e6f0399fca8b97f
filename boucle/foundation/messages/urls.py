"""Routes of subscriptions and of the demo mailbox."""

from django.urls import path

from boucle.foundation.messages import views

app_name = "messages"

urlpatterns = [
    path("mailbox/", views.mailbox_list, name="mailbox"),
    path("mailbox/<int:number>/", views.mailbox_detail, name="mailbox_mail"),
    path("t/<slug:slug>/subscribe/", views.subscribe, name="subscribe"),
    path("t/<slug:slug>/subscribe/asked/", views.subscription_pending, name="subscription_pending"),
    path("subscriptions/confirm/<str:token>/", views.confirm_subscription, name="confirm"),
    path("subscriptions/leave/<str:token>/", views.unsubscribe, name="unsubscribe"),
]
