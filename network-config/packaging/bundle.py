"""Makes installed programs independent of the system's libraries. launcher/README.md describes the result."""

import re
import shutil
import sys
from pathlib import Path

from release import HERE, SOURCE, run

GCC_LIBRARIES = ("libstdc++.so.6", "libgcc_s.so.1")
SETTLE = "libsanquan-settle.so"
FLAGS = ("-std=c++20", "-O2", "-s", "-Wall", "-Wextra", "-fPIC", "-D_FORTIFY_SOURCE=2", "-fstack-protector-strong",
         "-Wl,-z,relro,-z,now,--gc-sections", f"-I{SOURCE}", f"-ffile-prefix-map={SOURCE}=.")
# A device's module must get the system's OpenSSL, which may be newer, and the ledger must keep ours, which has SM2 and SM3.
# Under other file names and symbol versions, both fit into one process. The lengths are equal, so nothing moves in a file.
PRIVATE_NAMES = {"libcrypto.so.3": "libcrypto.sq.3", "libssl.so.3": "libssl.sq.3", "OPENSSL_3.": "SANQUAN_3."}


def copy_with_private_names(source: Path, target: Path) -> None:
    content = source.read_bytes()
    for public, private in PRIVATE_NAMES.items():
        content = content.replace(f"\0{public}".encode(), f"\0{private}".encode())
    target.parent.mkdir(parents=True, exist_ok=True)
    target.write_bytes(content)
    shutil.copymode(source, target)


def glibc_files() -> dict[str, Path]:
    """All of the C library, because its parts work only with each other, and the system's modules may ask for any."""
    files = [Path(line) for line in run("dpkg-query", "--listfiles", "libc6:" + run("dpkg", "--print-architecture").strip()).splitlines()]
    found = {file.name: file for file in files if re.search(r"\.so\.\d+$", file.name) and not file.is_symlink()}
    for file in files:
        if file.is_file() and file.suffix != ".cache" and (converter := re.search(r"gconv/.*", str(file))):
            found[converter[0]] = file
    return found


def copy_libraries(programs: list[Path], bundle: Path) -> dict[Path, Path]:
    """Copies all that the programs load, and returns the origin of each copy."""
    listing = run("ldd", *programs)
    if "not found" in listing:
        sys.exit(f"A library is missing. Run scripts/install_deps.sh and build again.\n{listing}")
    glibc = glibc_files()
    origins = {bundle / "glibc" / name: file for name, file in glibc.items()}
    (bundle / "gcc").mkdir(parents=True)
    for name, path in set(re.findall(r"(\S+) => (\S+)", listing)):
        file = Path(path).resolve()
        if name in GCC_LIBRARIES:
            origins[bundle / "gcc" / file.name] = file
            if name != file.name:  # the launcher reads the version from this link
                (bundle / "gcc" / name).symlink_to(file.name)
        elif name not in glibc:
            origins[bundle / "lib" / PRIVATE_NAMES.get(name, name)] = file
    for copy, origin in origins.items():
        copy_with_private_names(origin, copy)
    return origins


def add_settle(compiler: str, bundle: Path) -> None:
    """Both programs load libssl, so it can bring this library in, and their own files still fit their debug symbols."""
    library = bundle / "lib" / SETTLE
    run(compiler, *FLAGS, "-shared", HERE / "launcher/settle.cc", "-lcrypto", "-o", library)
    copy_with_private_names(library, library)
    run("patchelf", "--add-needed", SETTLE, bundle / "lib" / PRIVATE_NAMES["libssl.so.3"])


def build_launcher(compiler: str, launcher: Path) -> None:
    run(compiler, *FLAGS, "-static-pie", HERE / "launcher/main.cc", HERE / "launcher/enter_loader.cc", "-o", launcher)


def split_symbols(program: Path, prefix: Path) -> None:
    """Moves a program's symbols to the place below `prefix` where debuggers look for them."""
    [identity] = re.findall(r"Build ID: (\w+)", run("readelf", "--notes", program))
    symbols = prefix / f"lib/debug/.build-id/{identity[:2]}/{identity[2:]}.debug"
    symbols.parent.mkdir(parents=True)
    run("objcopy", "--only-keep-debug", program, symbols)
    run("strip", program)


def put_behind_launcher(program: Path, launcher: Path) -> None:
    copy_with_private_names(program, program.parents[1] / "lib/sanquan" / program.name)
    shutil.copy(launcher, program)
