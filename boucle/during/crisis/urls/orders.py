"""Routes for municipal orders."""

from django.urls import URLPattern, path

from boucle.during.crisis.orders import views

patterns: list[URLPattern] = [
    path("room/<int:number>/orders/", views.order_list, name="orders"),
    path("room/<int:number>/orders/new/", views.create_order, name="write_order"),
    path("room/<int:number>/orders/<int:pk>/", views.order_detail, name="order"),
]
