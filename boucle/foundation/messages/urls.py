"""Routes of subscriptions and of the demo mailbox."""

from django.urls import path

from boucle.foundation.messages.views import mailbox, subscriptions

app_name = "messages"

urlpatterns = [
    path("mailbox/", mailbox.mailbox_list, name="mailbox"),
    path("mailbox/<int:number>/", mailbox.mailbox_detail, name="mailbox_mail"),
    path("t/<slug:slug>/subscribe/", subscriptions.subscribe, name="subscribe"),
    path("t/<slug:slug>/subscribe/asked/", subscriptions.subscription_pending, name="subscription_pending"),
    path("subscriptions/confirm/<str:token>/", subscriptions.confirm_subscription, name="confirm"),
    path("subscriptions/leave/<str:token>/", subscriptions.unsubscribe, name="unsubscribe"),
]
