"""The discrete-event simulation from outages to losses, vectorised over all services that change in a minute.

A gate is a group of suppliers that a service needs, with a reserve. It shuts when supply is missing and the reserve is
empty, and the service is then lost. A loss's wave is its number of steps from the outage.
"""

import numpy as np

from boucle.before.dominos.engine.event_queue import EventQueue
from boucle.before.dominos.engine.model import Ints, Longs, Model
from boucle.before.dominos.engine.state import ONE, State, sort_by_wave_descending
from boucle.before.dominos.engine.timed_changes import KINDS, NO_CHANGES, RESTART, TimedChanges
from boucle.before.dominos.engine.timeline import NEVER, NOBODY, Losses, Outages

EMPTY = np.empty(0, np.int64)


def run(
    model: Model,
    outages: Outages,
    horizon: int,
    *,
    copies: int = 1,
    autonomy: Ints | None = None,
    explains: bool = True,
    later: TimedChanges = NO_CHANGES,
) -> Losses:
    """Simulate the outages and return every loss before minute `horizon`.

    `copies` simulates that many territories side by side, with service s of copy c numbered s * copies + c. `autonomy`
    overrides how many minutes each reserve lasts, per gate or per gate and copy. `later` holds mid-run changes.
    `explains=False` skips waves and causes and leaves the losses unsorted.
    """
    autonomy = model.autonomy if autonomy is None else autonomy
    simulation = Simulation(outages, horizon, State(model, copies, autonomy, explains=explains, later=later))
    while event := simulation.queue.pop():
        simulation.step(*event)
    return simulation.collect_losses()


