"""The ways to obtain Sanquan. Usage: packages_test.py BUILD_DIR CASE. README.md describes the cases."""

import gzip
import hashlib
import json
import os
import re
import shutil
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "e2e"))
from links import broken_links, local_links
from manual import block
from shell import HERE, PAYMENT, SOURCE, pack, run, try_tarball
from systems import container, debian_11, debian_12, debian_13


def check_manual(manual):
    broken = broken_links(manual)
    assert not broken, "these links of the packaged manual lead nowhere:\n" + "\n".join(broken)
    kept = {(page.relative_to(manual), target) for page, target in local_links(manual)}
    for page, target in local_links(SOURCE / "docs"):
        assert ".md" not in target or (page.relative_to(SOURCE), target) in kept, f"{page} has lost its link to {target}"
    for page in [manual / "docs/reference/watch.md", *(manual / "docs/operate").glob("*.md"), *(manual / "docs/trade").glob("*.md")]:
        for script in re.findall(r"\bscripts/\w+\.py", page.read_text(encoding="utf-8")):
            assert os.access(manual / script, os.X_OK), f"{page.name} tells its reader to run {script}, which is not installed"


def check_sbom(usr):
    """Every bundled library is listed with its hash, and each of Debian's has a known licence and its text."""
    listed = {}
    for component in json.loads((usr / "share/sanquan/sbom.cdx.json").read_bytes())["components"]:
        assert "see-text" not in component["licenses"][0]["expression"], f"licences.toml lacks {component['purl']}"
        texts = [usr / "share/sanquan" / link["url"] for link in component["externalReferences"] if link["type"] == "license"]
        assert all(text.stat().st_size for text in texts) and (texts or "pkg:npm" in component["purl"]), component
        listed |= {usr / file["name"]: file["hashes"][0]["content"] for file in component.get("components", [])}
    bundled = [file for file in usr.glob("lib/sanquan/*/**/*") if file.is_file() and not file.is_symlink() and "sanquan" not in file.name]
    assert listed == {file: hashlib.sha256(file.read_bytes()).hexdigest() for file in bundled}


def unpacked(build, work):
    packages = pack(build, work / "packages", "--quick")
    assert set(packages) == {"sanquan", "sanquan-node", "libsanquan-dev", "sanquan-dbgsym", "sanquan-node-dbgsym"}, packages
    run("sh", "-c", "sha256sum --check *.sha256", cwd=work / "packages")
    files = [line for path in packages.values() for line in run("dpkg-deb", "-X", path, work).splitlines() if not line.endswith("/")]
    assert len(files) == len(set(files)), "two packages hold the same file"
    usr = work / "usr"
    for name in ("sanquan", "sanquan-node"):
        needs = run("dpkg-deb", "--field", packages[name], "Depends")
        assert "lib" not in needs, needs
        assert ".symtab" not in run("readelf", "--sections", usr / "lib/sanquan" / name), f"{name} is not stripped"
        for page in set(re.findall(rb"(?:docs|network-config)/[\w/-]+\.(?:md|yaml)", (usr / "lib/sanquan" / name).read_bytes())):
            assert (usr / "share/doc/sanquan" / page.decode()).exists(), f"{name} points to {page}, which is not installed"
    assert len(list(usr.glob("lib/debug/.build-id/*/*.debug"))) == 2
    check_sbom(usr)
    check_manual(usr / "share/doc/sanquan")
    assert rb"\-\-validators" in gzip.decompress((usr / "share/man/man1/sanquan-network.1.gz").read_bytes())
    assert all((usr / f"lib/systemd/system/sanquan-{unit}@.service").exists() for unit in ("node", "serve"))
    for unit in ("mirror.service", "watch.service", "backup.service", "backup.timer", "node-backup@.service", "node-backup@.timer"):
        assert (usr / f"lib/systemd/system/sanquan-{unit}").exists(), unit
    for script in ("sanquan/own-folder", "sanquan/hand-over", "sanquan/back-up", "systemd/system-generators/sanquan-serve-generator"):
        assert os.access(usr / "lib" / script, os.X_OK), script
    assert (usr / "share/sanquan/console").exists() == (build / "share/sanquan/console").exists()
    run("bash", "-exc", f"""PATH=$PWD/usr/bin:/usr/bin
        . usr/share/bash-completion/completions/sanquan; complete -p sanquan
        sanquan network create --validators 1 --kind demo --dir mine
        trap 'sanquan network stop --dir mine' EXIT
        sanquan network start --dir mine
        {PAYMENT} first""", cwd=work)
    try_tarball(work / "packages", work / "empty")
    [folder] = work.glob("empty/opt/*")
    differences = run("sh", "-c", 'diff -rq "$0" usr | grep -v "^Only in" || true', folder, cwd=work, env={**os.environ, "LC_ALL": "C"})
    assert not differences, differences


