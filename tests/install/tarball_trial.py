"""Goal: the tarball trades on a system that has none of its libraries, or older or newer ones.

Method: unpack it into a root folder, and run each command there through chroot. An empty root gets only /proc and /dev/null for its
first sale. Usage: tarball_trial.py TARBALL ROOT, in the namespaces of shell.isolation().
"""

import json
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
from pathlib import Path

import neighbours
from shell import run

FOLDER = "opt/数据 rights"
MODULE = "usr/lib/softhsm/libsofthsm2.so"
TOKEN = f"pkcs11:token=trial?module-path=/{MODULE}&pin-source=/trial/pin"
ENVIRONMENT = {"HOME": "/trial", "SANQUAN_PROFILE": "/trial/net", "SANQUAN_TEST_KEYS": "1", "SOFTHSM2_CONF": "/trial/softhsm2.conf"}
# With these settings, OpenSSL would find no algorithm at all.
FOREIGN_OPENSSL = "openssl_conf = init\n[init]\nalg_section = algorithms\n[algorithms]\ndefault_properties = fips=yes\n"


class Root:
    def __init__(self, tarball, path):
        self.path = path
        for folder in (FOLDER, "proc", "dev", "trial/tokens"):
            (path / folder).mkdir(parents=True, exist_ok=True)
        run("tar", "-xf", tarball, "--strip-components=1", "-C", path / FOLDER)
        (path / "trial/link").symlink_to(f"../{FOLDER}/bin/sanquan")
        assert "sanquan" in self.sanquan("--version"), "the launcher needs /proc"
        (path / "dev/null").touch()
        run("mount", "--bind", "/dev/null", path / "dev/null")
        run("mount", "-t", "proc", "none", path / "proc")

    def command(self, *words):
        return [shutil.which("unshare"), "--root", self.path, "--wd", "/trial", *words]

    def sanquan(self, line, **variables):
        done = self.attempt(line, **variables)
        assert done.returncode == 0, f"sanquan {line}\nended with {done.returncode}:\n{done.stdout}{done.stderr}"
        return done.stdout

    def attempt(self, line, program="./link", **variables):
        return subprocess.run(self.command(program, *shlex.split(line)), env=ENVIRONMENT | variables, input="y\n" * 9,
                              capture_output=True, encoding="utf-8", check=False)

    def write(self, name, content):
        file = self.path / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.unlink(missing_ok=True)  # an absolute link would lead out of the root
        file.write_bytes(content if isinstance(content, bytes) else content.encode())
        return file


def found_and_trade(root, options=""):
    root.sanquan(f"network create --template single --kind demo --dir net {options}")
    root.sanquan("network start --dir net")
    for member in ("seller", "buyer"):
        root.sanquan(f"join {member} {options}")
    for authority in ("informatisation-authority", "data-exchange"):
        root.sanquan(f"approve seller.application.json buyer.application.json --as {authority}")
    root.sanquan("org issue-money --to buyer --money 9.00:CNY --reference deposit --as settlement-bank")
    sold = root.write("trial/rain.csv", os.urandom(5000).hex())
    root.sanquan("sell rain.csv --title Rainfall --sector Tourism --price 5.00:CNY --term 90d --as seller")
    for line in ("approve --as sector-authority", "approve --as secrecy-authority", "sell rain.csv --as seller",
                 "approve --as data-exchange"):
        root.sanquan(line)
    server = subprocess.Popen(root.command("./link", "serve", "--as", "seller", *options.split()), env=ENVIRONMENT,
                              stdout=subprocess.DEVNULL)
    listing = json.loads(root.sanquan("market search Rainfall --json"))["id"]
    root.sanquan(f"buy {listing} -o bought.csv --as buyer")
    assert (root.path / "trial/bought.csv").read_bytes() == sold.read_bytes()
    server.send_signal(signal.SIGTERM)
    server.wait()


def node_process(root):
    return Path("/proc", next(root.path.glob("trial/net/nodes/*/node.pid")).read_text().strip())