class Simulation:
    def __init__(self, outages: Outages, horizon: int, state: State) -> None:
        self.outages = outages
        self.horizon = horizon
        self.state = state
        self.queue = EventQueue(horizon)
        outage_rows = np.arange(len(outages))
        self.queue.add("start", outage_rows, outages.start)
        self.queue.add("end", outage_rows, outages.end)
        self.queue.add("change", np.arange(len(state.later)), state.later.minute)
        self.found: list[tuple[Longs | Ints, ...]] = []

    def step(self, minute: int, events: dict[str, Longs]) -> None:
        """Process the events of one minute.

        Recoveries come first, so that a service does not fail when one supplier takes over from another. Losses come
        next. Finally, recoveries that relied on a supplier just lost are undone.
        """
        state = self.state
        started = events["start"]
        ended = events["end"]
        ready = events["service"]
        renewed, held = self.apply_changes(events["change"], minute) if len(events["change"]) else (EMPTY, EMPTY)
        ready = np.concatenate((ready, held))
        moved = [
            self.apply_outages(started, ended, minute),
            state.expire_reserves(np.concatenate((events["gate"], renewed)), minute),
        ]
        freed = self.outages.service[ended]
        returned, opened = self.propagate_recoveries(np.concatenate((freed, ready)), minute)
        moved += opened
        candidates = np.concatenate(moved)
        while True:
            fallen, shut = self.propagate_losses(candidates, minute)
            moved += shut
            if not self.has_unsupported_recovery(returned, fallen):
                break
            doubted = state.mark_down(returned[~state.is_down[returned]], minute)
            returned, opened = self.propagate_recoveries(returned, minute)
            moved += [doubted, *opened]
            candidates = np.concatenate((doubted, *opened))
        hit = self.outages.service[started]
        self.end_minute(np.concatenate((hit, freed, ready, state.service_of(np.concatenate(moved)))), minute)
        if not len(renewed):
            return
        draining = renewed[state.was_unmet[renewed] & ~state.is_shut[renewed]]
        self.queue.add("gate", draining, minute + state.minutes_left(draining, minute))

    def apply_changes(self, changes: Longs, minute: int) -> tuple[Longs, Longs]:
        """Apply mid-run changes. Return the gates whose reserve changed and the services that may now recover."""
        state = self.state
        later = self.state.later
        opened, gates = state.apply_changes(changes, minute)
        restarts = changes[later.what[changes] == KINDS.index(RESTART)]
        for service, lag in zip(later.row[restarts].tolist(), later.value[restarts].tolist(), strict=True):
            free_since = state.ready_at[service] - 1 - state.restart[service]
            state.restart[service] = lag
            if state.ready_at[service]:
                state.ready_at[service] = max(minute, free_since + int(lag)) + 1
        waiting = later.row[restarts]
        waiting = state.unique_services(waiting[state.ready_at[waiting] > 0])
        is_ready = state.ready_at[waiting] == minute + 1
        self.queue.add("service", waiting[~is_ready], state.ready_at[waiting[~is_ready]] - 1)
        return gates, np.concatenate((state.service_of(opened), waiting[is_ready]))

    def apply_outages(self, started: Longs, ended: Longs, minute: int) -> Longs:
        """Start and end outages. Return the gates that shut as a result."""
        state = self.state
        np.subtract.at(state.hits, self.outages.service[ended], ONE)
        np.add.at(state.hits, self.outages.service[started], ONE)
        services = self.outages.service[started]
        fresh = ~state.is_down[services] & (state.hits[services] > 0)
        services = services[fresh]
        rows = started[fresh]
        state.outage[services[::-1]] = rows[::-1]
        state.wave[services] = 0
        state.because[services] = NOBODY
        state.since[services] = minute
        return state.mark_down(state.unique_services(services), minute)

    def propagate_recoveries(self, asked: Longs, minute: int) -> tuple[Longs, list[Longs]]:
        """Restart the services in `asked` that can restart, then their dependants.

        Return the restarted services and the gates that opened.
        """
        state = self.state
        returned = [EMPTY]
        opened: list[Longs] = []
        while len(asked):
            is_free = state.is_down[asked] & (state.lost_at[asked] > 0)
            is_free &= (state.hits[asked] == 0) & (state.blocked[asked] == 0)
            asked = asked[is_free]
            lag = state.get_service_values(state.restart, asked)
            asked = state.unique_services(asked[(lag == 0) | (state.ready_at[asked] == minute + 1)])
            returned.append(asked)
            gates = state.mark_up(asked)
            opened.append(gates)
            asked = state.service_of(gates)
        return np.concatenate(returned), opened

    def propagate_losses(self, gates: Longs, minute: int) -> tuple[Longs, list[Longs]]:
        """Cascade losses from these gates. Return the services lost and the gates that shut in each wave."""
        state = self.state
        fallen = [EMPTY]
        shut: list[Longs] = []
        while True:
            gates = gates[state.is_shut[gates]]
            services = state.service_of(gates)
            up = ~state.is_down[services]
            gates = gates[up]
            services = services[up]
            if not len(gates):
                return np.concatenate(fallen), shut
            if state.explains:
                self.record_causes(gates, services, minute)
            fallen.append(state.unique_services(services))
            gates = state.mark_down(fallen[-1], minute)
            shut.append(gates)

    def record_causes(self, gates: Longs, services: Longs, minute: int) -> None:
        """Record the cause of each loss.

        If several gates of a service shut in this minute, the cause is taken from the gate with the lowest wave.
        """
        state = self.state
        new = state.lost_at[services] == 0
        gates = gates[new]
        gates = sort_by_wave_descending(gates, state.breaker_wave[gates])
        services = state.service_of(gates)
        state.because[services] = state.breaker[gates]
        state.wave[services] = state.breaker_wave[gates] + 1
        state.since[services] = np.where(state.was_unmet[gates], state.changed[gates], minute)
        state.outage[services] = NOBODY

    def has_unsupported_recovery(self, returned: Longs, fallen: Longs) -> bool:
        """Return whether a service that recovered this minute may now be supplied only by its own cycle.

        This happens when the supplier that restarted the cycle fails in the same minute. Outside cycles, a failed
        supplier simply shuts the gate.
        """
        state = self.state
        if not len(returned) or not len(fallen):
            return False
        in_cycle = returned[state.get_service_values(state.model.in_loop, returned)]
        if not len(in_cycle) or state.is_down[in_cycle].all():
            return False
        behind = state.service_of(state.list_fed_gates(fallen)[0])
        behind = behind[state.get_service_values(state.model.in_loop, behind)]
        return bool((~state.is_down[behind] & (state.lost_at[behind] > 0)).any())

    def end_minute(self, services: Longs, minute: int) -> None:
        """End the minute by recording finished losses and scheduling reserve expiries and restarts."""
        state = self.state
        self.queue.add("gate", *state.settle(minute))
        services = state.unique_services(services)
        is_down = state.is_down[services]
        was_down = state.lost_at[services] > 0
        self.record_losses(services[was_down & ~is_down], minute)
        state.lost_at[services[is_down & ~was_down]] = minute + 1
        down = services[is_down]
        is_free = (state.blocked[down] == 0) & (state.hits[down] == 0)
        state.ready_at[services[~is_down]] = 0
        state.ready_at[down[~is_free]] = 0
        starting = down[is_free]
        starting = starting[state.ready_at[starting] == 0]
        when = minute + state.get_service_values(state.restart, starting)
        state.ready_at[starting] = when + 1
        self.queue.add("service", starting, when)

    def record_losses(self, services: Longs, end: int) -> None:
        state = self.state
        columns: tuple[Longs | Ints, ...] = (
            services,
            state.lost_at[services] - 1,
            np.full(len(services), end, np.int32),
        )
        if state.explains:
            columns += tuple(column[services] for column in (state.wave, state.because, state.since, state.outage))
        self.found.append(columns)
        state.lost_at[services] = 0

    def collect_losses(self) -> Losses:
        self.record_losses(np.flatnonzero(self.state.lost_at), NEVER)
        columns = [np.concatenate(parts) for parts in zip(*self.found, strict=True)]
        if not self.state.explains:
            return Losses(len(self.state.is_down), self.horizon, *columns, *[EMPTY] * 4)
        order = np.argsort(columns[0] * np.int64(self.horizon) + columns[1])  # a service's losses never share a start
        return Losses(len(self.state.is_down), self.horizon, *(column[order] for column in columns))
