"""The ways to obtain Sanquan. Usage: packages_test.py BUILD_DIR CASE. README.md describes the cases."""

import gzip
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from links import broken_links, local_links

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "e2e"))
from manual import as_reader, block, blocks

HERE = Path(__file__).resolve().parent
SOURCE = HERE.parents[1]
INSTALL = "operating/install.md"
SKIPPED = 77
PAYMENT = "sanquan --profile mine org issue-money --as settlement-bank --to data-exchange --money 1.00:CNY --reference"


def run(*command, **options):
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False, **options)
    assert done.returncode == 0, f"{command}\nended with {done.returncode}:\n{done.stdout[-6000:]}"
    return done.stdout


def pack(build, folder, *options):
    run("cpack", "--config", build / "CPackConfig.cmake", "-B", folder, *options, cwd=folder.parent)
    shutil.rmtree(folder / "_CPack_Packages")
    return {path.name.partition("_")[0]: path for path in folder.glob("*deb")}


def check_manual(manual):
    broken = broken_links(manual)
    assert not broken, "these links of the packaged manual lead nowhere:\n" + "\n".join(broken)
    kept = {(page.relative_to(manual), target) for page, target in local_links(manual)}
    for page, target in local_links(SOURCE / "docs"):
        assert ".md" not in target or (page.relative_to(SOURCE), target) in kept, f"{page} has lost its link to {target}"
    for page in [manual / "docs/JOURNAL.md", *(manual / "docs/operating").glob("*.md"), *(manual / "docs/guides").glob("*.md")]:
        for script in re.findall(r"\bscripts/\w+\.py", page.read_text(encoding="utf-8")):
            assert os.access(manual / script, os.X_OK), f"{page.name} tells its reader to run {script}, which is not installed"


def unpacked(build, work):
    packages = pack(build, work / "packages")
    assert set(packages) == {"sanquan", "sanquan-node", "libsanquan-dev", "sanquan-dbgsym", "sanquan-node-dbgsym"}, packages
    run("sh", "-c", "sha256sum --check *.sha256", cwd=work / "packages")
    files = [line for path in packages.values() for line in run("dpkg-deb", "-X", path, work).splitlines() if not line.endswith("/")]
    assert len(files) == len(set(files)), "two packages hold the same file"
    usr = work / "usr"
    for name in ("sanquan", "sanquan-node"):
        needs = run("dpkg-deb", "--field", packages[name], "Depends")
        assert "libssl3" in needs and "-dev" not in needs, needs
        assert ".symtab" not in run("readelf", "--sections", usr / "bin" / name), f"{name} is not stripped"
        for page in set(re.findall(rb"(?:docs|network-config)/[\w/-]+\.(?:md|yaml)", (usr / "bin" / name).read_bytes())):
            assert (usr / "share/doc/sanquan" / page.decode()).exists(), f"{name} points to {page}, which is not installed"
    check_manual(usr / "share/doc/sanquan")
    assert rb"\-\-validators" in gzip.decompress((usr / "share/man/man1/sanquan-network.1.gz").read_bytes())
    assert all((usr / f"lib/systemd/system/sanquan-{unit}@.service").exists() for unit in ("node", "serve"))
    for script in ("sanquan/own-folder", "systemd/system-generators/sanquan-serve-generator"):
        assert os.access(usr / "lib" / script, os.X_OK), script
    assert (usr / "share/sanquan/console").exists() == (build / "share/sanquan/console").exists()
    run("bash", "-exc", f"""PATH=$PWD/usr/bin:/usr/bin
        . usr/share/bash-completion/completions/sanquan; complete -p sanquan
        sanquan network create --validators 1 --kind demo --dir mine
        trap 'sanquan network stop --dir mine' EXIT
        sanquan network start --dir mine
        {PAYMENT} first""", cwd=work)


def administer(root):
    """Follows the manual from installation to removal. The processes end with their namespace."""
    shutil.copy(HERE / "systemctl.sh", root / "systemctl")
    (root / "etc/apt/apt.conf.d/lean").write_text('APT::Install-Recommends "false";\n')
    install, list_libraries = blocks(INSTALL, "Install the packages")
    hand_over, reload = block(INSTALL, "Run a node as a service"), block(INSTALL, "Change settings")
    script = f"""systemctl() {{ /systemctl "$@"; }}
        apt-get update; apt-get install -y jq
        cd /first; {install} {list_libraries}
        mkdir /practice; cd /practice
        ({as_reader("".join(blocks("guides/owner.md")))})
        cd /root
        sanquan network create --validators 1 --kind demo --dir mine
        sanquan network start --dir mine
        {PAYMENT} before
        for name in $(ls mine/nodes); do {hand_over} done
        {reload}
        until sanquan --profile mine status; do sleep 1; done
        cd /second; {"".join(blocks(INSTALL, "Upgrade a node"))}
        grep reloaded /var/log/NAME.log
        test "$(dpkg-query -W -f '${{Version}}' sanquan-node | cut -d+ -f1)" = 99
        cd /root; {PAYMENT} after
        sanquan --profile mine journal --as data-exchange --csv | grep before
        apt-get install -y --simulate /second/libsanquan-dev_*.deb
        apt-get purge -y sanquan sanquan-node
        test -f /var/lib/sanquan/nodes/NAME/data/identity"""
    (root / "script").write_text(script.replace("NAME", "$name"))
    return run("unshare", "--pid", "--kill-child", "--mount-proc", "--root", root, "/bin/bash", "-ex", "/script", timeout=1800,
               env={**os.environ, "PATH": "/usr/sbin:/usr/bin", "TMPDIR": "/tmp", "LC_ALL": "C.UTF-8"})


def clean_root(build, work):
    if os.geteuid() != 0 or subprocess.run(["unshare", "--pid", "--fork", "--mount-proc", "true"], check=False).returncode != 0:
        print("skipped: this case needs root and the right to create namespaces")
        sys.exit(SKIPPED)
    work.chmod(0o755)
    run("debootstrap", "--variant=minbase", "bookworm", work)
    pack(build, work / "first")
    pack(build, work / "second", "-R", "99")
    administer(work)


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
    for name in ("demo", "CMakePresets.json", "scripts/forget_moved_build.sh", "scripts/build.sh"):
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
        run("bash", "-ec", block(INSTALL, "Build the packages"), cwd=checkout)
        checksums.append(sorted(path.read_text() for path in checkout.glob("build/package/packages/*.deb.sha256")))
    assert checksums[0] and checksums[0] == checksums[1], checksums


if __name__ == "__main__":
    cases = {case.__name__: case for case in (unpacked, clean_root, fetched, fetched_and_built, moved, reproduced)}
    with tempfile.TemporaryDirectory(prefix="sanquan-install-") as scratch:
        cases[sys.argv[2]](Path(sys.argv[1]).resolve(), Path(scratch))
