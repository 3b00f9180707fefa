"""Publishing a file as an edition. The service or host gets its copy first, so the ledger names nothing undeliverable."""

import asyncio
import datetime
import re
from dataclasses import replace
from pathlib import Path

from .. import answers
from ..errors import Refused, SanquanError, require
from ..program import Program, warn, with_python_names
from ..transaction import Outcome
from .editions import AsyncEditions, check_edition_number, warn_of_same_period
from .file_checks import Reading, check_not_empty, check_unsigned, refuse_without_program, size_of, tell_findings
from .hosting import Upload, host_of, load_service
from .kept_editions import keep_edition
from .repeated_nights import Night, Rows, marked_note, place_night
from .series import Edition
from .served_files import ServedFiles
from .service import Source
from .session import Session, segment
from .values import fingerprint

# Six digits alone are more often a number than a month, so a month needs a separator.
_DATE = re.compile(r"(?<!\d)((?:19|20)\d\d)(?:(\d\d)(\d\d)|[-_.年](\d\d?)(?:[-_.月](\d\d?)日?|月)?)(?!\d)", re.ASCII)


def date_in_name(file: Path) -> str:
    """The day or month in a name such as rain-2026-12-28.csv, or nothing. The command line reads the same, so it finds a repeat."""
    match = _DATE.search(file.stem)
    if not match:
        return ""
    year, month, day = match[1], match[2] or match[4], match[3] or match[5]
    try:
        return datetime.date(int(year), int(month), int(day or 1)).isoformat()[:10 if day else 7]
    except ValueError:
        return ""


def date_text(date: str | datetime.date | None) -> str | None:
    """Midnight without a zone is a day, as pandas writes days. Any other time without a zone is local."""
    if isinstance(date, datetime.datetime) and (date.tzinfo or date.time() != datetime.time()):
        moment = datetime.datetime.combine(date.date(), date.timetz())
        return (moment if moment.tzinfo else moment.astimezone()).isoformat(timespec="seconds").replace("+00:00", "Z")
    if isinstance(date, datetime.date):
        return date.isoformat()[:10]
    require(not date or re.fullmatch(r"[0-9]{4}(-[0-9]{2}(-[0-9]{2}(T[0-9:.+Z-]+)?)?)?", date), "BAD_REQUEST",
            f"{date!r} is not a date; write 2027-01-31, 2027-01 or 2027-01-31T08:00:00Z")
    return date


def _is_served_elsewhere(session: Session, own: answers.ServiceAnswer) -> bool:
    folder, service = session.client.profile.folder, own["service"]
    if not folder:
        return True
    keys = ServedFiles(folder, session.organisation).folder / "keys"
    return bool(service and not own.get("host") and not (keys / f"tls-{service['tls_key']}.pem").exists())


async def _publish_by_program(session: Session, program: Program, asset: str, file: Path, **options: object) -> Edition:
    answer = await program.run("publish", asset, file, yes=True, **options)
    if answer["outcome"] == "refused":
        if "receipt" in answer:
            stage = "final" if "id" in answer else "dry-run"
            raise await session.refusal(Outcome(answer.get("id", ""), stage, False, None, False, answer["receipt"]))
        detail = f"{file.name} was not published. {with_python_names(' '.join(answer.get('warnings', [])))}"
        if answer["code"] == "COLUMNS_PROMISED":
            detail += (" To change the promised columns, pass new_columns=True." if answer["inspection"]["rows"]
                       else " For a period without data, call editions.no_data.")
        raise SanquanError(answer["code"], detail)
    tell_findings(file, answer)
    raw = answer["edition"]
    edition = Edition.from_json(raw) if "state" in raw else await AsyncEditions(session).get(asset, raw["number"])
    warn_of_same_period(asset, edition.number, answer.get("same_period_as"))
    return replace(edition, same_period_as=answer.get("same_period_as"), older_than=answer.get("older_than"))