def check_process(root):
    """The node is a child of sanquan, so it also shows what the launcher passes on."""
    node = node_process(root)
    assert (node / "comm").read_text() == "sanquan-node\n"
    assert (node / "exe").readlink() == root.path / FOLDER / "bin/sanquan-node"
    assert (node / "cmdline").read_text().startswith(f"/{FOLDER}/bin/sanquan-node\0--")
    variables = dict(entry.split("=", 1) for entry in (node / "environ").read_text().split("\0") if entry)
    assert variables == ENVIRONMENT, variables
    shutil.copy(root.path / FOLDER / "bin/sanquan", root.path / "trial")
    assert "ln -s" in root.attempt("--version", program="./sanquan").stderr


def check_encodings_and_zones(root):
    for encoding, title in (("GB18030", "滇池水位𠀀"), ("Big5", "湖區雨量"), ("WINDOWS-1252", "Marées")):
        root.write("trial/list.csv", f"identifier,title,publisher\n1,{title},Lake\n".encode(encoding))
        assert title in root.sanquan(f"catalogue read list.csv --encoding {encoding} --json")
    assert "+05:45" in root.sanquan("journal --as buyer --csv --zone local", TZ="NPT-5:45")


def check_foreign_settings(root):
    """The root gets a name server, authorities at Red Hat's path, and settings for modules that it lacks."""
    neighbours.start_name_server()
    events = neighbours.start_webhook(root.path / "trial/hook.crt")
    (root.path / "etc/ssl/certs/ca-certificates.crt").unlink(missing_ok=True)
    root.write("etc/resolv.conf", "nameserver 127.0.0.1\n")
    root.write("etc/nsswitch.conf", "hosts: files myhostname resolve [!UNAVAIL=return] dns\n")
    settings = root.write("usr/lib/ssl/openssl.cnf", FOREIGN_OPENSSL)
    root.write("trial/secret", os.urandom(24).hex()).chmod(0o600)
    watch = "watch --payments --once --webhook https://hook.test/ --secret-file secret --as seller"
    refused = root.attempt(watch)
    assert refused.returncode != 0 and not events, refused
    root.write("etc/pki/tls/certs/ca-bundle.crt", (root.path / "trial/hook.crt").read_bytes())
    root.sanquan(watch)
    assert events
    settings.unlink()


def add_token(root):
    """A root without SoftHSM gets this machine's module and the OpenSSL that it needs, but still no C or C++ library."""
    root.write("trial/pin", "314159\n").chmod(0o600)
    create = ["/usr/bin/softhsm2-util", "--init-token", "--free", "--label", "trial", "--pin", "314159", "--so-pin", "271828"]
    root.write("trial/softhsm2.conf", "directories.tokendir = /trial/tokens\n")
    if (root.path / "usr/bin/softhsm2-util").exists():
        run(*root.command(*create), env=ENVIRONMENT)
        return
    for file in (MODULE, *re.findall(r"=> /(\S+/libcrypto\S+)", run("ldd", f"/{MODULE}"))):
        root.write(file, Path("/", file).read_bytes())
    run(*create, env={"SOFTHSM2_CONF": root.write("trial/outside.conf", f"directories.tokendir = {root.path}/trial/tokens\n")})


def main():
    assert os.getpid() == 1, "run this in namespaces of its own"
    run("ip", "link", "set", "lo", "up")
    root = Root(*map(Path, sys.argv[1:]))
    found_and_trade(root)
    check_process(root)
    check_encodings_and_zones(root)
    check_foreign_settings(root)
    root.sanquan("network stop --dir net")
    run("sh", "-c", "rm -r net bought.csv *.application.json", cwd=root.path / "trial")

    add_token(root)
    found_and_trade(root, f"--device {TOKEN}")
    mapped = (node_process(root) / "maps").read_text().replace(str(root.path), "")
    assert all(name in mapped for name in ("libsofthsm2", "libcrypto.sq.3", "libcrypto.so.")), mapped
    print("The node ran with", *sorted(set(re.findall(r"/.*/lib(?:c|stdc\+\+|crypto)\.s.*", mapped))), sep="\n  ")
    root.sanquan("network stop --dir net")


if __name__ == "__main__":
    main()
