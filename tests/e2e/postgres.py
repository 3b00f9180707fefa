"""A private PostgreSQL server for one test. It listens only on a socket in its own temporary folder."""

import json
import os
import pathlib
import pwd
import shutil
import signal
import subprocess
import tempfile

from network import expect, wait_for


def program(name):
    found = shutil.which(name, path=os.pathsep.join([*map(str, pathlib.Path("/usr/lib/postgresql").glob("*/bin")),
                                                     os.environ["PATH"]]))
    expect(f"{name} is installed; run scripts/install_deps.sh --test", found)
    return found


def unprivileged():
    """The prefix and the arguments that start a process as an ordinary user, since PostgreSQL refuses to run as root."""
    if os.geteuid() != 0:
        return [], {}
    nobody = pwd.getpwnam("nobody")
    if os.environ.get("SANQUAN_E2E_UNSHARED"):  # run.py's namespace has no second user
        return ["unshare", f"--map-user={nobody.pw_uid}"], {}
    return [], {"user": nobody.pw_uid, "group": nobody.pw_gid, "extra_groups": []}


class Postgres:
    def __init__(self, durable=False):
        # A socket's path must be short, and the server's user must be able to reach it.
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="sanquan-pg-", dir="/tmp"))
        self._durable = durable
        self._prefix, self._user = unprivileged()
        if self._user:
            os.chown(self.folder, self._user["user"], self._user["group"])
        self._process = self._spawn("initdb", "--no-sync", "--auth=trust", "--username=admin", "--encoding=UTF8", "--locale=C")

    def _spawn(self, name, *flags):
        with open(self.folder / "log", "ab") as log:
            return subprocess.Popen([*self._prefix, program(name), "-D", "data", *flags], cwd=self.folder,
                                    stdin=subprocess.DEVNULL, stdout=log, stderr=log, **self._user)

    def uri(self, database="postgres", user="admin"):
        return f"postgresql://{user}@/{database}?host={self.folder}&port=5432"

    def start(self):
        self._process.wait(timeout=60)
        self._process = self._spawn("postgres", "-h", "", "-p", "5432", "-k", str(self.folder), "-c", f"fsync={self._durable}")
        wait_for(lambda: f"PostgreSQL starts\n{(self.folder / 'log').read_text()}", lambda: self.attempt("").returncode == 0)

    def kill(self):
        """Ends all of the server's processes at once. They flush nothing, so the next start is a crash recovery."""
        self._process.send_signal(signal.SIGQUIT)
        self._process.wait(timeout=30)

    def attempt(self, sql, **login):
        return subprocess.run([program("psql"), "-XqAt", "-c", sql, self.uri(**login)], capture_output=True, encoding="utf-8",
                              env={**os.environ, "PGCLIENTENCODING": "UTF8"}, timeout=60, check=False)

    def run(self, sql, **login):
        done = self.attempt(sql, **login)
        expect(f"{sql}\n{done.stderr}", done.returncode == 0)
        return done.stdout.strip()

    def rows(self, query, **login):
        """The rows as dictionaries, with numbers as text."""
        return json.loads(self.run(f"SELECT coalesce(json_agg(answer), '[]') FROM ({query}) answer", **login),
                          parse_int=str, parse_float=str)

    def __enter__(self):
        return self

    def __exit__(self, kind, error, trace):
        self.kill()
        shutil.rmtree(self.folder, ignore_errors=True)
