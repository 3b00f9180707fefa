"""Goal: the JSON reader is strict, and keeps its choices where RFC 8259 leaves one.

Method: Python's parser, with those choices added, judges all short texts over small alphabets and damaged documents.
"""

import itertools
import json

from tests.vectors.documents import make_document
from tests.vectors.support import VectorTest, mutate


def distinct(pairs):
    if len(dict(pairs)) != len(pairs):
        raise ValueError("duplicate key")
    return dict(pairs)


def python_accepts(raw):
    try:
        value = json.loads(raw.decode(), object_pairs_hook=distinct, parse_int=float)
        # Writing the value back fails on NaN, on overflow and on a lone surrogate.
        json.dumps(value, allow_nan=False, ensure_ascii=False).encode()
    except ValueError:
        return False
    return True


def all_texts(tokens, length):
    return ["".join(text).encode() for size in range(length + 1) for text in itertools.product(tokens, repeat=size)]


class Json(VectorTest):
    def compare(self, texts):
        cases = [({"raw": raw}, python_accepts(raw)) for raw in texts]
        self.assertEqual({verdict for _, verdict in cases}, {True, False})
        self.expect("json.check", cases)

    def test_structure(self):
        self.compare(all_texts([*"[]{},:1", '"k"', '"k":0'], 4))

    def test_numbers(self):
        self.compare([form % text for text in all_texts("-+07.eE", 4) for form in (b"%b", b"[%b]")])

    def test_words(self):
        self.compare(all_texts(["null", "true", "fals", "e", "True", "NaN", "Infinity", "-", "/**/", "//\n", "''"], 2))

    def test_escapes(self):
        escapes = [rf"\u{digits}" for digits in ("0000", "d7ff", "D800", "dbff", "dc00", "DFFF", "e000", "12", "g000")]
        self.compare([form % text for text in all_texts([*escapes, "\\", "n"], 3) for form in (b'"%b"', b'{"%b":0}')])

    def test_every_byte_in_every_place(self):
        forms = (b"%c[]", b"[%c]", b"[]%c", b"1%c", b'"%c"', b'"\\%c"', b'{"k"%c1}', b'"\xe4\xba%c"')
        self.compare([form % byte for form in forms for byte in range(256)])

    def test_damaged_documents(self):
        documents = [make_document(self.rng) for _ in range(400)]
        self.compare(documents + [mutate(self.rng, document) for document in documents * 8])

    def test_choices(self):
        verdicts = {
            "[" * 32 + "]" * 32: True, "[" * 33 + "]" * 33: "TOO_DEEP", '{"k":[' * 20_000: "TOO_DEEP",
            "1e308": True, "1e-999": True, "-" + "9" * 60: True,
            "1e309": "BAD_NUMBER", "-1e309": "BAD_NUMBER", "9" * 400: "BAD_NUMBER", "1e" + "9" * 40: False,
            '{"k":0,"k":0}': "DUPLICATE_KEY", r'[{"云":0,"\u4e91":1}]': "DUPLICATE_KEY",
            '{"k":{"k":0}}': True, r'{"\u00e9":0,"e\u0301":1}': True, r'{"k":0,"k\u0000":1}': True,
        }
        cases = [({"raw": text.encode()}, verdict) for text, verdict in verdicts.items()]
        cases += [({"raw": '["云"]'.encode(codec)}, False) for codec in ("utf-8-sig", "utf-16", "utf-16-be", "gbk")]
        self.expect("json.check", cases)
