"""Runs the installed `sanquan` program, which alone can inspect a file (docs/reference/json-output.md)."""

import asyncio
import json
import logging
import os
import re
import shutil
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from .base_error import SanquanError, require
from .codec import Json

_ADVICE = (
    (r"--not-personal (?:'([^'=]+)=(REASON|理由)'|([^\s=]+)=(REASON|理由))", r'not_personal={"\1\3": "\2\4"}'),
    (r"--(new|promise)-columns", r"\1_columns=True"),
    (r"--header-rows (none|[0-9-]+)", r'header_rows="\1"'),
    (r"--replaces ([0-9]+)", r"replaces=\1"),
    (r"--rows (add|replace)", r'rows="\1"'),
    (r"add --source personal", "use sanquan sell FILE --source personal"),
    (r"--(date|schema|rows|replaces|updates)\b", r"`\1`"),
)


def warn(sentence: str) -> None:
    logging.getLogger("sanquan").warning("%s", sentence)


def with_python_names(text: str) -> str:
    """The program's advice names options where our caller has arguments. A whole command stays as it is."""
    parts = re.split(r"(sanquan [^`\n]*)", text)
    for option, argument in _ADVICE:
        parts[::2] = [re.sub(option, argument, part) for part in parts[::2]]
    return "".join(parts)


def find_program() -> str | None:
    """$SANQUAN_PROGRAM names the program or says "none". Otherwise it is sought on the PATH."""
    named = os.environ.get("SANQUAN_PROGRAM")
    if named == "none":
        return None
    found = shutil.which(named or "sanquan")
    require(found or not named, "IO", f"SANQUAN_PROGRAM is {named}, which is not a program; give the path of `sanquan`, or none")
    return found


def _flags(options: Mapping[str, object]) -> list[str]:
    # SECURITY: joined to its name, a value cannot pass for another option.
    return [f"--{name.replace('_', '-')}" + ("" if value is True else f"={value}")
            for name, values in options.items() for value in (values if isinstance(values, list) else [values])
            if value is not None and value is not False and value != ""]


@dataclass(frozen=True)
class Program:
    """Without a `profile`, it can only read local files."""

    path: str
    language: str
    profile: Path | None = None
    organisation: str = ""

    async def run(self, *words: str | Path, **options: object) -> Json:
        """The command's last answer. Its error is raised, and what it has written to standard error is logged as warnings."""
        plain = [str(word.absolute()) if isinstance(word, Path) else word for word in words]
        require(not any(word.startswith("-") for word in plain), "BAD_REQUEST", "no id begins with a hyphen")
        common = _flags({"json": True, "profile": self.profile, "lang": self.language})
        status, output, remarks = await self._execute([*common, *plain, *_flags({"as": self.organisation} | options)])
        answer = None
        with suppress(ValueError):
            answer = json.loads(output.strip().rpartition("\n")[2])
        if not isinstance(answer, dict) or (status and not answer.get("error") and answer.get("code", "OK") == "OK"
                                            and "sales" not in answer):
            raise SanquanError("IO", f"`{self.path} {plain[0]}` ended with status {status} and no answer; the call is safe to repeat. "
                                     f"{remarks[-2000:]}".strip())
        for line in filter(None, remarks.splitlines()):
            warn(with_python_names(line))
        if problem := answer.get("error"):
            require(not re.match("The following arguments? (was|were) not expected", problem["detail"]), "UNSUPPORTED",
                    f"{self.path} is older than this package; upgrade it. {problem['detail']}")
            sentences = filter(None, (None if problem["code"] == "BAD_REQUEST" else problem.get(self.language), problem["detail"]))
            error = SanquanError(problem["code"], with_python_names(" ".join(sentences)))
            error.problem = problem
            raise error
        return answer

    async def _execute(self, arguments: list[str]) -> tuple[int | None, str, str]:
        try:
            process = await asyncio.create_subprocess_exec(self.path, *arguments, stdin=asyncio.subprocess.DEVNULL,
                                                           stdout=asyncio.subprocess.PIPE, stderr=asyncio.subprocess.PIPE)
        except (OSError, ValueError) as error:
            raise SanquanError("IO", f"cannot run {self.path}: {error}") from error
        try:
            output, remarks = await process.communicate()
        finally:
            if process.returncode is None:  # a cancelled call must not go on signing
                with suppress(ProcessLookupError):
                    process.kill()
                await process.wait()
        return process.returncode, output.decode(errors="replace"), remarks.decode(errors="replace")
