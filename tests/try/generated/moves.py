"""The model's states, and the moves between them: deliveries, requests and faults."""
from collections import namedtuple

from .consumer.handler import Failure, Message, handle
from .world import Blocked, World

Event = namedtuple("Event", "payment event account amount is_older", defaults=(999, False))
# An event that is None is unreadable. One process takes a batch; otherwise two processes take one message each.
# With `declines`, each charge for the first event is declined. With `is_limited`, there is no fault that a trial
# cannot inject.
Workload = namedtuple("Workload", "name events faults is_batch declines is_limited", defaults=(False, False, False))
# `queue` has the positions of the unacknowledged events. Each of the two `workers` is a Progress, or None.
State = namedtuple("State", "cells queue workers")
Error = namedtuple("Error", "kind")

# For each service: the errors of a request that had no effect, and those of a request that had its effect.
ERRORS = {"provider": (("unavailable", "limited", "network"), ("unavailable", "network")),
          "store": (("store",), ("store",)), "leases": (("store",), ("store",)), "source": ((), ()),
          "mail": (("mail",), ("mail",))}


def excused(state, mail):
    """Allows one repeat of a mail that has been sent."""
    is_sent = mail and (("row", "mail", mail), 1) in state.cells
    return state._replace(cells=state.cells | {(("excused", mail), True)}) if is_sent else state


class Progress:
    """A handler that has received some responses. A generator cannot be copied, so each new one replays them."""

    def __init__(self, start, positions, responses=()):
        self.start, self.positions, self.responses, self.children = start, positions, responses, {}
        requests = start()
        self.request, self.has_acknowledged, self.has_republished = next(requests), False, False
        self.last_mail = None  # the mail that a fault at this request may repeat
        self.follow_mail()
        for response in responses:
            self.has_acknowledged |= self.request == ("source", "acknowledge")
            self.has_republished |= self.request == ("source", "republish")
            is_error = isinstance(response, Error)
            self.request = requests.throw(Failure(response.kind)) if is_error else requests.send(response)
            self.follow_mail()

    def follow_mail(self):
        if self.request[0] in ("mail", "provider"):
            self.last_mail = self.request[2:] if self.request[0] == "mail" else None

    def after(self, response):
        if response not in self.children:
            self.children[response] = Progress(self.start, self.positions, (*self.responses, response))
        return self.children[response]


class Moves:
    def __init__(self, handler, workload):
        self.handler, self.workload, self.starts = handler, workload, {}
        self.is_ordered = handler["source"] == "kafka"
        self.sees_redeliveries = ("redeliver_once" in handler["errors"].values()
                                  or any(step.get("only_if_redelivered") for step in handler["steps"]))
        self.sees_date = any(step.get("suffix") == "date" for step in handler["steps"])

    def first_state(self):
        cells = {("declines", self.workload.events[0].payment): True} if self.workload.declines else {}
        if self.handler["has_setup"]:
            cells.update({("row", "orders", event.payment): "new" for event in self.workload.events if event})
        return State(frozenset(cells.items()), frozenset(range(len(self.workload.events))), (None, None))

    def world(self, state, me):
        return World(self.handler["store"], dict(state.cells), me)

    def changed(self, state, world, progress):
        workers = (progress, state.workers[1]) if world.me == 0 else (state.workers[0], progress)
        return State(frozenset(world.cells.items()), state.queue, workers)

    def deliver(self, state, positions):
        world = self.world(state, state.workers.index(None))
        flags = tuple(("delivered", position) in world.cells for position in positions)
        if self.sees_redeliveries:
            world.cells.update({("delivered", position): True for position in positions})
        if (positions, flags) not in self.starts:
            events = [self.workload.events[position] for position in positions]
            batch = [event and Message(*event, flag) for event, flag in zip(events, flags)]
            self.starts[positions, flags] = Progress(lambda: handle(self.handler, batch), positions)
        return self.changed(state, world, self.starts[positions, flags])

    def deliverable(self, state):
        queue, events = sorted(state.queue), self.workload.events
        if self.workload.is_batch:
            return [tuple(queue)] if queue and not any(state.workers) else []
        if self.is_ordered:  # The records of one payment share a partition.
            queue = {events[position].payment: position for position in reversed(queue)}.values()
        taken = [worker.positions for worker in state.workers if worker]
        return [(position,) for position in queue if (position,) not in taken and len(taken) < 2]

    def settle(self, state, world, progress):
        operation, positions = progress.request[1], set(progress.positions)
        if operation == "finish":
            world.end_delivery()
            failed = progress.request[2]
            if failed and self.is_ordered:
                failed = range(min(failed), len(positions))
            positions -= {progress.positions[index] for index in failed}
        if operation == "republish":  # The copy takes the place of the message.
            state = state._replace(queue=state.queue | positions)
        elif not progress.has_acknowledged and not progress.has_republished:
            state = state._replace(queue=state.queue - positions)
        return self.changed(state, world, None if operation == "finish" else progress.after(None))

    def serve(self, state, me, error=None, has_effect=True):
        """Returns None if the request waits for a lock."""
        world, progress = self.world(state, me), state.workers[me]
        if progress.request[0] == "source":
            return self.settle(state, world, progress)
        try:
            response = world.serve(progress.request) if has_effect else None
        except Blocked:
            return None
        except Failure as failure:
            response = Error(failure.args[0])
        if error and progress.request[0] == "store":
            world.end_transaction()
        return self.changed(state, world, progress.after(Error(error) if error else response))

    def expiries(self, state, is_held):
        leases = [item for item in state.cells if item[0][0] == "lease"]
        return [state._replace(cells=state.cells - {(cell, (holder, expires))})
                for cell, (holder, expires) in sorted(leases) if expires and (holder is not None) == is_held]

    def ordinary(self, state):
        """Returns the states that can follow without a fault."""
        served = [self.serve(state, me) for me in (0, 1) if state.workers[me]]
        delivered = [self.deliver(state, positions) for positions in self.deliverable(state)]
        return [*filter(None, served), *self.expiries(state, False), *delivered]

    def faults(self, state):
        """Yields the name of each possible fault, and the state after it."""
        for expired in self.expiries(state, True):
            yield "a pause outlasts the lease", expired
        if len(self.workload.events) == 1 and state.queue and state.workers.count(None) == 1:
            yield "a concurrent duplicate", self.deliver(state, (0,))
        for me, progress in enumerate(state.workers):
            if progress and self.world(state, me).is_remote(progress.request):
                place = " ".join(progress.request[:3 if progress.request[0] == "store" else 2])
                for name, result in self.faults_of_request(state, me, progress.request):
                    if result:
                        yield f"{name} '{place}'", excused(result, progress.last_mail)

    def faults_of_request(self, state, me, request):
        world = self.world(state, me)
        world.crash()
        yield "a crash before", self.changed(state, world, None)
        if self.sees_date:
            world.cells["date", ] = "-tomorrow"
            yield "a crash until the next day before", self.changed(state, world, None)
        before, after = ERRORS[request[0]]
        if request[0] == "store" and world.product == "sqlite":
            after = ()  # There is no response to lose.
            # docs/limits.md lists these errors.
            if self.workload.is_limited and (request[1] in ("get", "commit") or state.workers[me].has_acknowledged):
                before = ()
        if request[0] == "provider":
            yield "an outage at", self.serve(state._replace(cells=state.cells | {(("outage", me), True)}), me)
            before += ("conflict",) * (("key", request[2]) in world.cells)
        for error in before:
            yield f"the error '{error}' instead of", self.serve(state, me, error, has_effect=False)
        for error in after:
            yield f"the error '{error}' after", self.serve(state, me, error)
