"""Decides whether a handler is correct, by visiting every state of some small workloads. It uses no code of Ackboard.

The rules:
- Each payment has the provider operations and business changes that it has alone and without faults.
- A mail may be repeated once for each fault that hits it, or that follows it before the next call or mail.
  A repeat that a lock or a record would prevent is wrong.
- After the faults, every message can still be finished.
- A declined charge is not followed by the changes that follow a successful one. It may be retried forever, but
  once it is acknowledged, other payments must finish.
- An unreadable message may stay in its queue, but its neighbours must finish.
"""
import collections

from .moves import Event, Moves, Workload

BUSINESS_TABLES = {"charges", "transfers", "orders", "ledger", "invoices", "wallets", "stock", "subscriptions",
                   "prices", "comments", "parcels", "mail"}
PROGRESS = "progress"  # the place that is damaged if a message can never be finished
PAYMENT, SECOND_EVENT = Event("p1", "e1", "a1"), Event("p1", "e2", "a1")
OLDER_EVENT = Event("p1", "e0", "a1", is_older=True)
SAME_ACCOUNT, OTHER_ACCOUNT = Event("p2", "e3", "a1"), Event("p2", "e3", "a2")


def workloads(handler):
    yield Workload("one message", (PAYMENT,), 2)
    yield Workload("two events for one payment", (PAYMENT, SECOND_EVENT), 1)
    yield Workload("two payments of one account", (PAYMENT, SAME_ACCOUNT), 1)
    if any(step["do"] == "charge" for step in handler["steps"]):
        yield Workload("a declined charge", (PAYMENT,), 0, declines=True)
        if handler["errors"]["declined"] in ("drop", "record"):
            yield Workload("a payment beside a declined one", (PAYMENT, OTHER_ACCOUNT), 0, declines=True)
    if handler["older_steps"]:
        yield Workload("an older event first", (OLDER_EVENT, PAYMENT), 1)
    if handler["older_steps"] and handler["source"] == "kafka":  # Other sources deliver in any order anyway.
        yield Workload("an older event last", (PAYMENT, OLDER_EVENT), 1)
    if handler["source"] in ("kafka", "lambda"):
        yield Workload("a batch", (PAYMENT, OTHER_ACCOUNT), 2, is_batch=True)
        yield Workload("one account twice in a batch", (PAYMENT, SAME_ACCOUNT), 1, is_batch=True)
        yield Workload("one payment twice in a batch", (PAYMENT, SECOND_EVENT), 1, is_batch=True)
        yield Workload("an unreadable message", (PAYMENT, None, OTHER_ACCOUNT), 0, is_batch=True)


def business_facts(state):
    return {cell[1:]: value for cell, value in state.cells if cell[0] == "row" and cell[1] in BUSINESS_TABLES}


def fault_free_states(handler, event):
    moves = Moves(handler, Workload("", (event,), 0))
    states = [moves.deliver(moves.first_state(), (0,))]
    while states[-1].workers[0] and (served := moves.serve(states[-1], 0)):
        states.append(served)
    return states


def fault_free_result(handler, event=PAYMENT):
    """Returns the business facts after one delivery, or None if that delivery fails or blocks itself."""
    last = fault_free_states(handler, event)[-1]
    return None if last.queue or last.workers[0] else business_facts(last)


def sum_of_payments(handler, events):
    facts = {}
    for event in {event.payment: event for event in events if event and not event.is_older}.values():
        for place, value in fault_free_result(handler, event).items():
            facts[place] = facts[place] + value if place in facts else value
    return facts


def facts_after_charge(handler):
    history = [business_facts(state) for state in fault_free_states(handler, PAYMENT)]
    at_charge = next(facts for facts in history if any(table == "charges" for table, _ in facts))
    return history[-1].items() - at_charge.items()


