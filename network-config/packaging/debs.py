"""Describes the Debian packages, and makes each from a tree of files."""

import hashlib
import shutil
from pathlib import Path

from release import HERE, Release, normalise, run

CONTROL = {
    "sanquan": {
        "Recommends": "age, ca-certificates, jq",
        # For the example scripts, and for rehearsing with keys in a token.
        "Suggests": "python3, openssl, softhsm2, opensc",
        "Description": "The command line, the web console, the manual and the bundled libraries.",
    },
    "sanquan-node": {
        "Depends": "sanquan (= VERSION), passwd",
        "Recommends": "chrony | time-daemon",
        "Description": "The validator and audit node, with its systemd unit.",
    },
    "libsanquan-dev": {
        "Section": "libdevel",
        "Depends": "libboost1.81-dev, libboost-json1.81-dev, libcrypto++-dev, libexpected-dev, libp11-kit-dev, libprotobuf-dev, "
                   "libssl-dev, nettle-dev, pkg-config",
        "Description": "The C++ client library and proof verifier.",
    },
    **{f"{name}-dbgsym": {"Package-Type": "ddeb", "Section": "debug", "Depends": f"{name} (= VERSION)",
                          "Description": f"The debug symbols of {name}."} for name in ("sanquan", "sanquan-node")},
}
SCRIPTS = {"sanquan": ["serve/postinst"], "sanquan-node": ["postinst", "prerm", "postrm"]}


def make_deb(tree: Path, output: Path, release: Release) -> Path:
    """Packs a tree that has the name of its package."""
    files = sorted(path for path in tree.rglob("*") if path.is_file() and not path.is_symlink())
    fields = {"Package": tree.name, "Version": release.version, "Architecture": run("dpkg", "--print-architecture").strip(),
              "Maintainer": release.maintainer, "Section": "net", "Priority": "optional",
              "Installed-Size": str(sum(file.stat().st_size // 1024 + 1 for file in files))}
    fields |= {name: value.replace("VERSION", release.version) for name, value in CONTROL[tree.name].items()}
    fields["Description"] = f"ledger for data rights\n {fields['Description']}"
    control = tree / "DEBIAN"
    control.mkdir()
    (control / "control").write_text("".join(f"{name}: {value}\n" for name, value in fields.items()), encoding="utf-8")
    sums = (f"{hashlib.md5(file.read_bytes(), usedforsecurity=False).hexdigest()}  {file.relative_to(tree)}\n" for file in files)
    (control / "md5sums").write_text("".join(sums), encoding="utf-8")
    for script in SCRIPTS.get(tree.name, []):
        Path(shutil.copy(HERE / script, control)).chmod(0o755)
    normalise(tree, release)
    package = output / f"{tree.name}_{release.version}_{fields['Architecture']}.{fields.get('Package-Type', 'deb')}"
    # Debian 11 cannot read zstd.
    run("env", f"SOURCE_DATE_EPOCH={release.date.timestamp():.0f}",
        "dpkg-deb", "--root-owner-group", "-Znone" if release.is_quick else "-Zxz", "--build", tree, package)
    return package
