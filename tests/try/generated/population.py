"""Turns a seed and a number into a handler.

Handlers come in families that share one review: a correct original, then broken mutants, and last a mutant that may
be harmless. A plain handler has an original of its own, without the features of variety.py.
"""
import copy
from random import Random

from .designs import SOURCES, correct_handler
from .model import fault_free_result, violation
from .mutations import (MAIL_MUTATIONS, MUTATIONS, DoesNotApply, leak_mutex_after_decline, leak_mutex_after_error,
                        mail_before_call)
from .variety import varied_handler

ALL_SOURCES = (*SOURCES, "polling")
FAMILY_SIZE = 8
SECOND_MUTATION_CHANCE = 0.3
# A leak breaks almost every original, so leaks would crowd out the other mutations if each family had them.
LEAKS, LEAK_CHANCE = (leak_mutex_after_error, leak_mutex_after_decline), 0.3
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


def original_number(number):
    return number - number % FAMILY_SIZE


def family_member(seed, number):
    family, member = divmod(number, FAMILY_SIZE)
    random = Random(f"{seed}/family {family}")
    original = varied_handler(random, ALL_SOURCES[family % len(ALL_SOURCES)])
    if member == 0:
        return original
    mutations = [each for each in MUTATIONS + MAIL_MUTATIONS if each not in LEAKS or random.random() < LEAK_CHANCE]
    random.shuffle(mutations)
    random = Random(f"{seed}/member {number}")
    # Each member first tries its own share of the mutations, so that few members are alike.
    share = mutations[member - 1::FAMILY_SIZE - 1]
    if member == 1:  # Few originals have both a mail and a call, so this mutation comes first.
        share.append(mail_before_call)
    while True:
        chosen = [share.pop() if share else random.choice(mutations)]
        if random.random() < SECOND_MUTATION_CHANCE:
            chosen.append(random.choice(mutations))
        try:
            mutant = mutated(random, original, chosen)
        except DoesNotApply:
            continue
        if member == FAMILY_SIZE - 1 or violation(mutant):
            return mutant


def generate(seed, number):
    """Returns a plain handler. Tests and benchmarks pin these by number.

    The mutations are chosen before the design, so that those which fit few designs are not rare.
    """
    random, source = Random(f"{seed}/{number}"), SOURCES[number % len(SOURCES)]
    count = random.choice(MUTATION_COUNTS)
    while True:
        mutations = random.sample(MUTATIONS, count)
        for _ in range(DESIGN_ATTEMPTS):
            try:
                return mutated(random, correct_handler(random, source), mutations)
            except DoesNotApply:
                continue
