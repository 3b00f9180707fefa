"""Seeded JSON documents, for the JSON test and the fuzz targets."""

import json

CHARACTERS = 'ab /\\"\0\b\f\n\r\t\x7fé云南\u2028\ufeff\uffff\U00020000\U0010ffff'


def make_text(rng):
    return "".join(rng.choices(CHARACTERS, k=rng.randrange(5)))


def make_value(rng, depth):
    kind = rng.randrange(3) if depth else 0
    if kind == 1:
        return [make_value(rng, depth - 1) for _ in range(rng.randrange(4))]
    if kind == 2:
        return {make_text(rng): make_value(rng, depth - 1) for _ in range(rng.randrange(4))}
    whole = rng.choice((1, -1)) * 2 ** rng.choice((0, 7, 53, 63, 64, 99)) + rng.randint(-1, 1)
    return rng.choice([None, True, False, make_text(rng), whole, rng.uniform(-9, 9) * 10.0 ** rng.randint(-30, 30)])


def make_document(rng):
    return json.dumps(make_value(rng, 3), ensure_ascii=rng.random() < 0.5, indent=rng.choice((None, 1, "\t"))).encode()
