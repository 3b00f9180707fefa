#!/usr/bin/env python3
"""Goal: a gate that cannot fail protects nothing. Method: copy the tree, plant one violation per rule, run the
gate on the copy, and demand a non-zero end and a message that names the planted file (and the rule).

Usage: tests/gates/selftest.py GATE
"""

import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
sys.path.insert(0, str(ROOT / "scripts"))
from gate_lib import tree_files  # noqa: E402

TEXT = (".h", ".cc", ".def", ".proto", ".py", ".sh", ".json", ".md", ".txt", ".cmake", ".toml", ".yaml", ".clang-format",
        ".ts", ".mjs", ".cjs", ".vue", ".css", ".html", ".java", ".xml", ".png", ".svg", ".table", ".tsv")
NOT_COPIED = ("tests/fuzz/corpus/",)

# Text that the bans would see in this file itself is put together at run time.
SLEEP = "sle" + "ep"
PROMISE = "TO" + "DO"


def copy_tree(target, small):
    """Copies the sources; `small`: only the gates themselves, for gates that judge each file alone."""
    excepted = {entry["path"] for entry in json.loads((ROOT / "scripts/ban_allow.json").read_text(encoding="utf-8"))["allow"]}
    for name in tree_files(ROOT):
        if small and not name.startswith(("scripts/", ".clang-format")) and name not in excepted:
            continue
        if (name.endswith(TEXT) or "/" not in name) and not name.startswith(NOT_COPIED):
            (target / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy2(ROOT / name, target / name)


def copy_documents(target: pathlib.Path) -> None:
    """Copies the API's description and routes. The files that it or a violation names are there, but empty."""
    garden = Garden(target)
    document = (ROOT / "docs/openapi.yaml").read_text(encoding="utf-8")
    named = set(re.findall(r"[\w.-]+\.\w+", document))
    for name in tree_files(ROOT):
        if name in ("docs/openapi.yaml", "scripts/docs_words.json", "tests/gates/selftest.py"):
            shutil.copy2(ROOT / name, garden.remember(name))
        elif name.endswith("_routes.cc"):
            garden.write(name, re.sub(r"(?m)^ *(#include|//).*", "", (ROOT / name).read_text(encoding="utf-8")))
        elif name.startswith(("check", "scripts/", "ledger/base/", "node/catchup/")) or name.rpartition("/")[2] in {"README.md", *named}:
            garden.write(name, "")
            shutil.copymode(ROOT / name, target / name)
    garden.write("node/words.def", " ".join(set(re.findall(r"[\w-]+", document))))  # stands for the sources of the API


def copy_build_files(target: pathlib.Path) -> None:
    """Copies the include policy and the CMake targets. The headers that a violation names are there, but empty."""
    garden = Garden(target)
    for name in tree_files(ROOT, ("CMakeLists.txt", "include_policy.json")):
        shutil.copy2(ROOT / name, garden.remember(name))
    for name in ("contracts/core/contract.h", "ledger/base/bytes.h", "node/mempool/tx_pool.h"):
        garden.write(name, "")


# On the whole tree, these gates would take seconds for each violation. Each must accept its small tree before anything is planted.
SMALL_TREES = {"docs": copy_documents, "commands": copy_documents, "includes": copy_build_files}


class Garden:
    """A copy of the tree in which violations are planted and pulled out again."""

    def __init__(self, tree):
        self.tree = tree
        self.before = {}  # path -> bytes, or None when the file was not there

    def remember(self, name):
        path = self.tree / name
        if path not in self.before:
            self.before[path] = path.read_bytes() if path.exists() else None
        path.parent.mkdir(parents=True, exist_ok=True)
        return path

    def write(self, name, text, append=False):
        path = self.remember(name)
        old = path.read_text(encoding="utf-8") if append else ""
        path.write_text(old + text, encoding="utf-8")

    def remove(self, name):
        self.remember(name).unlink()

    def restore(self):
        for path, old in self.before.items():
            path.unlink(missing_ok=True)
            if old is not None:
                path.write_bytes(old)
        self.before.clear()


def policy(component, may_include):
    """Lets a component include one more."""
    def plant(garden):
        path = garden.tree / "scripts/include_policy.json"
        held = json.loads(path.read_text(encoding="utf-8"))
        held["components"][component]["includes"].append(may_include)
        garden.write("scripts/include_policy.json", json.dumps(held))
    return plant


def relink(name, old, new):
    """Changes what a target of a CMakeLists.txt depends on."""
    def plant(garden):
        text = (garden.tree / name).read_text(encoding="utf-8")
        assert old in text, f"{name} lacks {old}"
        garden.write(name, text.replace(old, new, 1))
    return plant


def definition(name, library):
    """Where a CMakeLists.txt defines a library, as the gate prints it."""
    text = (ROOT / name).read_text(encoding="utf-8")
    line = 1 + text.count("\n", 0, re.search(rf"sanquan_library\(\s*{library}\s", text).start())
    return f"{name}:{line}:"


def allowed_code(code, reason):
    """One more entry of the list of untested codes."""
    def plant(garden):
        path = garden.tree / "scripts/untested_codes.json"
        listed = json.loads(path.read_text(encoding="utf-8"))
        listed["allow"].append({"code": code, "reason": reason})
        garden.write("scripts/untested_codes.json", json.dumps(listed))
    return plant


def planted(name, text, append=False):
    return lambda garden: garden.write(name, text, append)


def many(*plants):
    def plant(garden):
        for one in plants:
            one(garden)
    return plant


def reworded(name, old, new):
    """Plants by changing every `old`, which must be there, in a file."""
    def plant(garden):
        text = (garden.tree / name).read_text(encoding="utf-8")
        if old not in text:
            raise SystemExit(f"{name} holds no {old!r} any more")
        garden.write(name, text.replace(old, new))
    return plant


def api(old, new):
    return reworded("docs/openapi.yaml", old, new)


def ban(rule, name, line):
    return (f"ban {rule}", planted(name, line + "\n"), [name, rule + ":"])


BUILD = os.environ.get("SANQUAN_BUILD_DIR", str(ROOT / "build/ci"))
CONSOLE = "client/console/src"

# gate -> (command, [(what, plant, what the output must say)])
GATES = {
    "includes": (["python3", "scripts/check_includes.py"], [
        ("forbidden direction", planted("consensus/planted.h", '#include "contracts/core/contract.h"\n'),
         ["consensus/planted.h:1", "may not include contracts"]),
        ("against the folder order", planted("node/base/planted.h", '#include "node/mempool/tx_pool.h"\n'),
         ["node/base/planted.h:1", "comes later in the folder order"]),
        ("folder without a place", planted("node/planted/planted.h", "\n"), ["'planted' has no place in the folder order"]),
        ("client reaches node", many(planted("node/planted.h", "\n"), planted("client/planted.h", '#include "node/planted.h"\n')),
         ["client/planted.h:1", "may not include node"]),
        ("tests are nobody's", many(planted("tests/planted.h", "\n"), planted("node/planted.cc", '#include "tests/planted.h"\n')),
         ["node/planted.cc:1", "may not include tests"]),
        ("unresolved", planted("ledger/base/planted.h", '#include "ledger/base/gone.h"\n'), ["ledger/base/planted.h:1", "does not resolve"]),
        ("relative", planted("ledger/base/planted.cc", '#include "bytes.h"\n'), ["ledger/base/planted.cc:1", "does not resolve"]),
        ("folder without entry", planted("ledger/novel/planted.h", "\n"), ["ledger/novel/planted.h", "no entry"]),
        ("policy cycle", policy("ledger/base", "ledger/crypto"), ["the policy has a cycle"]),
        ("policy for nobody", policy("ledger/base", "ledger/gone"), ["'ledger/gone', which has no entry"]),
        ("outside every component", many(planted("docs/planted.h", "\n"), planted("node/planted.cc", '#include "docs/planted.h"\n')),
         ["node/planted.cc:1", "lies outside every component"]),
        ("file cycle", many(planted("node/a.h", '#include "node/b.h"\n'), planted("node/b.h", '#include "node/a.h"\n')),
         ["files include each other", "node/a.h"]),
        ("foreign library", planted("consensus/planted.cc", "#include <openssl/evp.h>\n"), ["consensus/planted.cc:1", "may not use"]),
        ("heavy header", planted("node/planted.h", "#include <boost/asio/io_context.hpp>\n"), ["node/planted.h:1", "heavy"]),
        ("forbidden link", relink("consensus/CMakeLists.txt", "DEPENDS sanquan_base PURE", "DEPENDS sanquan_base sanquan_contracts PURE"),
         [definition("consensus/CMakeLists.txt", "consensus"), "consensus may not link contracts"]),
        ("forbidden private link", relink("client/lib/CMakeLists.txt", "PRIVATE_DEPENDS", "PRIVATE_DEPENDS sanquan_store"),
         [definition("client/lib/CMakeLists.txt", "client"), "client may not link ledger/store"]),
        ("forbidden link afterwards", planted("contracts/CMakeLists.txt", "\ntarget_link_libraries(sanquan_contracts PRIVATE sanquan_store)\n", True),
         ["contracts/CMakeLists.txt", "contracts may not link ledger/store"]),
        ("link to nobody", planted("node/CMakeLists.txt", "\nsanquan_library(planted SOURCES a.cc DEPENDS sanquan_gone)\n", True),
         ["node/CMakeLists.txt", "sanquan_gone, which no CMakeLists.txt defines"]),
        ("link cycle", planted("ledger/base/CMakeLists.txt", "\ntarget_link_libraries(sanquan_base PUBLIC sanquan_crypto)\n", True),
         ["targets depend on each other", "sanquan_crypto -> sanquan_base"]),
        ("project header in angles", planted("node/planted.h", "#include <ledger/base/bytes.h>\n"), ["node/planted.h:1", "quotes"]),
    ]),
    "imports": (["python3", "scripts/check_imports.py"], [
        ("page imports a page", planted(f"{CONSOLE}/pages/shop/planted.ts", "import {\n  a,\n} from '../inbox/tasks';\n"),
         ["pages/shop/planted.ts:3", "shop may not import inbox"]),
        ("page loads a page", planted(f"{CONSOLE}/pages/shop/Planted.vue", "<script>import('../inbox/TaskRow.vue')</script>\n"),
         ["Planted.vue:1", "shop may not import inbox"]),
        ("frame imports a shared part", planted(f"{CONSOLE}/frame/planted.ts", "import '../shared/forms/ui.css';\n"),
         ["frame/planted.ts:1", "comes later in the folder order"]),
        ("against the shared order", planted(f"{CONSOLE}/shared/forms/planted.ts", "export * from '../orders/view';\n"),
         ["forms/planted.ts:1", "comes later in the folder order"]),
        ("loose shared file", planted(f"{CONSOLE}/shared/planted.ts", "\n"), ["shared/planted.ts:1", "has no place"]),
        ("unresolved import", planted(f"{CONSOLE}/planted.ts", "import './gone';\n"), ["planted.ts:1", "is not a file of"]),
        ("console circle", planted(f"{CONSOLE}/frame/setting.ts", "import { t } from '.';\n", True),
         ["import each other", "frame/setting.ts"]),
        ("TypeScript circle", many(planted("client/typescript/src/a.ts", 'import type { B } from "./b.js";\n'),
                                   planted("client/typescript/src/b.ts", 'export * from "./a.js";\n')),
         ["import each other", "typescript/src/a.ts"]),
        ("Python circle", many(planted("client/python/sanquan/a.py", "def late():\n    import sanquan.trade.b\n"),
                               planted("client/python/sanquan/trade/b.py", "from .. import a\n")),
         ["import each other", "sanquan/a.py"]),
    ]),
    "answers": (["python3", "scripts/check_answers.py"], [
        (code, planted("client/planted/planted.cc", code), ["planted.cc", "reads by string"])
        for code in ('member_text(answer, "paid");', 'answer->at("paid");', 'answer["paid"] == true;', 'view.json().contains("paid");')
    ] + [
        ("address", planted("client/trade/planted.cc", 'ledger.get("/v1/deals");'), ["planted.cc:1", "writes an address by hand"]),
        ("needless exception", lambda garden: garden.remove("client/support/pages.cc"), ["pages.cc needs no exception"]),
    ]),
    "messages": (["python3", "scripts/check_messages.py"], [
        ("messages without Chinese, and faulty rows", many(
            planted("node/gateway/planted.cc", 'return fail(code, "no tea for " + name + (late ? " today" : " yet"));'),
            planted("client/cli/planted.cc", 'say("pour {0} cups", "pour {0} cups", n); std::cerr << made.error().context;'),
            planted("client/support/messages/planted.tsv", "boil {} pots\t烧水\nadd --milk\t加奶\nstir it\tstir it\nstir it\t搅拌\n")),
         ["no tea for {} today", "no tea for {} yet", "pour {} cups", "prints an error in English", "must use the 1 value",
          "lacks --milk", "one tab and the Chinese", "this row repeats", "remove the row: boil {} pots"]),
    ]),
    "nondet": (["python3", "scripts/check_nondet.py"], [
        ban("unordered", "contracts/planted.cc", "std::unordered_map<int, int> m;"),
        ban("float", "consensus/planted.cc", "double share = 1;"),
        ban("random", "ledger/state/planted.cc", "int r = std::rand();"),
        ban("std-hash", "ledger/model/planted.h", "std::hash<int> h;"),
        ban("clock", "consensus/planted.cc", "auto t = std::time(nullptr);"),
        ban("clock", "contracts/planted.cc", "auto t = std::chrono::steady_clock::now();"),
        ban("locale", "ledger/base/planted.cc", "auto c = std::tolower(x);"),
        ban("thread", "consensus/planted.h", "std::mutex m;"),
        ban("pointer-key", "contracts/planted.h", "std::map<const Grant*, int> m;"),
        ban("getenv", "contracts/planted.cc", 'auto e = getenv("X");'),
        ban("proto-type", "ledger/codec/planted.proto", "  map<string, string> m = 1;"),
        ban("sleep", "tests/planted.cc", f"std::this_thread::{SLEEP}_for(x);"),
        ban("sleep", "tests/planted.sh", f"{SLEEP} 3"),
        ban("assert", "node/planted.cc", "assert(x > 0);"),
        ban("using-std", "client/planted.cc", "using namespace std;"),
        ban("raw-new", "node/planted.cc", "auto* p = new Session(x);"),
        ban("raw-new", "node/planted.h", "void f() { delete p; }"),
        ban("db-snapshot", "ledger/store/planted.cc", "db->GetSnapshot();"),
        ban("repair-db", "ledger/store/planted.cc", "leveldb::RepairDB(path, options);"),
        ("promise", planted("node/planted.cc", f"// {PROMISE} later\n"), ["node/planted.cc:1", "promise:"]),
        ("idle exception", planted("scripts/ban_allow.json", json.dumps(
            {"allow": [{"ban": "float", "path": "consensus/gone.cc", "reason": "none"}]})), ["consensus/gone.cc", "not needed"]),
        ("exception without a reason", planted("scripts/ban_allow.json", json.dumps(
            {"allow": [{"ban": "float", "path": "consensus/gone.cc", "reason": ""}]})), ["consensus/gone.cc gives no reason"]),
    ]),
    "size": (["python3", "scripts/check_size.py"], [
        ("long file", planted("tests/planted.cc", "// line\n" * 801), ["tests/planted.cc", "801 lines"]),
        ("long function", planted("node/planted.cc", "int f(int x) {\n" + "    ++x;\n" * 70 + "    return x;\n}\n"),
         ["node/planted.cc:1", "f has 73 lines"]),
        ("long method", planted("node/planted.h", "class A {\n    void g() const {\n" + "        h();\n" * 80 + "    }\n};\n"),
         ["node/planted.h:2", "g has 82 lines"]),
        ("idle ratchet", planted("scripts/size_ratchet.json", '{"functions": {"node/gone.cc::f": 90}}'), ["node/gone.cc::f", "remove"]),
        ("slack ratchet", many(planted("scripts/size_ratchet.json", '{"functions": {"node/planted.cc::f": 90}}'),
                               planted("node/planted.cc", "int f(int x) {\n" + "    ++x;\n" * 70 + "    return x;\n}\n")),
         ["node/planted.cc:1", "f shrank to 73"]),
    ]),
    "python": (["python3", "scripts/check_python.py"], [
        ("syntax", planted("scripts/planted.py", "def broken(:\n"), ["scripts/planted.py:1"]),
        ("tab", planted("scripts/planted.py", "if True:\n\tpass\n"), ["scripts/planted.py:2", "tab"]),
        ("trailing blank", planted("scripts/planted.py", "x = 1 \n"), ["scripts/planted.py:1", "trailing blank"]),
    ]),
    "codes": (["python3", "scripts/make_codes_doc.py", "--check"], [
        ("new code", planted("ledger/base/codes/node.def",
                             '\nSANQUAN_CODE(kPlanted, 7998, "PLANTED", kLimit, "Planted.", "植入。")\n', True), ["docs/reference/codes.md", "differs"]),
        ("number twice", planted("ledger/base/codes/node.def",
                                 '\nSANQUAN_CODE(kPlanted, 1000, "PLANTED", kLimit, "Planted.", "植入。")\n', True), ["number 1000 is used twice"]),
        ("name twice", planted("ledger/base/codes/node.def",
                               '\nSANQUAN_CODE(kPlanted, 7998, "OK", kLimit, "Planted.", "植入。")\n', True), ["name OK is used twice"]),
        ("unknown group", planted("ledger/base/codes/node.def",
                                  '\nSANQUAN_CODE(kPlanted, 7998, "PLANTED", kGone, "Planted.", "植入。")\n', True), ["unknown group kGone"]),
        ("unknown shape", planted("ledger/base/codes/node.def", "\nSANQUAN_CODE(kPlanted)\n", True), ["does not have the expected shape"]),
        ("hand edit", planted("docs/reference/codes.md", "| 9 | x |\n", True), ["docs/reference/codes.md", "differs"]),
    ]),
    "schemas": (["python3", "scripts/make_api_schemas.py", "--check"], [
        ("new record", planted("ledger/codec/state_market.proto", "message PlantedRecord {\n  string id = 1;\n}\n", True),
         ["docs/openapi.yaml", "differs"]),
        ("unknown shape", planted("ledger/codec/common.proto", "message Planted { string id = 1; }\n", True), ["does not have the expected shape"]),
        ("hand edit", api("client_reference:", "planted:"), ["docs/openapi.yaml", "differs"]),
    ]),
    "parameters": (["python3", "scripts/make_parameters_doc.py", "--check"], [
        ("new parameter", planted("ledger/model/parameters.def", '\nSANQUAN_PARAMETER(kPlanted, "planted.max", 1, 1, 2, 1, 3, "Planted.")\n', True),
         ["docs/reference/parameters.md", "differs"]),
        ("name twice", planted("ledger/model/parameters.def", '\nSANQUAN_PARAMETER(kPlanted, "party.keys_max", 1, 1, 2, 1, 3, "Planted.")\n', True),
         ["party.keys_max is used twice"]),
        ("unknown shape", planted("ledger/model/parameters.def", "\nSANQUAN_PARAMETER(kPlanted)\n", True), ["does not have the expected shape"]),
        ("hand edit", planted("docs/reference/parameters.md", "| x |\n", True), ["docs/reference/parameters.md", "differs"]),
    ]),
    "references": (["python3", "scripts/make_references.py", "--check"], [
        ("new spelling", reworded("ledger/model/references.toml", '"renew-', '"again-'),
         ["ledger/model/references.h", "payment_references.py", "payment_references.ts"]),
    ]),
    "weights": (["python3", "scripts/make_weights_doc.py", "--check"], [
        ("new operation", planted("ledger/model/operations.def",
                                  'SANQUAN_OPERATION(P, planted, "p", 2, kAsset, 7, kNoSurcharge, kFree, kFrozenNever, kNoRule, kNoHook)\n', True),
         ["docs/reference/api.md", "differ"]),
        ("unknown shape", planted("ledger/model/operations.def", "SANQUAN_OPERATION(Planted)\n", True), ["does not have the expected shape"]),
        ("counter without words", planted("ledger/model/weight.cc", ""), ["the counter per_key needs a comment"]),
        ("no markers", planted("docs/reference/api.md", "# Integrate\n"), ["docs/reference/api.md", "markers"]),
    ]),
    "forms": (["python3", "scripts/make_forms_doc.py", "--check"], [
        ("new operation", planted("ledger/model/operations.def", "SANQUAN_OPERATION(Planted, planted, kBid)\n", True),
         ["docs/reference/forms.md", "differs"]),
        ("hook without an operation", planted("ledger/model/operations.def", ""), ["no operation meets the hook bid"]),
        ("table that is gone", planted("docs/reference/forms.md", "# Forms\n"), ["docs/reference/forms.md", "needs exactly one table"]),
    ]),
    "policy": (["python3", "scripts/make_policy_doc.py", "--check"], [
        ("missing row", planted("tests/e2e/policy/lists.py", ""), ["row 20 has no story"]),
        ("unknown names", planted("tests/e2e/policy/planted.py", '@row(1, "9", "x")\ndef planted(walk):\n'
                                  '    walk.stopped("no-rule", "NO_CODE", x, "no_op")\n    walk.attest(x, "no-form")\n'),
         ["a number of its own", "section 9", "and a view", "requirement no-rule", "code NO_CODE", "operation no_op", "form no-form"]),
        ("hand edit", planted("docs/reference/policy.md", "| x |\n", True), ["docs/reference/policy.md", "differs"]),
    ]),
    "codes_tested": (["python3", "scripts/check_codes.py"], [
        ("code without a test", planted("ledger/base/codes/node.def",
                                        '\nSANQUAN_CODE(kPlanted, 7998, "PLANTED", kLimit, "Planted.", "植入。")\n', True),
         ["ledger/base/codes/node.def:1", "no test names PLANTED"]),
        ("code in a comment only", many(
            planted("ledger/base/codes/node.def",
                    '\nSANQUAN_CODE(kPlanted, 7998, "PLANTED", kLimit, "Planted.", "植入。")\n', True),
            planted("tests/unit/planted_test.cc", "// Code::kPlanted and PLANTED\n")), ["no test names PLANTED"]),
        ("idle exception", allowed_code("OK", "none"), ["OK is not needed any more"]),
        ("exception for no code", allowed_code("PLANTED_GONE", "none"), ["PLANTED_GONE is no code"]),
        ("exception without a reason", allowed_code("INTERNAL", " "), ["INTERNAL has no reason"]),
    ]),
    "policy_rules": (["python3", "scripts/check_policy_rules.py"], [
        ("unread form", many(planted("contracts/forms.def", 'SANQUAN_FORM("planted", "P", "植", R"()")\n', True),
                             planted("node/reports/planted.cc", '// "planted"\n')), ["nothing reads the form planted"]),
        ("answer without effect", planted("contracts/forms.def",
                                          'SANQUAN_FORM("planted", "P", "植", R"(answers: "task" effect: ANSWER_ADDS)")\n', True),
         ["nothing reads the form planted"]),
        ("question without an answer", relink("contracts/forms.def", 'answers: "finding"', 'answers: "task"'),
         ["no form closes the question finding"]),
        ("never accepted", relink("tests/unit/contracts/requirements.table", "OK for listed-labels", "OK // for listed-labels"),
         ["listed-labels has no accepted line"]),
        ("never refused", relink("tests/unit/contracts/requirements.table", "CODE_NOT_LISTED for listed-labels", "CODE_NOT_LISTED"),
         ["listed-labels has no refused line"]),
    ]),
    "format": (["scripts/check_format.sh"], [
        ("spacing", planted("node/planted.cc", "int  x=1 ;\n"), ["node/planted.cc:1"]),
    ]),
    "shell": (["scripts/check_shell.sh"], [
        ("unquoted", planted("scripts/planted.sh", "#!/usr/bin/env bash\nrm -rf $1\n"), ["planted.sh", "SC2086"]),
        ("script without suffix", planted("planted_entry", "#!/bin/bash\ncd $x\n"), ["planted_entry", "SC2164"]),
    ]),
    "manual": (["python3", "scripts/check_manual.py"], [
        ("long README", planted("README.md", "word " * 1000, True), ["README.md:1", "may have 1,000"]),
        ("long guide", planted("docs/trade/buy.md", "word " * 55000, True), ["may have 1,200", "may have 55,000"]),
        ("late commands", reworded("docs/trade/buy.md", "\n", "\n" + "word " * 120 + "\n"), ["before the first commands"]),
        ("other command", reworded("docs/zh/start/first-sale.md", "--term 90d", "--term 9d"), ["docs/zh/start/first-sale.md", "--term 9d"]),
        ("heading in one language", planted("docs/start/concepts.md", "\n## Planted\n", True), ["a heading of level 2"]),
        ("stray page", planted("docs/trade/PLANTED.md", "# Planted\n"), ["lower-case", "table of contents", "docs/zh/trade/PLANTED.md is missing"]),
    ]),
    "guarantees": (["python3", "scripts/check_guarantees.py"], [
        ("listed limit in one language", reworded("docs/zh/reference/safeguards.md", "\n- ", "\n- 植入。\n- "), ["the limits differ"]),
        ("sentence of limits in one language", reworded("docs/reference/guarantees.md", "*Limits:* ", "*Limits:* Planted. "), ["the limits differ"]),
        ("paragraph in one language", planted("docs/reference/guarantees.md", "\nWait [77 days](README.md).\n", True),
         ["the paragraphs differ", "the figures differ", "the links differ"]),
        ("promise in one language", planted("docs/reference/guarantees.md", "\n## Planted\n\nIt holds.\n", True),
         ["sections, but", "does not end with a name"]),
        ("name that cannot be run", reworded("docs/reference/guarantees.md", "`paid_time`", "`planted`"), ["the names differ", "does not play planted"]),
    ]),
    "docs": (["python3", "scripts/check_docs.py"], [
        ("gone file", planted("docs/PLANTED.md", "See `ledger/base/gone.h`.\n"), ["docs/PLANTED.md:1", "ledger/base/gone.h"]),
        ("gone function", planted("docs/PLANTED.md", "It calls `planted_gone_name()`.\n"), ["docs/PLANTED.md:1", "planted_gone_name"]),
        ("gone type", planted("docs/PLANTED.md", "\nThe `PlantedGoneType` does it.\n"), ["docs/PLANTED.md:2", "PlantedGoneType"]),
        ("gone flag", planted("docs/PLANTED.md", "Try `./check --planted-gone`.\n"), ["docs/PLANTED.md:1", "--planted-gone"]),
        ("gone flag in a block", planted("docs/PLANTED.md", "```\n./check --planted-gone\n```\n"), ["docs/PLANTED.md:2", "--planted-gone"]),
        ("command that cannot run", planted("docs/PLANTED.md", "```\nscripts/gate_lib.py\n```\n"), ["docs/PLANTED.md:2", "cannot be executed"]),
        ("gone code", planted("docs/PLANTED.md", "Answers `PLANTED_GONE_CODE`.\n"), ["docs/PLANTED.md:1", "PLANTED_GONE_CODE"]),
        ("gone document in a comment", planted("node/planted.h", "// See docs/PLANTED_GONE.md.\n"), ["node/planted.h:1", "PLANTED_GONE.md"]),
        ("gone link", planted("docs/PLANTED.md", "[there](gone.md)\n"), ["docs/PLANTED.md:1", "gone.md"]),
        ("gone heading", planted("docs/PLANTED.md", "\n[there](README.md#planted)\n"), ["docs/PLANTED.md:2", "docs/README.md has no heading #planted"]),
        ("comment taken for a heading", planted("docs/PLANTED.md", "```\n# planted\n```\n[above](#planted)\n"),
         ["docs/PLANTED.md:4", "has no heading #planted"]),
        ("inner folder without README", lambda garden: garden.remove("node/catchup/README.md"), ["node/catchup", "README"]),
        ("new folder without README", planted("client/novel/planted.cc", "\n"), ["client/novel", "README"]),
        ("folder without README", lambda garden: garden.remove("ledger/base/README.md"), ["ledger/base", "README"]),
        ("API operation without a route", api("operationId: getStatus\n", "operationId: getPlanted\n"),
         ["docs/openapi.yaml", "no route answers getPlanted"]),
        ("API reference to nowhere", api("schemas/Health\"", "schemas/PlantedGone\""), ["schemas/PlantedGone leads nowhere"]),
        ("API member that is gone", api("pool_transactions:", "planted_gone_member:"), ["planted_gone_member does not occur"]),
        ("API required member that is gone", api("pool_transactions, diverged", "planted_gone, diverged"), ["planted_gone does not occur"]),
        ("API parameter that is gone", api("{name: cursor,", "{name: planted_gone,"), ["planted_gone does not occur"]),
        ("API code that is gone", api("code:SIG_INVALID", "code:PLANTED_GONE"), ["PLANTED_GONE does not occur"]),
        ("API enumerator that is gone", api("[ATOMIC, INDEPENDENT]", "[ATOMIC, PLANTEDGONE]"), ["PLANTEDGONE does not occur"]),
        ("API file that is gone", api("docs/reference/codes.md", "docs/PLANTED_GONE.md"), ["docs/PLANTED_GONE.md, which does not exist"]),
        ("API document that is gone", lambda garden: garden.remove("docs/openapi.yaml"), ["docs/openapi.yaml:1", "the document is gone"]),
        ("API flag that is gone", api("--anchor", "--planted-gone"), ["--planted-gone"]),
    ]),
}

GATES["commands"] = (["python3", "scripts/check_commands.py", BUILD + "/bin"], [
    ("command that is gone", planted("README.md", "\nTry `sanquan org mint-coins`.\n", True), ["README.md", "sanquan org has no command mint-coins"]),
    ("group that is gone", planted("docs/PLANTED.md", "```\nsanquan planted now\n```\n"), ["docs/PLANTED.md:2", "sanquan has no command planted"]),
    ("option of another command", planted("docs/PLANTED.md", "`sanquan --node a status --validators 4`\n"),
     ["docs/PLANTED.md:1", "sanquan status has no option --validators"]),
    ("option on a later line", planted("docs/PLANTED.md", "    sanquan network create --dir a \\\n        --planted-gone 4\n"),
     ["docs/PLANTED.md:1", "sanquan network create has no option --planted-gone"]),
    ("command of the node that is gone", planted("docs/PLANTED.md", "`sanquan-node planted DIR`\n"),
     ["docs/PLANTED.md:1", "sanquan-node has no command planted"]),
])

PURE = "int sum(int a, int b) { return other(a) + b; }"
IMPURE = [
    ("clock", "#include <chrono>\nlong f() { return std::chrono::system_clock::now().time_since_epoch().count(); }"),
    ("randomness", "#include <random>\nunsigned f() { std::random_device d; return d(); }"),
    ("thread", "#include <thread>\nvoid g(); void f() { std::thread(g).detach(); }"),
    ("lock", "#include <pthread.h>\nvoid f(pthread_mutex_t* m) { pthread_mutex_lock(m); }"),
    ("socket", "#include <sys/socket.h>\nint f() { return socket(1, 1, 0); }"),
    ("file", "#include <cstdio>\nFILE* f() { return std::fopen(\"x\", \"r\"); }"),
    ("console", "#include <cstdio>\nvoid f() { std::puts(\"x\"); }"),
    ("float", "#include <cstdlib>\nint f(const char* text) { return std::strtod(text, nullptr) > 1; }"),
    ("environment", "#include <cstdlib>\nchar* f() { return std::getenv(\"X\"); }"),
    ("locale", "#include <sstream>\nint f() { std::ostringstream s; s << 1; return s.str().size(); }"),
    ("throw", "void f() { throw 1; }"),
    ("unstable order", "#include <string>\n#include <unordered_map>\nint f(std::unordered_map<std::string, int>& m) { return m[\"x\"]; }"),
]


def run(command, tree):
    done = subprocess.run(command + ["--root", str(tree)] if tree else command, cwd=tree or ROOT, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    return done.returncode, done.stdout


def judge(what, code, output, wanted, failures):
    missing = [text for text in wanted if text not in output]
    if code == 0 or missing:
        failures.append(f"{what}: ended {code}, lacks {missing}\n{output[-1500:]}")
    else:
        print(f"red as it should be: {what}")


def purity(failures):
    compiler = os.environ.get("CXX", "g++")
    gate = str(ROOT / "scripts/check_purity.sh")
    with tempfile.TemporaryDirectory() as folder:
        def library(name, source):
            base = pathlib.Path(folder) / name
            base.with_suffix(".cc").write_text("int other(int);\n" + source + "\n", encoding="utf-8")
            subprocess.run([compiler, "-std=c++20", "-O1", "-c", str(base.with_suffix(".cc")), "-o", str(base.with_suffix(".o"))], check=True)
            subprocess.run(["ar", "rcs", str(base.with_suffix(".a")), str(base.with_suffix(".o"))], check=True)
            return str(base.with_suffix(".a"))
        clean = library("clean", PURE)
        code, output = run([gate, clean], None)
        if code != 0:
            failures.append(f"a pure library was refused:\n{output}")
        for kind, source in IMPURE:
            code, output = run([gate, clean, library("impure_" + kind.replace(" ", "_"), source)], None)
            judge(f"symbols of {kind}", code, output, [kind + ":", "impure_"], failures)
        code, output = run([gate, clean, library("empty", "")], None)
        judge("library without symbols", code, output, ["empty.a has no symbols"], failures)
        code, output = run([gate, clean, folder + "/gone.a"], None)
        judge("missing library", code, output, ["gone.a is missing"], failures)


def tidy(failures):
    build = pathlib.Path(BUILD)
    planted_source = build / "planted_tidy" / "planted.cc"
    planted_source.parent.mkdir(exist_ok=True)
    try:
        planted_source.write_text("int planted(int x) {\n    int y;\n    if (x > 0) {\n        y = x;\n    }\n    return y;\n}\n", encoding="utf-8")
        code, output = run([str(ROOT / "scripts/check_tidy.sh"), str(build), str(planted_source)], None)
        judge("uninitialised variable", code, output, ["planted.cc", "init-variables"], failures)
    finally:
        shutil.rmtree(planted_source.parent)


def main():
    gate = sys.argv[1]
    failures = []
    if gate == "purity":
        purity(failures)
    elif gate == "tidy":
        tidy(failures)
    else:
        command, cases = GATES[gate]
        with tempfile.TemporaryDirectory() as folder:
            tree = pathlib.Path(folder)
            if gate in SMALL_TREES:
                SMALL_TREES[gate](tree)
                command = [sys.executable, str(ROOT / command[1]), *command[2:]]
                code, output = run(command, tree)
                if code != 0:
                    sys.exit(f"the gate is red before anything is planted:\n{output}")
            else:
                copy_tree(tree, small=gate in ("nondet", "format", "shell", "python", "size"))
            garden = Garden(tree)
            for what, plant, wanted in cases:
                plant(garden)
                code, output = run(command, tree)
                judge(what, code, output, wanted, failures)
                garden.restore()
    for failure in failures:
        print("NOT RED:", failure)
    sys.exit(1 if failures else 0)


if __name__ == "__main__":
    main()
