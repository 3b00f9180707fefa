#!/usr/bin/env python3
"""Makes the tarball, the Debian packages and the SBOM from a finished build, with a checksum for each."""

import argparse
import hashlib
import os
import platform
import shutil
import sys
import tempfile
from pathlib import Path

import bundle
from debs import CONTROL, make_deb
from release import HERE, SOURCE, Release, build_settings, normalise, run, stamp
from sbom import SBOM, write_sbom

COMPONENTS = {"sanquan": "programs", "sanquan-node": "node", "libsanquan-dev": "library"}
PROGRAMS = ("sanquan", "sanquan-node")


def install(build: Path, trees: Path) -> None:
    for package, component in COMPONENTS.items():
        print(f"Collecting the files of {package}", flush=True)
        run("env", f"DESTDIR={trees / package}", "cmake", "--install", build, "--prefix", "/usr", "--component", component)


def add_libraries(compiler: str, trees: Path, release: Release) -> None:
    print("Bundling the libraries", flush=True)
    prefix = trees / "sanquan/usr"
    programs = [trees / name / "usr/bin" / name for name in PROGRAMS]
    origins = bundle.copy_libraries(programs, prefix / "lib/sanquan")
    bundle.add_settle(compiler, prefix / "lib/sanquan")
    bundle.build_launcher(compiler, trees / "launcher")
    for program in programs:
        bundle.split_symbols(program, trees / f"{program.name}-dbgsym/usr")
        bundle.put_behind_launcher(program, trees / "launcher")
    write_sbom(origins, prefix, release)


def make_tarball(trees: Path, output: Path, release: Release) -> Path:
    top = trees / f"sanquan-{release.version}-linux-{platform.machine()}"
    for package in PROGRAMS:
        shutil.copytree(trees / package / "usr", top, symlinks=True, copy_function=os.link, dirs_exist_ok=True)
    for file in (HERE / "install-units", HERE / "Containerfile", SOURCE / "LICENSE"):
        shutil.copy(file, top)
    shutil.copy(HERE / "postinst", top / "lib/sanquan")
    (top / "lib/sanquan/empty").mkdir()  # for the Containerfile
    (top / "INSTALL.md").symlink_to("share/doc/sanquan/docs/operate/install.md")
    normalise(top, release)
    tarball = output / f"{top.name}.tar.gz"
    run("tar", "--create", "--format=gnu", "--sort=name", "--owner=0", "--group=0", "--numeric-owner", "--hard-dereference",
        f"--use-compress-program=gzip -n -{1 if release.is_quick else 6}", "--file", tarball, "--directory", trees, top.name)
    return tarball


def publish(file: Path) -> None:
    Path(f"{file}.sha256").write_text(f"{hashlib.sha256(file.read_bytes()).hexdigest()}  {file.name}\n", encoding="utf-8")
    print(f"Wrote {file}", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="the build folder, such as build/package")
    parser.add_argument("output", type=Path, help="the folder for the results")
    parser.add_argument("--quick", action="store_true", help="compress lightly, for a test")
    options = parser.parse_args()
    if missing := [tool for tool in ("dpkg-deb", "objcopy", "patchelf") if not shutil.which(tool)]:
        sys.exit(f"Packing needs {' and '.join(missing)}. On Debian, run: apt-get install binutils patchelf")
    if not all((options.build / "bin" / name).exists() for name in PROGRAMS):
        sys.exit(f"{options.build} holds no finished build. Run: cmake --workflow --preset package")
    settings = build_settings(options.build)
    release = Release(*stamp(settings["CMAKE_PROJECT_VERSION"]),
                      settings["CPACK_PACKAGE_CONTACT"], options.quick)
    os.umask(0o022)
    output = options.output.resolve()
    output.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=output) as scratch:
        trees = Path(scratch)
        install(options.build, trees)
        add_libraries(settings["CMAKE_CXX_COMPILER"], trees, release)
        print("Compressing", flush=True)
        tarball = make_tarball(trees, output, release)
        publish(tarball)
        publish(shutil.copyfile(trees / "sanquan/usr" / SBOM, output / tarball.name.replace(".tar.gz", ".cdx.json")))
        for package in CONTROL:
            publish(make_deb(trees / package, output, release))


if __name__ == "__main__":
    main()
