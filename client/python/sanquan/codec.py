"""Converts between canonical protobuf bytes and the node's JSON, by reflection on the generated descriptors."""

import json
import re
from collections.abc import Mapping
from functools import cache
from importlib.resources import files
from typing import Any, TypeAlias

from google.protobuf import descriptor_pb2, descriptor_pool, message_factory
from google.protobuf.message import DecodeError

from .base_error import SanquanError, require

Json: TypeAlias = dict[str, Any]
Message: TypeAlias = Any  # protobuf makes the classes at run time

_GENERATED = files("sanquan.wire")
_TABLES = json.loads((_GENERATED / "tables.json").read_bytes())
_POOL = descriptor_pool.DescriptorPool()
for _file in descriptor_pb2.FileDescriptorSet.FromString((_GENERATED / "descriptors.binpb").read_bytes()).file:
    _POOL.AddSerializedFile(_file.SerializeToString())
_AMOUNTS = ("amount", "issued", "redeemed")
_FIELDS_MAX = 1 << 18
_DECIMAL = re.compile("0|[1-9][0-9]{0,38}")


@cache
def message_class(name: str) -> Any:
    return message_factory.GetMessageClass(_POOL.FindMessageTypeByName(f"sanquan.wire.{name}"))


def parse(name: str, data: bytes, bytes_max: int) -> Message:
    """The message, provided that `data` is its one canonical encoding."""
    require(len(data) <= bytes_max, "TOO_LONG", f"a {name} has at most {bytes_max} bytes")
    message = message_class(name)()
    try:
        if len(data) > 2 * _FIELDS_MAX:
            _check_field_count(message.DESCRIPTOR, data)
        message.ParseFromString(data)
        message.DiscardUnknownFields()
        if message.SerializeToString() == data:
            return message
    except (DecodeError, LookupError, UnicodeDecodeError):
        pass
    raise SanquanError("BAD_ENCODING", f"this is not a {name}, or it has been truncated or altered")


def _varint(data: bytes, at: int) -> tuple[int, int]:
    value = 0
    for index, octet in enumerate(data[at:at + 10]):
        value |= (octet & 127) << 7 * index
        if octet < 128:
            return value, at + index + 1
    raise DecodeError


def _check_field_count(descriptor: Any, data: bytes) -> None:
    """Runs before the parser, which would allocate a whole message for every two bytes of a hostile file."""
    pending, count = [(descriptor, 0, len(data))], 0
    while pending:
        descriptor, at, end = pending.pop()
        while at < end:
            count += 1
            require(count <= _FIELDS_MAX, "TOO_LONG", "the message has too many fields")
            tag, at = _varint(data, at)
            value, at = _varint(data, at)
            if tag & 7 not in (0, 2) or tag >> 32:
                raise DecodeError
            if tag & 7 == 2:
                if inner := descriptor.fields_by_number[tag >> 3].message_type:
                    pending.append((inner, at, at + value))
                at += value


def encode(name: str, fields: Mapping[str, object]) -> bytes:
    """The canonical bytes of a message. Numbers may be `int` or decimal strings, and bytes `bytes` or hexadecimal."""
    kind = message_class(name)
    return bytes(kind(**_arguments(kind.DESCRIPTOR, fields, name)).SerializeToString())


def _arguments(descriptor: Any, fields: object, path: str) -> Json:
    if not isinstance(fields, Mapping):
        raise SanquanError("BAD_ENCODING", f"{path} must be a dict")
    arguments: Json = {}
    chosen: dict[object, str] = {}
    for name, value in fields.items():
        field, place = descriptor.fields_by_name.get(name), f"{path}.{name}"
        if field is None:
            raise SanquanError("UNKNOWN_FIELD", f"{place} does not exist; choose from {', '.join(descriptor.fields_by_name)}")
        if field.containing_oneof and chosen.setdefault(field.containing_oneof.name, name) != name:
            raise SanquanError("BAD_REQUEST", f"{path} takes either {chosen[field.containing_oneof.name]} or {name}")
        if field.is_repeated:
            require(isinstance(value, list | tuple), "BAD_ENCODING", f"{place} must be a list")
            arguments[name] = [_argument(field, one, f"{place}[{index}]") for index, one in enumerate(value)]
        else:
            arguments[name] = _argument(field, value, place)
    return arguments