async def _store_and_record(session: Session, asset: str, file: Path, night: Night, note: str, standard: str, reading: Reading,
                            host: str | None) -> Edition:
    chain, folder = session.client.chain, session.client.profile.folder
    served = ServedFiles(folder, session.organisation) if folder else None
    if not (salt := served.salt_of(asset) if served else ""):
        # SECURITY: without a salt, anybody could test guesses about people against the public fingerprint.
        source = (await session.get(answers.Asset, f"/v1/assets/{segment(asset)}"))["asset"]["source_class"]
        require(source != "PERSONAL_DATA", "BAD_REQUEST",
                f"personal data needs a salt, and this profile has none; run `sanquan publish {asset} FILE` once")
    await check_unsigned(session, file, reading, asset)
    copy = await asyncio.to_thread(keep_edition, served, chain, asset, file) if served else None
    content, size = (copy.content, copy.size) if copy else (await asyncio.to_thread(fingerprint, file, chain=chain), size_of(file))
    may_be_recorded = False
    try:
        edition, replaces = await place_night(session, asset, night, content)
        if edition and edition.is_stopped:  # a repeat must not bring back what the service has deleted
            return edition
        if host:
            await Upload(session, Source(host, asset, content), copy.path if copy else file, salt).run()
        may_be_recorded = True
        edition = edition or await AsyncEditions(session).record(asset, content=content, size=size, date=night.date, note=note,
                                                                 name=file.name, replaces=replaces, standard=standard)
        may_be_recorded = not edition.is_stopped
    except Refused:  # after any other error, the transaction may still take effect
        may_be_recorded = False
        raise
    finally:
        if copy and copy.is_new and not may_be_recorded:
            copy.discard()
    return edition


def _tell_standing(edition: Edition, replaces: int | None) -> None:
    name = f"edition {edition.number} of {edition.asset}"
    if edition.state != "OK":
        warn(f"{name} is not delivered now ({edition.state}); see `sanquan edition show {edition.asset} {edition.number}`")
    elif edition.replaced_by:
        warn(f"this file is {name}, which has been corrected; to go back to it, pass replaces={edition.replaced_by}")
    elif edition.withdrawn:
        warn(f"{name} stays withdrawn; to put the file on sale again, pass replaces={edition.number}")
    elif edition.replaces and not replaces:
        warn(f"{name} corrects edition {edition.replaces}")


async def publish(session: Session, asset: str, file: Path, date: str | None, note: str, replaces: int | None, standard: str, *,
                  reading: Reading | None = None, rows: Rows | None = None, new_columns: bool = False) -> Edition:
    reading, marked = reading or Reading(), marked_note(note, rows)
    series = await AsyncEditions(session).series(asset)  # an asset that does not exist must leave no folder behind
    require(series.live or not rows, "BAD_REQUEST", "only a series has `rows`")
    if replaces is not None:
        check_edition_number(replaces)
    check_not_empty(file)
    own = await load_service(session, session.organisation)
    host = await host_of(session, own, asset)
    # Released jobs record a file here and then store it on their server. A frame leaves no file to take there.
    is_elsewhere = not host and _is_served_elsewhere(session, own)
    require(not (is_elsewhere and reading.frame_schema), "UNSUPPORTED",
            "your service runs from another folder, so buyers could not get this frame; repeat `sell` with a `host`, "
            f"or save it as a file, publish that, and run `sanquan publish {asset} FILE` there too")
    if program := session.program():
        edition = await _publish_by_program(session, program, asset, file, date=date, note=note, replaces=replaces, standard=standard,
                                            rows=rows, new_columns=new_columns, **reading.options())
    else:
        refuse_without_program(new_columns=new_columns)
        named = date_in_name(file) if date is None and series.live and not replaces else ""
        night = Night(file.name, date or named, bool(date), replaces, rows, bool(reading.frame_schema))
        edition = await _store_and_record(session, asset, file, night, marked, standard, reading, host)
        if is_elsewhere or not own["service"]:
            warn(f"no service delivers from this client's folder; run `sanquan publish {asset} FILE` where `sanquan serve` runs")
    if series.live and edition.number <= series.editions and not (date or replaces or date_in_name(file)):
        warn(f"{file.name} is edition {edition.number} already, so nothing was added; if it is another day's data, pass its `date`")
    _tell_standing(edition, replaces)
    return edition
