"""docs/openapi.yaml as data, and the part of JSON Schema that it uses.

Stricter than JSON Schema in one thing: an answer may hold no member that its schema does not name, so that the document
says all. What the reader or the validator does not know is an error, never passed over.
"""

import json
import re
import runpy
from pathlib import Path

read_yaml = runpy.run_path(str(Path(__file__).resolve().parents[2] / "scripts/yaml_subset.py"))["read_yaml"]
_KNOWN = {"type", "required", "properties", "items", "additionalProperties", "enum", "pattern", "minItems", "maxItems",
          "minProperties", "maxProperties", "minimum", "maximum", "maxLength", "oneOf", "$ref", "patternProperties",
          "dependentRequired", "title", "description", "examples", "default", "format"}


class Document:
    """The API document: its operations, and what is wrong with an answer."""

    def __init__(self, text):
        self.root = read_yaml(text)

    def resolve(self, node):
        while isinstance(node, dict) and "$ref" in node:
            target = self.root
            for step in node["$ref"].removeprefix("#/").split("/"):
                target = target[step]
            node = target
        return node

    def operations(self):
        """{(METHOD, path): operation}."""
        return {(method.upper(), path): operation
                for path, methods in self.root["paths"].items() for method, operation in methods.items()}

    def problems(self, operation, status, content_type, body):
        """What the document does not allow in this answer, as sentences."""
        responses = operation["responses"]
        if str(status) not in responses:
            return [f"status {status} is not listed: {body[:300]}"]
        content = self.resolve(responses[str(status)]).get("content")
        media = content_type.split(";")[0].strip()
        if content is None:
            return [] if not body else [f"status {status} is to have no body: {body[:100]}"]
        if media not in content:
            return [f"content type {content_type} is not among {sorted(content)}"]
        if not media.endswith(("/json", "+json")):
            return [] if body else ["the body is empty"]
        found = []
        self.judge(content[media]["schema"], json.loads(body), "$", found)
        return found

    def judge(self, schema, value, where, found):
        """Appends to `found` where `value` breaks `schema`."""
        schema = self._joined(self.resolve(schema))
        unknown = set(schema) - _KNOWN
        if unknown:
            raise ValueError(f"the validator does not know {sorted(unknown)} at {where}")
        if "oneOf" in schema:
            fitting = 0
            for one in schema["oneOf"]:
                inner = []
                self.judge(one, value, where, inner)
                fitting += not inner
            if fitting != 1:
                found.append(f"{where} fits {fitting} of oneOf")
        kind = schema.get("type")
        kinds = {"object": dict, "array": list, "string": str, "boolean": bool, "integer": int, "null": type(None)}
        if kind and (not isinstance(value, kinds[kind]) or (kind == "integer" and isinstance(value, bool))):
            found.append(f"{where} is {json.dumps(value)[:80]}, not of type {kind}")
            return
        if "enum" in schema and value not in schema["enum"]:
            found.append(f"{where} is {value!r}, not one of {schema['enum']}")
        if isinstance(value, str):
            self._judge_text(schema, value, where, found)
        elif isinstance(value, dict):
            self._judge_object(schema, value, where, found)
        elif isinstance(value, list):
            if not schema.get("minItems", 0) <= len(value) <= schema.get("maxItems", len(value)):
                found.append(f"{where} has {len(value)} items")
            for index, item in enumerate(value):
                self.judge(schema.get("items", {}), item, f"{where}[{index}]", found)
        elif isinstance(value, int) and not schema.get("minimum", value) <= value <= schema.get("maximum", value):
            found.append(f"{where} is {value}")

    def _joined(self, schema):
        """An allOf of objects as one object, because each part alone would refuse the members of the others."""
        if "allOf" not in schema:
            return schema
        parts = [self.resolve(part) for part in schema["allOf"]]
        return {"type": "object", "required": [name for part in parts for name in part.get("required", ())],
                "properties": {name: member for part in parts for name, member in part["properties"].items()}}

    @staticmethod
    def _judge_text(schema, value, where, found):
        if "pattern" in schema and not re.search(schema["pattern"], value):
            found.append(f"{where} is {value[:80]!r}, against {schema['pattern']}")
        if len(value) > schema.get("maxLength", len(value)):
            found.append(f"{where} is too long")

    def _judge_object(self, schema, value, where, found):
        dependent = [name for given, names in schema.get("dependentRequired", {}).items() if given in value for name in names]
        for name in [*schema.get("required", ()), *dependent]:
            if name not in value:
                found.append(f"{where} lacks {name}")
        if not schema.get("minProperties", 0) <= len(value) <= schema.get("maxProperties", len(value)):
            found.append(f"{where} has {len(value)} members")
        named, others = schema.get("properties"), schema.get("additionalProperties")
        for name, member in value.items():
            for pattern, matching in schema.get("patternProperties", {}).items():
                if re.search(pattern, name):
                    self.judge(matching, member, f"{where}.{name}", found)
            if named and name in named:
                self.judge(named[name], member, f"{where}.{name}", found)
            elif others:
                self.judge({} if others is True else others, member, f"{where}.{name}", found)
            elif named:
                found.append(f"{where}.{name} is not documented")
