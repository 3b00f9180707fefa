"""Votes and proposals as a node logs them, signed with the test network's own vote key. They reach no peer."""

import subprocess

PROPOSAL, NOTARIZE, NULLIFY, FINALIZE = range(4)


def field(number, value):
    """A protobuf field: a number below 128, or fewer than 128 bytes."""
    if not value:
        return b""
    return bytes([number << 3, value]) if isinstance(value, int) else bytes([number << 3 | 2, len(value)]) + value


def logged(walk, kind, block=b"", view=1, chain=None):
    [node] = walk.network.validators
    if kind == PROPOSAL:
        domain, body, frame_field, signature_field = b"proposal", field(2, view) + field(3, block * 32), 10, 2
    else:
        domain, body, frame_field, signature_field = b"vote", field(2, view) + field(3, kind) + field(4, block * 32), 11, 3
    message = node.folder / "message"
    message.write_bytes(b"sanquan/" + domain + b"/v1\0" + bytes.fromhex(chain or walk.chain) + body)
    signature = subprocess.check_output(["openssl", "pkeyutl", "-sign", "-rawin", "-in", message, "-inkey",
                                         node.folder / "vote.pem", "-passin", f"file:{node.folder / 'passphrase'}"])
    frame = field(frame_field, field(1, body) + field(signature_field, signature))
    return (len(frame).to_bytes(4) + frame).hex()
