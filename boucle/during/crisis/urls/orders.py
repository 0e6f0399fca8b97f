"""Routes for orders and decrees."""

from django.urls import URLPattern, path

from boucle.during.crisis.orders.decrees import views as decrees
from boucle.during.crisis.orders.views import staff as orders

patterns: list[URLPattern] = [
    path("room/<int:number>/map/order/", orders.give_order, name="give_order"),
    path("room/<int:number>/map/<int:zone_id>/change/", orders.change_order, name="change_order"),
    path("room/<int:number>/map/<int:zone_id>/end/", orders.end_order, name="end_order"),
    path("room/<int:number>/orders/", decrees.decree_list, name="orders"),
    path("room/<int:number>/orders/new/", decrees.create_decree, name="write_order"),
    path("room/<int:number>/orders/<int:pk>/", decrees.decree_detail, name="order"),
]