def fetched(_build, work):
    commit = run("git", "-C", SOURCE, "rev-parse", "HEAD").strip()
    absent = [f"-DCMAKE_DISABLE_FIND_PACKAGE_{name}=ON" for name in ("spdlog", "CLI11", "CURL", "prometheus-cpp", "Catch2")]
    run("cmake", "-S", HERE / "outside", "-B", work, "-G", "Ninja", f"-DREPOSITORY={SOURCE}", f"-DCOMMIT={commit}", *absent)
    steps = run("ninja", "-C", work, "-t", "commands")
    assert "libsanquan_client.a" in steps and not re.search(r"sanquan-build/(node|tests|contracts|client/cli)|console", steps), steps
    assert not re.search("LEVELDB|JEMALLOC|LIBPQ", (work / "CMakeCache.txt").read_text())


def fetched_and_built(build, work):
    fetched(build, work)
    run("ninja", "-C", work)
    run(work / "outside", HERE / "outside")


def moved(_build, work):
    """The real ./demo, in a checkout whose programs are empty files."""
    os.environ.pop("SANQUAN_BUILD_DIR", None)  # ./check sets it, and the demo would build nothing
    first = work / "first"
    (first / "scripts/demo").mkdir(parents=True)
    for name in ("demo", "CMakePresets.json", "scripts/forget_moved_build.sh", "scripts/build.sh", "scripts/build_progress.py"):
        shutil.copy(SOURCE / name, first / name)
    (first / "scripts/install_deps.sh").symlink_to("/bin/true")
    (first / "scripts/demo/main.py").write_text("import os; os.remove('build/ci/sanquan.built')")
    (first / "CMakeLists.txt").write_text("cmake_minimum_required(VERSION 3.25)\nproject(small NONE)\n" + "".join(
        f"add_custom_target({name} touch {name}.built)\n" for name in ("sanquan", "sanquan-node", "console")))
    run(first / "demo")
    assert "configured again" not in run(first / "demo")
    run(shutil.copytree(first, work / "a copy") / "demo")
    run(first.rename(work / "moved") / "demo")
    assert not first.exists()


def reproduced(_build, work):
    checksums = []
    for checkout in (work / "one", work / "another/folder"):
        run("git", "clone", SOURCE, checkout)
        run("bash", "-ec", block("reference/packages.md", "Build the packages"), cwd=checkout)
        checksums.append(sorted(path.read_text() for path in checkout.glob("build/package/packages/*.sha256")))
    assert checksums[0] and checksums[0] == checksums[1], checksums


if __name__ == "__main__":
    cases = {case.__name__: case for case in (unpacked, debian_11, debian_12, debian_13, container,
                                              fetched, fetched_and_built, moved, reproduced)}
    with tempfile.TemporaryDirectory(prefix="sanquan-install-") as scratch:
        cases[sys.argv[2]](Path(sys.argv[1]).resolve(), Path(scratch))