def _argument(field: Any, value: Any, place: str) -> object:
    if field.message_type:
        return _arguments(field.message_type, value, place)
    if field.enum_type:
        if not isinstance(value, str) or value not in field.enum_type.values_by_name:
            raise SanquanError("BAD_REQUEST", f"{place} must be one of {', '.join(field.enum_type.values_by_name)}")
        return value
    if field.type == field.TYPE_BYTES and field.name in _AMOUNTS:
        return _number(value, 128, "BAD_AMOUNT", f"{place} (minor units; see sanquan.money)").to_bytes(16).lstrip(b"\0")
    if field.type == field.TYPE_BYTES:
        try:
            return value if isinstance(value, bytes) else bytes.fromhex(value)
        except (TypeError, ValueError):
            raise SanquanError("BAD_HEX", f"{place} must be bytes or hexadecimal") from None
    if field.type in (field.TYPE_UINT32, field.TYPE_UINT64):
        return _number(value, 32 if field.type == field.TYPE_UINT32 else 64, "BAD_NUMBER", place)
    if field.type == field.TYPE_INT64:
        text = str(value)
        if not _DECIMAL.fullmatch(text.removeprefix("-")) or int(text) >> 63 not in (0, -1):
            raise SanquanError("BAD_NUMBER", f"{place} must be a whole number from -2^63 to 2^63 - 1, not {value!r}")
        return int(text)
    expected = bool if field.type == field.TYPE_BOOL else str
    require(isinstance(value, expected), "BAD_ENCODING", f"{place} must be a {expected.__name__}")
    return value


def _number(value: object, bits: int, code: str, place: str) -> int:
    text = str(value)  # admits NumPy's integers, but neither floats nor booleans
    if not _DECIMAL.fullmatch(text) or int(text) >> bits:
        raise SanquanError(code, f"{place} must be a whole number from 0 to 2^{bits} - 1, not {value!r}")
    return int(text)


def to_json(message: Message) -> Json:
    """The message as a node would show it."""
    result: Json = {}
    for field in message.DESCRIPTOR.fields:
        value = getattr(message, field.name)
        if field.is_repeated:
            result[field.name] = [_shown(field, one) for one in value]
        elif not field.has_presence or message.HasField(field.name):
            result[field.name] = _shown(field, value)
    return result


def _shown(field: Any, value: Any) -> object:
    if field.message_type:
        return to_json(value)
    if field.enum_type:
        known = field.enum_type.values_by_number.get(value)
        return known.name if known else value
    if isinstance(value, bytes):
        return str(int.from_bytes(value)) if field.name in _AMOUNTS and len(value) <= 16 else value.hex()
    return str(value) if field.type in (field.TYPE_UINT64, field.TYPE_INT64) else value


def decode_record(key: str, value: bytes) -> Json | None:
    """The state record under `key`, or None if it is newer than this package."""
    try:
        return to_json(parse(_TABLES["records"][key.partition("/")[0]], value, len(value)))
    except (KeyError, SanquanError):
        return None


def receipt_json(receipt: Message) -> Json:
    """The receipt with named codes. `done` says what took effect: an operation with code OK may have been rolled back."""
    shown = to_json(receipt)
    for part in [shown, *shown["results"]]:
        number = part["code"]
        part.update(number=number, code=_TABLES["codes"].get(str(number), str(number)), done=number == receipt.code == 0)
    shown["done"] &= all(result["done"] for result in shown["results"])
    return shown


def is_name(text: str, bytes_max: int) -> bool:
    """Whether the ledger accepts `text` as a name, which may hold nothing invisible."""
    return (0 < len(text.encode()) <= bytes_max and text == text.strip(" ") and not re.search(_TABLES["invisible"], text)
            and all(ord(character) & 0xFFFE != 0xFFFE for character in text))
