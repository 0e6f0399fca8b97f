"""Cascading failure simulation: what an outage brings down, when, for whom, and which measures help.

A *service* serves people or other services: a feeder, mast, pump or care home. A *dependency* links it to a *supplier*.
A service's dependencies are grouped in *gates*: all, any, k of n, or one per network. Each gate has a *reserve*,
initially full; its *autonomy* is how long it lasts once the gate fails, its *refill* how long supply takes to recharge
it.

An *outage* cuts a service from outside; a *rotation* cuts *tranches* in turn. A *loss* is a period when a service is
down; its *wave* is its distance from the outage, its *cause* the supplier that broke the gate. A *deadlock* is a cycle
of services waiting for one another to restart. A *measure* changes the territory; its benefit is counted in
*person-hours* without service.
"""
