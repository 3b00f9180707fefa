"""Lists others' code in a release as a CycloneDX 1.5 document, and copies the licence texts beside it."""

import hashlib
import json
import platform
import re
import shutil
import subprocess
import sys
import tomllib
from pathlib import Path
from typing import Any
from urllib.parse import quote

from release import HERE, SOURCE, Release, run

SBOM = "share/sanquan/sbom.cdx.json"
# Minimal systems tell dpkg to leave out share/doc.
TEXTS = "share/sanquan/licences"
# These libraries are compiled into the programs, so no bundled file reveals them.
HEADERS = ("CLI/CLI.hpp", "boost/version.hpp", "google/protobuf/message.h", "tl/expected.hpp", "toml++/toml.h")
LICENCES = tomllib.loads((HERE / "licences.toml").read_text(encoding="utf-8"))

Component = dict[str, Any]


def owners(files: list[Path]) -> dict[Path, str]:
    """The package of each file. dpkg knows a file either under /lib or under /usr/lib, and complains of the other name."""
    names = {top + str(file).removeprefix("/usr") for file in files for top in ("", "/usr")}
    found = subprocess.run(["dpkg-query", "--search", *names], capture_output=True, encoding="utf-8", check=False).stdout
    lines = re.findall(r"^(\S+): (/.*)$", found, re.MULTILINE)
    return {Path(path).resolve(): package for package, path in lines}


def file_component(file: Path, prefix: Path) -> Component:
    digest = hashlib.sha256(file.read_bytes()).hexdigest()
    return {"type": "file", "name": str(file.relative_to(prefix)), "hashes": [{"alg": "SHA-256", "content": digest}]}


def library(name: str, version: str, purl: str, licence: str, source: str) -> Component:
    return {"type": "library", "bom-ref": purl, "name": name, "version": version, "purl": purl, "licenses": [{"expression": licence}],
            "externalReferences": [{"type": "distribution", "url": source, "comment": "source code"}]}


def add_text(component: Component, text: Path, name: str, prefix: Path) -> None:
    (prefix / TEXTS / name).parent.mkdir(parents=True, exist_ok=True)
    shutil.copyfile(text, prefix / TEXTS / name)
    component["externalReferences"].append({"type": "license", "url": quote(f"licences/{name}", safe="/+@")})


def system_components(origins: dict[Path, Path], prefix: Path) -> list[Component]:
    headers = [Path("/usr/include", name) for name in HEADERS]
    owner = owners([*origins.values(), *headers])
    copies: dict[str, list[Path]] = {owner[header]: [] for header in headers}
    for copy, origin in sorted(origins.items()):
        copies.setdefault(owner[origin.resolve()], []).append(copy)
    system = platform.freedesktop_os_release()
    fields = "${binary:Package} ${Package} ${Version} ${Architecture} ${source:Package} ${source:Version}\n"
    components = []
    for line in run("dpkg-query", "--show", "--showformat", fields, *copies).splitlines():
        package, name, version, processor, source, source_version = line.split()
        if source not in LICENCES:
            print(f"Add {source} to {HERE}/licences.toml; see /usr/share/doc/{name}/copyright.", file=sys.stderr)
        purl = (f"pkg:deb/{system['ID']}/{quote(name)}@{quote(version)}?arch={processor}"
                f"&distro={system['ID']}-{system.get('VERSION_ID', 'unstable')}&upstream={quote(source)}")
        archive = "https://launchpad.net/ubuntu/+source" if system["ID"] == "ubuntu" else "https://snapshot.debian.org/package"
        component = library(name, version, purl, LICENCES.get(source, "LicenseRef-see-text"),
                            f"{archive}/{quote(source)}/{quote(source_version)}/")
        add_text(component, Path("/usr/share/doc", name, "copyright"), f"{source}/copyright", prefix)
        components.append(component | {"components": [file_component(copy, prefix) for copy in copies[package]]})
    return components


def console_components(prefix: Path) -> list[Component]:
    """Every run-time dependency of the npm workspace. The bundler drops some of them."""
    components = {}
    for folder, locked in json.loads((SOURCE / "client/package-lock.json").read_bytes())["packages"].items():
        if "node_modules/" not in folder or locked.keys() & {"dev", "devOptional", "link"}:
            continue
        name, version = locked.get("name", folder.rpartition("node_modules/")[2]), locked["version"]
        component = library(name, version, f"pkg:npm/{quote(name)}@{version}", locked["license"],
                            f"https://registry.npmjs.org/{name}/-/{name.rpartition('/')[2]}-{version}.tgz")
        for text in sorted((SOURCE / "client" / folder).iterdir()):
            if text.name.upper().startswith(("LICEN", "NOTICE")):
                add_text(component, text, f"npm/{name}@{version}/{text.name}", prefix)
        components[name, version] = component
    return list(components.values())


def write_sbom(origins: dict[Path, Path], prefix: Path, release: Release) -> None:
    components = system_components(origins, prefix)
    if (prefix / "share/sanquan/console").exists():
        components += console_components(prefix)
    # Debian's copyright files refer to these.
    shutil.copytree("/usr/share/common-licenses", prefix / TEXTS / "common-licenses")
    product = {"type": "application", "bom-ref": "sanquan", "name": "sanquan", "version": release.version,
               "licenses": [{"expression": "Apache-2.0"}]}
    document = {"bomFormat": "CycloneDX", "specVersion": "1.5", "version": 1,
                "metadata": {"timestamp": release.date.isoformat(), "component": product}, "components": components,
                "dependencies": [{"ref": "sanquan", "dependsOn": [component["bom-ref"] for component in components]}]}
    (prefix / SBOM).write_text(json.dumps(document, indent=1) + "\n", encoding="utf-8")
