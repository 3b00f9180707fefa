"""Finds the C++ types that the schemas of the API documents need, each after those that it uses."""

import os
import re
from dataclasses import dataclass, field
from typing import Any

Schema = dict[str, Any]

NODE_HEADER = "answers"
# Operations are read into their protobuf messages, which are typed already.
OPAQUE = {"Operation", "VisibleOperation"}
# No route names these as its JSON: problems, events, and the records that the client reads from /v1/records.
OTHER_ANSWERS = ["Problem", "BlockEvent", "AlarmEvent",
                 "FreezeRecord", "GovernanceRecord", "NegotiationRecord", "ParameterRecord", "ProposalRecord", "ReferenceRecord",
                 "SectorRecord",
                 "CollectionRecord", "DraftRecord", "SeriesRecord", "VatRecord"]


@dataclass
class Type:
    """A C++ type. Its form is text, number, flag, texts, numbers, choice, object, list, map, opaque or any."""

    name: str
    form: str
    item: "Type | None" = None
    base: "Type | None" = None
    members: list["Member"] = field(default_factory=list)
    words: dict[str, str] = field(default_factory=dict)
    is_row: bool = False


@dataclass
class Member:
    name: str
    type: Type
    required: bool
    nullable: bool


TEXT = Type("std::string", "text")
NUMBER = Type("std::uint64_t", "number")
PLAIN = {"string": TEXT, "integer": NUMBER, "boolean": Type("bool", "flag"), "object": Type("View", "opaque")}
ANY = Type("View", "any")


def camel(words: str) -> str:
    return "".join(word.capitalize() for word in re.split(r"[\W_]+", words))


def enumerators(words: list[str]) -> dict[str, str]:
    """Names each word without the prefix that all share. kUnknown stands for the words of later releases."""
    shared = os.path.commonprefix(words).rfind("_") + 1
    names = {"k" + ("Unspecified" if word.endswith("_UNSPECIFIED") else camel(word[shared:]) or "None"): word for word in words}
    if len(names) != len(words):
        raise ValueError(f"two of {words} would get the same name")
    return {name: word for name, word in names.items() if name != "kUnknown"}


class Model:
    """The types of each header. Of the node's document, only what an answer or another document reaches is taken."""

    def __init__(self, documents: dict[str, Schema]) -> None:
        self.headers: dict[str, list[Type]] = {header: [] for header in documents}
        self._schemas: dict[str, tuple[str, Schema]] = {}
        self._made: dict[str, tuple[str, Type]] = {}
        self._named = {"Number64": NUMBER, "HistoryFrom": NUMBER, **dict.fromkeys(OPAQUE, PLAIN["object"])}
        for header, document in documents.items():
            for name, schema in document["components"]["schemas"].items():
                if self._schemas.setdefault(name, (header, schema))[0] != header:
                    raise ValueError(f"{header}: another document has a schema {name} already")
        for methods in documents[NODE_HEADER]["paths"].values():
            for operation in methods.values():
                for response in operation["responses"].values():
                    shared = documents[NODE_HEADER]["components"]["responses"].get(response.get("$ref", "").split("/")[-1])
                    if answer := (shared or response).get("content", {}).get("application/json"):
                        self._type(answer["schema"], "", NODE_HEADER)
        for name, (header, _) in self._schemas.items():
            if header != NODE_HEADER or name in OTHER_ANSWERS:
                self._by_name(name)

    def _by_name(self, name: str) -> Type:
        if name not in self._named:
            header, schema = self._schemas[name]
            self._named[name] = self._type({**schema, "title": name}, name, header)
        return self._named[name]

    def _add(self, made: Type, header: str) -> Type:
        if made.name not in self._made:
            self._made[made.name] = (header, made)
            self.headers[header].append(made)
        elif self._made[made.name][1] != made:
            raise ValueError(f"{header}: two types would be called {made.name}; give one of them a title")
        return made

    def _type(self, schema: Schema, name: str, header: str) -> Type:
        name = schema.get("title", name)
        if "$ref" in schema:
            return self._by_name(schema["$ref"].split("/")[-1])
        if "properties" in schema or "allOf" in schema:
            return self._object(schema, name, header)
        if "oneOf" in schema:
            choices = [choice for choice in schema["oneOf"] if choice.get("type") != "null"]
            return self._type(choices[0], name, header) if len(choices) == 1 else ANY
        if "enum" in schema and schema.get("type", "string") == "string":
            return self._add(Type(name, "choice", words=enumerators(schema["enum"])), header)
        if "items" in schema:
            return self._list(TEXT if "enum" in schema["items"] else self._type(schema["items"], name + "Item", header))
        if isinstance(values := schema.get("additionalProperties"), dict) and values:
            return self._collection(self._type(values, name + "Value", header), "map")
        return PLAIN.get(schema.get("type", ""), ANY)

    def _list(self, item: Type) -> Type:
        if item.form in {"text", "choice"}:
            return Type("std::vector<std::string>", "texts", TEXT)
        return Type("std::vector<std::uint64_t>", "numbers", NUMBER) if item is NUMBER else self._collection(item, "list")

    def _collection(self, item: Type, form: str) -> Type:
        header, _ = self._made.get(item.name, (NODE_HEADER, item))
        stem = item.name if item.name in self._made else {"text": "String", "opaque": "View"}.get(item.form, camel(item.form))
        return self._add(Type(f"{camel(form)}Of{stem}", form, item), header)

    def _object(self, schema: Schema, name: str, header: str) -> Type:
        made = Type(name, "object", is_row=schema.get("x-row", False))
        if "allOf" in schema:
            base, schema = schema["allOf"]
            made.base = self._type(base, name, header)
        required = set(schema.get("required", ()))
        if unknown := required - set(schema["properties"]):
            raise ValueError(f"{name} requires {sorted(unknown)}, which it does not describe")
        for member, inner in schema["properties"].items():
            nullable = any(choice.get("type") == "null" for choice in inner.get("oneOf", ()))
            kind = self._type(inner, name + camel(member), header)
            made.members.append(Member(member, kind, member in required and not nullable, nullable))
        self._add(made, header)
        if made.is_row:
            self._list(made)
        return made
