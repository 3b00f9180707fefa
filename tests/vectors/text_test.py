"""Goal: text is UTF-8, and names hide nothing from a reader.

Method: Python's codecs judge byte sequences at every boundary and in Chinese legacy encodings. Its Unicode database
supplies the characters that a name must not hold.
"""

import itertools
import unicodedata

from tests.vectors.support import VectorTest, ask


def python_verdict(raw):
    try:
        raw.decode()
    except UnicodeDecodeError:
        return "BAD_UTF8"
    return True


class Text(VectorTest):
    def compare(self, texts):
        self.expect("utf8.check", [({"raw": raw}, python_verdict(raw)) for raw in texts])

    def expect_names(self, names, code):
        answers = ask("utf8.check", [{"raw": name.encode()} for name in names])
        self.assertEqual([name for name, answer in zip(names, answers, strict=True) if answer["out"]["name"] != code], [])

    def test_every_character_is_utf8(self):
        planes = ("".join(map(chr, range(plane << 16, plane + 1 << 16))) for plane in range(17))
        self.compare([plane.encode(errors="ignore") for plane in planes])

    def test_boundaries(self):
        tails = (b"", b"\x7f", b"\x80", b"\xc0", b"\x80\x80", b"\xbf\xbf", b"\x80\xc0", b"\x80" * 3, b"\x80" * 4)
        parts = itertools.product(range(0x7F, 0x100), b"\x7f\x80\x8f\x90\x9f\xa0\xbf\xc0", tails)
        self.compare([bytes([lead, second]) + tail for lead, second, tail in parts] + [bytes([n]) for n in range(256)])

    def test_legacy_encodings(self):
        points = self.rng.sample(range(0x3400, 0xA000), 1500) + self.rng.sample(range(0x20000, 0x2A6D7), 200)
        self.compare([chr(point).encode(codec, "ignore") for point in points for codec in ("gb18030", "big5")])

    def test_every_ideograph_may_stand_in_a_name(self):
        text = "".join(c for c in map(chr, range(0x3400, 0x32000)) if "IDEOGRAPH-" in unicodedata.name(c, ""))
        self.expect_names([text[at:at + 128] for at in range(0, len(text), 128)], "OK")

    def test_visible_text_is_a_name(self):
        self.expect_names(["\U00031350", "己巳已", "ＡＢ１２", "数据交易所（上海）", "<b>茶</b>", "a'; --", "$(x) %n {0}", "../x",
                           "null", "-1e9", "بيانات", "ข้อมูล", "e\u0301", "🍵", "中国".encode("gbk").decode("latin-1")], "OK")

    def test_hidden_characters_are_refused_in_names(self):
        hidden = [c for c in map(chr, range(0x10000))
                  if (unicodedata.category(c) in ("Cc", "Zl", "Zp", "Zs") and c != " ")
                  or unicodedata.bidirectional(c) in ("BN", "LRE", "RLE", "LRO", "RLO", "PDF", "LRI", "RLI", "FSI", "PDI")]
        hidden += "\u200e\u200f\ue000\uffff\U000e0041\U000e0100"
        self.expect_names([form.format(c) for c in hidden for form in ("{}数据", "数{}据", "数据{}")], "BAD_TEXT")
