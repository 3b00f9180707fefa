"""What `sell` and `publish` still check when the `sanquan` program cannot do their job for them."""

from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from .. import answers
from ..codec import Json
from ..errors import SanquanError, require
from ..program import Program, find_program, warn, with_python_names
from .destination import file_errors
from .session import Session, segment


@dataclass(frozen=True)
class Reading:
    """What a seller says about a file's columns. A frame has a schema without being asked, so it may also go without one."""

    schema: str | Path | None = None
    header_rows: str | None = None
    delimiter: str | None = None
    not_personal: Mapping[str, str] | None = None
    frame_schema: Path | None = None

    def layout(self) -> dict[str, object]:
        if self.frame_schema:
            return {"header_rows": "1", "delimiter": "comma", "quoting": "yes"}
        return {"header_rows": self.header_rows, "delimiter": self.delimiter}

    def options(self) -> dict[str, object]:
        return self.layout() | {"schema": self.schema or self.frame_schema,
                                "not_personal": [f"{column}={reason}" for column, reason in (self.not_personal or {}).items()]}


def size_of(file: Path) -> int:
    with file_errors():
        return file.stat().st_size


def check_not_empty(file: Path) -> None:
    """A job that failed often leaves an empty file."""
    require(not file.is_dir(), "BAD_REQUEST", f"{file} is not a file")
    require(size_of(file), "BAD_REQUEST", f"{file} is empty; for a period without data, call editions.no_data")


def why_no_program() -> str:
    if find_program():
        return "the `sanquan` program can use only a folder's client.toml and its keys, and this client has others"
    return "the `sanquan` program is absent or switched off; give its path in SANQUAN_PROGRAM"


def refuse_without_program(**arguments: object) -> None:
    for name, value in arguments.items():
        require(not value, "UNSUPPORTED", f"`{name}` needs a signed inspection, but {why_no_program()}")


def tell_findings(file: Path, answer: Json) -> None:
    for sentence in answer.get("warnings", []):
        warn(f"{file.name}: {with_python_names(sentence)}")
    if (inspection := answer.get("inspection")) and not inspection["inspected"]:
        warn(f"{file.name} was not inspected ({inspection['reason']}); make sure that it is your data, and that it identifies nobody")


async def _declared_columns(session: Session, asset: str) -> set[str] | None:
    """The columns that may hold identifiers, or None if all may."""
    path = f"/v1/assets/{segment(asset)}"
    record = (await session.get(answers.Asset, path))["asset"]
    if record["source_class"] == "PERSONAL_DATA" and not record["desensitised"]:
        return None
    try:
        answer = await session.get(answers.InspectionsAnswer, f"{path}/inspections")
    except SanquanError as error:
        if error.status != 404:  # an older node knows no inspections
            raise
        return set()
    told = answer.get("inspections") or answer.get("inspections_v2")
    return set(told["latest"]["explanations"]) if told and "latest" in told else set()


async def check_unsigned(session: Session, file: Path, reading: Reading, asset: str | None) -> None:
    """A program that lacks our keys can still count identifiers."""
    refuse_without_program(schema=reading.schema)
    if not (path := find_program()):
        warn(f"{file.name} was not inspected for people's identifiers or changed columns, and its types are not signed: {why_no_program()}")
        return
    inspection = await Program(path, session.language).run("inspect", file, **reading.layout())
    found = {"/".join(filter(None, (one.get("sheet"), one["name"]))) for one in inspection["columns"] if one["identifiers"]}
    found -= set(reading.not_personal or ())
    if found and asset:
        declared = await _declared_columns(session, asset)
        found = set() if declared is None else found - declared
    require(not found, "UNDECLARED_IDENTIFIERS", f"{file.name} has identifiers of people in {', '.join(sorted(found))}; remove them, "
                                                 'or say why they are not personal with not_personal={"COLUMN": "REASON"}')
    tell_findings(file, {"inspection": inspection})
    warn(f"{file.name} was not inspected for changed columns, and no inspection is signed: {why_no_program()}")
