"""Has the package run on Linux under the documented restrictions of Windows or macOS. `run.py --as SYSTEM` calls it first of all.

Only the package's own modules see the other system, and only the files that they touch are judged.
"""

import builtins
import errno
import fcntl
import io
import os
import re
import stat
import sys
from pathlib import Path
from types import SimpleNamespace

LINUX_ONLY = r"O_(TMPFILE|DIRECT|PATH|NOATIME)|fdatasync|posix_f.*|sched_.*|copy_file_range|splice|pipe2|.*xattr|F_OFD_.*"
ABSENT = {"darwin": LINUX_ONLY,
          "win32": LINUX_ONLY + r"|O_(NOFOLLOW|CLOEXEC|DIRECTORY|NONBLOCK|D?SYNC)|gete?[ug]id|f?chown|fchmod|.*fork|p(read|write)|f?statvfs"
                                r"|SIG(KILL|HUP|PIPE|ALRM|USR.)|AF_UNIX"}
UNIX_MODULES = ("fcntl", "pwd", "grp", "resource", "termios")

system = sys.platform
full_flushes = []


def is_ours(frame):
    """Whether the package made this call, directly or through the standard library's file functions."""
    while frame and frame.f_globals.get("__name__", "").partition(".")[0] in (__name__, "pathlib", "shutil", "tempfile"):
        frame = frame.f_back
    return frame and frame.f_globals.get("__name__", "").startswith("sanquan")


class Module:
    def __init__(self, real, **changes):
        vars(self).update(changes, _real=real)

    def __getattr__(self, name):
        if re.fullmatch(ABSENT[system], name):
            raise AttributeError(f"{system} has no {name}")
        return getattr(self._real, name)


def refuse(number, path=None):
    raise OSError(number, os.strerror(number), path)


def windows_fsync(descriptor):
    if fcntl.fcntl(descriptor, fcntl.F_GETFL) & os.O_ACCMODE == os.O_RDONLY:
        refuse(errno.EBADF)


def windows_fstat(descriptor):
    """Every file looks open to everybody, and a network drive may count no links."""
    return SimpleNamespace(st_mode=stat.S_IFREG | 0o666, st_nlink=0, st_uid=0, st_size=os.fstat(descriptor).st_size)


def windows_locking(descriptor, _mode, _length):
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        refuse(errno.EACCES)


def is_open(path):
    for link in Path("/proc/self/fd").iterdir():
        try:
            if link.samefile(path):
                return True
        except OSError:
            continue
    return False


def judge(event, arguments):
    count = {"open": 1, "os.mkdir": 1, "os.remove": 1, "os.rename": 2}.get(event)
    if not count or isinstance(arguments[0], int) or not is_ours(sys._getframe()):
        return
    for path in map(Path, arguments[:count]):
        if path.parts[1:2] in (("proc",), ("sys",)):
            refuse(errno.ENOENT, path)
        if system != "win32":
            continue
        if re.search(r'[<>:"|?*\\]|[. ]$|^(con|prn|aux|nul|com\d|lpt\d)(\.|$)', path.name.lower()) and not path.exists():
            refuse(errno.EINVAL, path)
        if path.is_dir() if event == "open" else event != "os.mkdir" and is_open(path):
            refuse(errno.EACCES, path)


def simulate(name):
    global system
    system = name
    modules = {one: Module(__import__(one)) for one in ("os", "signal", "socket")} | {"sys": Module(sys, platform=name)}
    if name == "win32":
        modules |= dict.fromkeys(UNIX_MODULES) | {"os": Module(os, name="nt", fsync=windows_fsync, fstat=windows_fstat),
                                                  "msvcrt": SimpleNamespace(LK_NBLCK=2, locking=windows_locking)}
    else:
        modules["fcntl"] = Module(fcntl, F_FULLFSYNC=51, fcntl=lambda *asked: full_flushes.append(asked))
    real_import, real_open = builtins.__import__, io.open

    def import_there(module, *rest, **options):
        if module not in modules or not sys._getframe(1).f_globals.get("__name__", "").startswith("sanquan"):
            return real_import(module, *rest, **options)
        if not modules[module]:
            raise ModuleNotFoundError(f"{system} has no {module}")
        return modules[module]

    def open_there(file, mode="r", buffering=-1, encoding=None, errors=None, newline=None, *rest, **options):
        if "b" not in mode and is_ours(sys._getframe()):
            assert encoding not in (None, "locale") and (mode == "r" or newline is not None), f"the text of {file} depends on the system"
        return real_open(file, mode, buffering, encoding, errors, newline, *rest, **options)

    builtins.__import__, builtins.open, io.open = import_there, open_there, open_there
    sys.addaudithook(judge)
