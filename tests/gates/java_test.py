"""Goal: the Java client compiles, and PMD finds nothing in it.

Method: Maven builds a copy. The copy then gets a planted violation, which PMD must report.
"""

import pathlib
import shutil
import subprocess
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
PLANTED = "package sanquan.example;\n\nclass Planted {\n  private int neverUsed;\n}\n"


def maven(folder, *goals):
    return subprocess.run(["mvn", "-B", f"-Dsanquan.root={ROOT}", *goals], cwd=folder, text=True, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, check=False)


def main():
    with tempfile.TemporaryDirectory(prefix="sanquan-java-") as folder:
        shutil.copytree(ROOT / "client/java", folder, dirs_exist_ok=True, ignore=shutil.ignore_patterns("target"))
        clean = maven(folder, "compile", "pmd:check")
        assert clean.returncode == 0, clean.stdout[-6000:]
        pathlib.Path(folder, "src/main/java/sanquan/example/Planted.java").write_text(PLANTED, encoding="utf-8")
        planted = maven(folder, "pmd:check")
        assert planted.returncode != 0, "PMD missed the planted violation"
        assert "UnusedPrivateField" in planted.stdout, planted.stdout[-6000:]


if __name__ == "__main__":
    main()
