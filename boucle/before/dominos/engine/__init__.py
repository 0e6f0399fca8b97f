"""Simulate cascading failures on plain values and arrays, without Django. Results are exact to the minute.

From files to results::

    read = reading.territory(services_file, dependencies_file)   # read.services, .dependencies, .problems
    town = model.compile(read.services, read.dependencies)
    plan = reading_plan.schedule(schedule_file, read.services)   # plan.outages, .events, .problems
    losses = run.run(town, plan.outages, horizon)                # horizon in minutes
    tally.tally(town, losses)                                    # person-hours by place, vulnerability, kind
    tally.breaks(town, losses)                                   # first loss of each vital function
    why.chain(losses, service)                                   # from a loss to the outage that began it
    draws.draw(town, plan.outages, horizon, 1000, seed)          # Monte-Carlo; draws.band(...) of any column
    ranking.single(town, horizon), ranking.pairs(...)            # N-1, N-2
    tornado.tornado(town, plan.outages, horizon)
    reading_plan.read_measures(file, read.services), measures.compare(town, plan.outages, horizon, [...])
    deadlocks.after(town, losses.down_at(horizon - 1)), deadlocks.black_start(town)
    equity.of_outages(town, plan.outages, horizon)
    schedule.belgian(days), schedule.french(feeders, days), schedule.outages(services, cuts)

Services, suppliers and outages are identified by their row, counted from 0, and `services.ids[row]` is a service's id.
`draws` and `ranking` take `workers=` (processes) or `cluster=` (a Dask client), which never change the results. `reach`
finds the outages in a network where supply follows a path. `inoperability` is a separate input-output model.

What a run computes
-------------------

*Time* is in whole minutes from the start. Intervals are half-open, so an outage from 18:00 to 20:00 is over at 20:00.
Before minute 0, every service is up and every reserve is full.

*Gates.* A service needs all of its gates. A gate holds when enough of its suppliers are up: all, any or k of n. "One in
each network" becomes one "any" gate per network. An "all" row without a group is a gate of its own, with its own
reserve.

*Reserves.* While a gate does not hold, it drains a reserve of `autonomy` minutes. When the reserve is empty, the gate
shuts and the service is lost. While the gate holds, the reserve refills, either at once or by one hour per `refill`
minutes of supply, so repeated cuts may find it emptier each time. A supplier that replaces another in the same minute
leaves no gap.

*Services.* A service is lost when an outage hits it or one of its gates is shut. It is up again once it has been free
of both for its `restart` minutes. Its remaining reserves may cover that time.

*Mid-run changes.* A measure may start during the run (`later`). A new reserve starts full and reopens its gate if it
was shut. A service that becomes sheltered is no longer hit by outages.

*Cycles.* In each minute, the services that stay up are a greatest fixed point, and those that recover are a least fixed
point. So services that supply one another stay up until something makes one of them fail, and services that wait for
one another stay down (see `deadlocks`). The result is unique, because more supply never shuts a gate.

*Causes.* The cause of a loss is the supplier whose failure left its gate with too few. If several fail in the same
minute, it is the one with the lowest wave, then the lowest row. A service hit by an outage is in *wave* 0, and one lost
because of a wave n loss is in wave n + 1. *Person-hours* add up each service's people × hours down, within the horizon.
"""
