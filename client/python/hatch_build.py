"""Adds the types of the node's answers to a package that is built from the repository. A source archive has them already."""

import runpy
import tempfile
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface  # type: ignore[import-not-found]


class AnswerTypes(BuildHookInterface):  # type: ignore[misc]
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        if version != "editable" and Path(self.root, "../../docs/openapi.yaml").exists():
            self._folder = tempfile.TemporaryDirectory()  # the checkout may be read-only
            stub = Path(self._folder.name, "answer_types.pyi")
            stub.write_text(runpy.run_path(f"{self.root}/make_answer_types.py")["stub_text"](), "utf-8")
            build_data["force_include"][str(stub)] = f"sanquan/{stub.name}"
