"""Turns a seed and a number into a handler."""
import copy
from random import Random

from .designs import SOURCES, correct_handler
from .model import fault_free_result
from .mutations import MUTATIONS, DoesNotApply

MUTATION_COUNTS = (0, 0, 1, 1, 1, 1, 1, 2)
DESIGN_ATTEMPTS = 20


def mutated(random, handler, mutations):
    """Raises DoesNotApply if one payment without faults ends differently, which an ordinary test would show."""
    result = copy.deepcopy(handler)
    for mutation in mutations:
        detail = mutation(random, result)
        result["mutations"].append(mutation.__name__ + (f":{detail}" if detail else ""))
    if fault_free_result(result) != fault_free_result(handler):
        raise DoesNotApply()
    return result


def generate(seed, number):
    """Chooses the mutations before the design, so that those which fit few designs are not rare."""
    random, source = Random(f"{seed}/{number}"), SOURCES[number % len(SOURCES)]
    count = random.choice(MUTATION_COUNTS)
    while True:
        mutations = random.sample(MUTATIONS, count)
        for _ in range(DESIGN_ATTEMPTS):
            try:
                return mutated(random, correct_handler(random, source), mutations)
            except DoesNotApply:
                continue