class Search:
    """Visits the states of one workload in layers: those without a fault, then those with one, and so on."""

    def __init__(self, handler, workload):
        self.handler, self.workload, self.moves = handler, workload, Moves(handler, workload)
        self.expected = sum_of_payments(handler, workload.events)
        is_lone_decline = workload.declines and len(workload.events) == 1
        self.forbidden = facts_after_charge(handler) if is_lone_decline else set()
        self.may_block = is_lone_decline
        self.faults_before, self.layer = {}, []

    def excess(self, facts):
        """Numbers only grow, so an excess is final."""
        return {(place, value) for place, value in facts.items()
                if isinstance(value, int) and abs(value) > abs(self.expected.get(place, 0))}

    def without_excess(self, state):
        """Keeps the search finite when it goes on past an excess. A price stays, because later steps use it."""
        excess = {(place, value) for place, value in self.excess(business_facts(state)) if place[0] != "prices"}
        usual = {(("row", *place), self.expected[place]) for place, _ in excess if place in self.expected}
        return state._replace(cells=state.cells - {(("row", *place), value) for place, value in excess} | usual)

    def wrong_tables(self, state):
        facts, events = business_facts(state), self.workload.events
        wrong = self.excess(facts)
        if self.workload.declines:
            wrong |= facts.items() & self.forbidden
        elif not any(state.workers) and not any(events[position] for position in state.queue):
            wrong |= facts.items() ^ self.expected.items()
        return sorted({place[0] for place, _ in wrong})

    def entries(self):
        if not self.faults_before:
            return [(self.moves.first_state(), ())]
        return [(result, (*self.faults_before[state], name))
                for state in self.layer for name, result in self.moves.faults(state)]

    def next_layer(self):
        """Yields the description and the damaged places of each violation."""
        waiting, self.layer = self.entries()[::-1], {}
        while waiting:
            state, faults = waiting.pop()
            if state in self.faults_before:
                continue
            self.faults_before[state] = faults
            if tables := self.wrong_tables(state):
                yield self.describe(state, "wrong " + " and ".join(tables)), tables
            self.layer[state] = self.moves.ordinary(self.without_excess(state) if tables else state)
            waiting += [(result, faults) for result in self.layer[state]]
        for state in [] if self.may_block else self.stuck_states():
            unfinished = {place[0] for place, _ in self.expected.items() - business_facts(state).items()}
            yield self.describe(state, "no progress"), [PROGRESS, *sorted(unfinished)]

    def stuck_states(self):
        """Finds the states from which the work can neither end nor reach a state of an earlier layer."""
        sources = collections.defaultdict(list)
        for state, results in self.layer.items():
            for result in results:
                sources[result].append(state)
        events = self.workload.events
        waiting = [state for state in (*sources, *self.layer) if state not in self.layer
                   or not (any(events[position] for position in state.queue) or any(state.workers))]
        can_end = set()
        while waiting:
            can_end.add(waiting[-1])
            waiting += sources.pop(waiting.pop(), [])
        return [state for state in self.layer if state not in can_end]

    def describe(self, state, result):
        return f"{', then '.join((self.workload.name, *self.faults_before[state]))}: {result}"


def violations(handler, is_limited=False):
    searches = [Search(handler, workload._replace(is_limited=is_limited)) for workload in workloads(handler)]
    for faults in range(max(search.workload.faults for search in searches) + 1):
        for search in searches:
            if faults <= search.workload.faults:
                yield from search.next_layer()


def violation(handler):
    """Describes a violation with the fewest faults. Returns None for a correct handler."""
    return next((description for description, _ in violations(handler)), None)


def is_beyond_limits(handler):
    """Whether the handler is broken, but only by faults that a trial cannot inject."""
    return handler["store"] == "sqlite" and not any(violations(handler, True)) and bool(violation(handler))


def damaged_places(handler):
    """Yields each member of BUSINESS_TABLES that can end wrong, and PROGRESS. It searches only as far as it is read."""
    seen = set()
    for _, places in violations(handler):
        yield from (place for place in places if place not in seen)
        seen.update(places)
