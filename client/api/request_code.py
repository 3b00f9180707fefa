"""The C++ of the requests: a struct for each operation of the node's API document, with a setter for each query parameter."""

import re
from dataclasses import dataclass

from view_model import Schema

# Without these flags, a node answers as an earlier release did. Every route that takes one gets it. They stand oldest first.
DEFAULTS = ("custody", "deals", "net", "obtainable", "as_issued")
# These are strings in the document, because a height may exceed JSON's integers or give way to a time. They also take a number.
HEIGHTS = {"after", "at", "from", "time_ms", "to"}
TEXT, NUMBER, FLAG = "std::string_view", "std::uint64_t", "bool"


@dataclass
class Parameter:
    name: str
    type: str
    in_path: bool
    required: bool
    is_true_unless_sent: bool

    def text_of(self, value: str, kind: str) -> str:
        if kind == FLAG:
            return f'{value} ? "" : "false"' if self.is_true_unless_sent else f'{value} ? "true" : ""'
        return f"std::to_string({value})" if kind == NUMBER else value

    def setter_types(self) -> list[str]:
        return [TEXT, NUMBER] if self.type == TEXT and self.name in HEIGHTS else [self.type]


@dataclass
class Route:
    name: str
    path: str
    parameters: list[Parameter]
    answer: str  # the view that a GET returns; empty for a POST, a file, a stream or JSON of any shape

    def required(self) -> list[Parameter]:
        return [one for one in self.parameters if one.required]

    def arguments(self) -> list[str]:
        return [f"{one.type} {one.name}" for one in self.required()]

    def setters(self) -> list[tuple[Parameter, str]]:
        return [(one, kind) for one in self.parameters if not one.required for kind in one.setter_types()]

    def function(self) -> str:
        name = re.sub(r"\B[A-Z]", r"_\g<0>", self.name).lower()
        return f"Result<{self.answer}> {name}({', '.join(['Transport transport', *self.arguments()])})"


def resolve(document: Schema, node: Schema) -> Schema:
    while "$ref" in node:
        *_, section, name = node["$ref"].split("/")
        node = document["components"][section][name]
    return node


def read_parameter(document: Schema, parameter: Schema) -> Parameter:
    schema = resolve(document, parameter["schema"])
    kind = {"integer": NUMBER, "boolean": FLAG}.get(schema.get("type", ""), TEXT)
    if "true" in schema.get("enum", ()):
        kind = FLAG
    elif parameter["name"] == "height":
        kind = NUMBER
    return Parameter(parameter["name"], kind, parameter["in"] == "path", parameter.get("required", False), schema.get("default") is True)


def read_routes(document: Schema, views: set[str]) -> list[Route]:
    routes = []
    for path, methods in document["paths"].items():
        for method, operation in methods.items():
            described = [resolve(document, one) for one in operation.get("parameters", ())]
            parameters = [read_parameter(document, one) for one in described if one["in"] != "header"]
            if [one.name for one in parameters if one.in_path] != re.findall(r"{(\w+)}", path):
                raise ValueError(f"{path} must describe its placeholders, in their order")
            schema = resolve(document, operation["responses"]["200"]).get("content", {}).get("application/json", {}).get("schema", {})
            answer = schema.get("$ref", schema.get("title", "")).split("/")[-1]
            name = operation["operationId"]
            routes.append(Route(name[0].upper() + name[1:], path, parameters, answer if method == "get" and answer in views else ""))
    return routes


def request_declaration(route: Route) -> str:
    lines = [f"struct {route.name} : Request {{", f'    static constexpr const char* kPath = "{route.path}";',
             f"    {'explicit ' * bool(route.required())}{route.name}({', '.join(route.arguments())});"]
    lines += [f"    {route.name}& {one.name}({kind} value);" for one, kind in route.setters()]
    if not route.answer:
        return "\n".join([*lines, "};\n"])
    lines += [f"    using Answer = {route.answer};", "    Result<Answer> get(Transport transport);", "};"]
    return "\n".join([*lines, f"{route.function()};\n"])


def request_definition(route: Route) -> str:
    name = route.name
    lines = [f"{name}::{name}({', '.join(route.arguments())}) : Request(kPath) {{"]
    for one in route.required():
        text = one.text_of(one.name, one.type)
        lines.append(f"    fill({text});" if one.in_path else f'    require("{one.name}", {text});')
    lines.append("}")
    lines += [f'{name}& {name}::{one.name}({kind} value) {{ set("{one.name}", {one.text_of("value", kind)}); return *this; }}'
              for one, kind in route.setters()]
    if route.answer:
        lines += [f"Result<{route.answer}> {name}::get(Transport transport) {{ return {route.answer}::read(get_json(transport)); }}",
                  f"{route.function()} {{ return {name}({', '.join(one.name for one in route.required())}).get(transport); }}"]
    return "\n".join(lines) + "\n"


def defaults_definition(routes: list[Route]) -> str:
    lines = ["std::vector<std::string> defaults_of(std::string_view path) {"]
    for route in routes:
        if names := [f'std::string("{name}")' for name in DEFAULTS if any(one.name == name for one in route.parameters)]:
            lines.append(f"    if (path == {route.name}::kPath) return {{{', '.join(names)}}};")
    return "\n".join([*lines, "    return {};", "}\n"])
