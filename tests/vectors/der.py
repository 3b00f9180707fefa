"""A DER encoder that checks nothing, so that tests can write what a library would refuse to write."""

import base64

NULL = b"\x05\x00"
TRUE = b"\x01\x01\xff"


def tagged(tag, *parts):
    body = b"".join(parts)
    if len(body) < 128:
        return bytes([tag, len(body)]) + body
    length = len(body).to_bytes(4).lstrip(b"\0")
    return bytes([tag, 0x80 | len(length)]) + length + body


def sequence(*parts):
    return tagged(0x30, *parts)


def integer(value):
    return tagged(0x02, value.to_bytes(value.bit_length() // 8 + 1, signed=True))


def bits(data, unused=0):
    return tagged(0x03, bytes([unused]), data)


def octets(data):
    return tagged(0x04, data)


def oid(dotted):
    first, second, *rest = map(int, dotted.split("."))
    body = bytearray()
    for arc in (40 * first + second, *rest):
        body += bytes(0x80 | arc >> shift & 0x7F for shift in (21, 14, 7) if arc >> shift)
        body.append(arc & 0x7F)
    return tagged(0x06, body)


def pem(label, data):
    return f"-----BEGIN {label}-----\n{base64.encodebytes(data).decode()}-----END {label}-----\n"
