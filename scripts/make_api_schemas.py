#!/usr/bin/env python3
"""Writes the schemas of operations and records at the end of docs/openapi.yaml, from the .proto files.

Usage: scripts/make_api_schemas.py [--root DIR] [--check]   (--check: compare only, red when they differ)
The mapping is that of ledger/codec/json_format.cc. A schema above the marker wins over the message of the same name.
"""

import json
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field

from gate_lib import finish, parse_root, read

DOCUMENT = "docs/openapi.yaml"
MARKER = "    # scripts/make_api_schemas.py generates everything below this line.\n"
AMOUNTS = {"amount", "issued", "redeemed"}
SCALARS = {
    "string": "type: string",
    "bool": "type: boolean",
    "uint32": "type: integer, format: int64, minimum: 0",
    "int64": 'type: string, pattern: "^(0|-?[1-9][0-9]{0,18})$"',
}
NAMED_SCALARS = {"bytes": "Hex", "uint64": "Number64"}


@dataclass
class Member:
    """A field of a message, or a value of an enumeration, which has no type."""

    name: str
    type: str
    repeated: bool
    in_oneof: bool
    comment: str


@dataclass
class Definition:
    is_enum: bool
    comment: str
    members: list[Member] = field(default_factory=list)


def parse(path: str, text: str, problems: list[str]) -> dict[str, Definition]:
    """Reads the flat style that our .proto files use. Any other line is a problem, so that no field goes missing."""
    definitions: dict[str, Definition] = {}
    members: list[Member] = []
    comments: list[str] = []
    depth = 0
    for number, line in enumerate(text.splitlines(), 1):
        code, _, comment = (part.strip() for part in line.partition("//"))
        if comment and not code:
            comments.append(comment)
            continue
        # Inside a oneof, a comment line heads a group of members.
        comment, comments = " ".join([*(comments if depth < 2 else []), comment]).strip(), []
        if depth == 0 and (match := re.fullmatch(r"(message|enum) (\w+) \{\}?", code)):
            definitions[match[2]] = Definition(match[1] == "enum", comment)
            members = definitions[match[2]].members
        elif depth > 0 and (match := re.fullmatch(r"(repeated )?(?:(\w+) )?(\w+) = \d+;", code)):
            members.append(Member(match[3], match[2] or "", bool(match[1]), depth > 1, comment))
        elif not re.fullmatch(r"|\}|oneof \w+ \{|(syntax|package|import|option|reserved) .*;", code):
            problems.append(f"{path}:{number}: this line does not have the expected shape")
        depth += code.count("{") - code.count("}")
    return definitions


def reachable(names: Iterable[str], definitions: dict[str, Definition]) -> set[str]:
    found: set[str] = set()
    waiting = list(names)
    while waiting:
        name = waiting.pop()
        if name in definitions and name not in found:
            found.add(name)
            waiting += [member.type for member in definitions[name].members]
    return found


def reference(name: str) -> str:
    return f'$ref: "#/components/schemas/{name}"'


def description(comment: str) -> list[str]:
    return [f"description: {json.dumps(comment, ensure_ascii=False)}"] if comment else []


def member_schema(member: Member) -> str:
    schema, comment = SCALARS.get(member.type) or reference(NAMED_SCALARS.get(member.type, member.type)), member.comment
    if member.type == "bytes" and member.name in AMOUNTS:
        schema, comment = reference("Amount"), ""  # the comment describes the bytes, which JSON does not show
    if member.repeated:
        schema = f"type: array, items: {{{schema}}}"
    return "{" + ", ".join([schema, *description(comment)]) + "}"


def enum_schema(enum: Definition) -> Iterator[str]:
    meanings = [f"{value.name}: {value.comment}" for value in enum.members if value.comment]
    yield "type: string"
    yield from description(" · ".join(filter(None, [enum.comment, *meanings])))
    yield f"enum: [{', '.join(value.name for value in enum.members)}]"


def message_schema(message: Definition, required: list[str]) -> Iterator[str]:
    yield "type: object"
    yield from description(message.comment)
    if message.members and all(member.in_oneof for member in message.members):
        yield from ("minProperties: 1", "maxProperties: 1")
    if required:
        yield f"required: [{', '.join(required)}]"
    yield "properties:" if message.members else "properties: {}"
    yield from (f"  {member.name}: {member_schema(member)}" for member in message.members)


def visible_operation_schema(operation: Definition) -> Iterator[str]:
    yield "type: object"
    yield from description("An Operation whose one member is null when the caller may not see it")
    yield "properties:"
    yield from (f'  {member.name}: {{oneOf: [{{{reference(member.type)}}}, {{type: "null"}}]}}' for member in operation.members)


def make_schemas(head: str, definitions: dict[str, Definition]) -> dict[str, Iterator[str]]:
    """Every record, and whatever the records and the written part of the document refer to."""
    written = set(re.findall(r"^    (\w+):", head.partition("\n  schemas:\n")[2], re.MULTILINE))
    roots = [*re.findall(r"#/components/schemas/(\w+)", head), *(name for name in definitions if name.endswith("Record"))]
    wanted = reachable(roots, {name: one for name, one in definitions.items() if name not in written})
    inputs = reachable(["Operation"], definitions)
    messages = {name for name, one in definitions.items() if not one.is_enum}
    schemas = {"VisibleOperation": visible_operation_schema(definitions["Operation"])}
    for name in wanted:
        one = definitions[name]
        # A node writes every field but an unset message. A sender may leave out any field.
        always = [member.name for member in one.members if member.repeated or not (member.type in messages or member.in_oneof)]
        schemas[name] = enum_schema(one) if one.is_enum else message_schema(one, [] if name in inputs else always)
    return schemas


def main() -> None:
    options = parse_root(__doc__, lambda parser: parser.add_argument("--check", action="store_true"))
    problems: list[str] = []
    definitions: dict[str, Definition] = {}
    for path in sorted(options.root.glob("ledger/codec/*.proto")):
        definitions |= parse(f"ledger/codec/{path.name}", path.read_text(encoding="utf-8"), problems)
    present = read(options.root, DOCUMENT)
    head = present.partition(MARKER)[0]
    schemas = make_schemas(head, definitions)
    wanted = head + MARKER + "".join(f"    {name}:\n" + "".join(f"      {line}\n" for line in schemas[name]) for name in sorted(schemas))
    if options.check and present != wanted:
        problems.append(f"{DOCUMENT}:1: differs from the .proto files; run ./check --fix")
    if not options.check and not problems:
        (options.root / DOCUMENT).write_text(wanted, encoding="utf-8")
    finish("schemas", problems, f"{len(schemas)} schemas")


if __name__ == "__main__":
    main()
