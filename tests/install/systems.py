"""The long cases of packages_test.py that install Sanquan on other systems."""

import json
import os
import re
import shutil
import subprocess

from manual import as_reader, block, blocks
from shell import HERE, INSTALL, PAYMENT, SKIPPED, SOURCE, isolation, pack, run, skip, try_tarball

RELEASE = "0985a185"


def unbundle(tree, build):
    """Gives a package the shape that RELEASE had: a plain program, Debian's libraries, and that release's units and scripts."""
    def released(name):
        return run("git", "-C", SOURCE, "show", f"{RELEASE}:network-config/packaging/{name}")

    run("strip", "-o", tree / "usr/bin" / tree.name, build / "bin" / tree.name)
    shutil.rmtree(tree / "usr/lib/sanquan")
    for later in tree.glob("usr/lib/systemd/system/*backup*"):
        later.unlink()
    for file in [*tree.glob("usr/lib/systemd/system/*@.service"), *(tree.glob("DEBIAN/p*") if tree.name == "sanquan-node" else [])]:
        file.write_text(released(file.name))
    for sbom in tree.glob("usr/share/sanquan/sbom.cdx.json"):
        libraries = [component["name"] for component in json.loads(sbom.read_bytes())["components"] if component.get("components")]
        with (tree / "DEBIAN/control").open("a") as control:
            print("Depends:", ", ".join(libraries), file=control)


def make_earlier_packages(packages, folder, unbundled_build):
    folder.mkdir()
    for name in ("sanquan", "sanquan-node"):
        run("dpkg-deb", "--raw-extract", packages[name], folder / name)
        control = folder / name / "DEBIAN/control"
        control.write_text(re.sub(r"(Version: |\(= )[^)\n]+", r"\g<1>0.1", control.read_text()))
        if unbundled_build:
            unbundle(folder / name, unbundled_build)
        run("sh", "-ec", 'dpkg-deb -Znone --build "$0" "$1"; sha256sum "$1" >"$1.sha256"', name, f"{name}_0.1.deb", cwd=folder)


def administer(root, is_native):
    """Follows the manual from installation to removal. The processes end with their namespace."""
    shutil.copy(HERE / "systemctl.sh", root / "systemctl")
    (root / "etc/apt/apt.conf.d/lean").write_text('APT::Install-Recommends "false";\n')
    hand_over, reload = block(INSTALL, "Run a node as a service"), block(INSTALL, "Change settings")
    script = f"""systemctl() {{ /systemctl "$@"; }}
        (cd /second; {block(INSTALL, "Install the tarball")})
        {"apt-get update" if is_native else ""}
        cd /first; {block(INSTALL, "Install the packages")}
        cd /root
        sanquan network create --validators 1 --kind demo --dir mine
        sanquan network start --dir mine
        {PAYMENT} before
        for name in $(ls mine/nodes); do {hand_over} done
        {reload}
        until sanquan --profile mine status; do sleep 1; done
        cd /second; {"".join(blocks("operate/upgrade.md"))}
        grep reloaded /var/log/NAME.log
        test "$(dpkg-query -W -f '${{Version}}' sanquan-node)" != 0.1
        apt-get autoremove -y
        test -z "$(dpkg --verify sanquan sanquan-node)"
        cd /root; {PAYMENT} after
        sanquan --profile mine journal --as data-exchange --csv | grep before
        mkdir /practice; cd /practice
        ({as_reader("".join(blocks("trade/sell.md")))})
        apt-get install -y /second/*.ddeb
        {"apt-get install -y --simulate /second/libsanquan-dev_*.deb" if is_native else ""}
        apt-get purge -y sanquan sanquan-node
        test ! -e /usr/lib/sanquan
        test -f /var/lib/sanquan/nodes/NAME/data/identity"""
    (root / "script").write_text(script.replace("NAME", "$name"))
    run("unshare", "--pid", "--kill-child", "--mount-proc", "--root", root, "/bin/bash", "-ex", "/script", timeout=1800,
        env={**os.environ, "PATH": "/usr/sbin:/usr/bin", "TMPDIR": "/tmp", "LC_ALL": "C.UTF-8"})


def try_units(packages, root):
    done = subprocess.run(["bash", HERE / "systemd_root.sh", packages], env={**os.environ, "SYSTEM": root}, check=False)
    assert done.returncode in (0, SKIPPED), "the tarball's units failed"


def need_root():
    if os.geteuid() != 0:
        skip("this case needs root")
    isolation()


def debian(suite, build, root):
    need_root()
    root.chmod(0o755)
    run("debootstrap", "--variant=minbase", "--include=softhsm2,jq,curl,openssl,systemd", suite, root)
    is_native = suite == "bookworm"
    make_earlier_packages(pack(build, root / "second"), root / "first", build if is_native else None)
    administer(root, is_native)
    try_units(root / "second", root)
    try_tarball(root / "second", root)


def debian_11(build, work):
    debian("bullseye", build, work)


def debian_12(build, work):
    debian("bookworm", build, work)


def debian_13(build, work):
    debian("trixie", build, work)


def container(build, work):
    need_root()
    pack(build, work / "packages", "--quick")
    run(*isolation(), "bash", "-exc", f"""ip link set lo up
        export BUILDAH_ISOLATION=chroot
        buildah() {{ command buildah --root "$PWD/images" --runroot "$PWD/run" --storage-driver vfs "$@"; }}
        tar -xf packages/*.tar.gz
        buildah build --pull-never -t sanquan sanquan-*/
        for name in client node; do buildah from --pull-never --name $name localhost/sanquan; done
        buildah run client -- sanquan network create --template single --kind demo --dir mine
        home=$(buildah mount client)/var/lib/sanquan
        buildah run -v "$home/mine:/var/lib/sanquan" node -- sanquan-node --config "nodes/$(ls "$home/mine/nodes")/node.toml" &
        until buildah run client -- sanquan --profile mine status; do kill -0 $!; done
        buildah run client -- {PAYMENT} first""", cwd=work, timeout=600)
