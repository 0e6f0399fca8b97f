"""Simulate cascading failures: which services an outage brings down, when, for whom, and which measures help.

An *inventory* lists a territory's services. A *service* (feeder, mast, pump, care home) serves people or other
services, and a *dependency* links it to a *supplier*. Dependencies are grouped in *gates*: all, any, k of n, or one per
network. Each gate has a *reserve*, such as a battery. Its *autonomy* is how long the reserve lasts without supply, and
its *refill* is how long it takes to recharge. An *outage* cuts a service from outside, and a *rotation* cuts
load-shedding groups (*tranches*) in turn. A *loss* is a period when a service is down. Its *wave* is its number of
steps from the outage, and its *cause* is the supplier that broke the gate. A *deadlock* is a cycle of services waiting
for one another to restart. A *measure* is a mitigation, valued in *person-hours* of loss avoided.
"""
