"""Textbook arithmetic on Edwards25519 and P-256, for signatures that no honest signer makes. Not for real keys."""


class Curve:
    def times(self, scalar, point):
        result = self.zero
        for bit in f"{scalar:b}":
            result = self.add(result, result)
            if bit == "1":
                result = self.add(result, point)
        return result


class Edwards25519(Curve):
    p = 2**255 - 19
    order = 2**252 + 27742317777372353535851937790883648493
    d = -121665 * pow(121666, -1, p) % p
    zero = (0, 1)

    def __init__(self):
        self.base = self.lift(4 * pow(5, -1, self.p) % self.p)

    def add(self, first, second):
        (x1, y1), (x2, y2) = first, second
        t = self.d * x1 * x2 * y1 * y2 % self.p
        inverse = pow(1 - t * t, -1, self.p)
        return (x1 * y2 + x2 * y1) * (1 - t) * inverse % self.p, (y1 * y2 + x1 * x2) * (1 + t) * inverse % self.p

    def lift(self, y):
        """The point with this y and an even x, or None."""
        square = (y * y - 1) * pow(self.d * y * y + 1, -1, self.p) % self.p
        root = pow(square, (self.p + 3) // 8, self.p)
        for x in (root, root * pow(2, (self.p - 1) // 4, self.p) % self.p):
            if x * x % self.p == square:
                return (self.p - x if x % 2 else x), y
        return None

    def torsion(self):
        """The eight points of small order, as multiples 0 to 7 of one generator."""
        small = (self.times(self.order, point) for point in map(self.lift, range(2, 99)) if point)
        generator = next(point for point in small if self.times(4, point) != self.zero)
        return [self.times(multiple, generator) for multiple in range(8)]

    def encodings(self, point):
        """The canonical encoding, then those with an unreduced y or a negative zero."""
        x, y = point
        return [(value | sign << 255).to_bytes(32, "little")
                for value in (y, y + self.p) if value < 2**255 for sign in ([x % 2] if x else [0, 1])]


class P256(Curve):
    p = 2**256 - 2**224 + 2**192 + 2**96 - 1
    order = 0xFFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551
    b = 0x5AC635D8AA3A93E7B3EBBD55769886BC651D06B0CC53B0F63BCE3C3E27D2604B
    base = (0x6B17D1F2E12C4247F8BCE6E563A440F277037D812DEB33A0F4A13945D898C296,
            0x4FE342E2FE1A7F9B8EE7EB4A7C0F9E162BCE33576B315ECECBB6406837BF51F5)
    zero = None

    def add(self, first, second):
        if first is None or second is None:
            return first or second
        (x1, y1), (x2, y2) = first, second
        if x1 == x2 and y1 != y2:
            return None
        rise, run = (3 * x1 * x1 - 3, 2 * y1) if x1 == x2 else (y2 - y1, x2 - x1)
        slope = rise * pow(run, -1, self.p) % self.p
        x = (slope * slope - x1 - x2) % self.p
        return x, (slope * (x1 - x) - y1) % self.p

    def point_from(self, x):
        """The first point at or after this x."""
        square = (x**3 - 3 * x + self.b) % self.p
        y = pow(square, (self.p + 1) // 4, self.p)
        return (x, y) if y * y % self.p == square else self.point_from(x + 1)

    @staticmethod
    def encode(point):
        return b"\x04" + point[0].to_bytes(32) + point[1].to_bytes(32)
