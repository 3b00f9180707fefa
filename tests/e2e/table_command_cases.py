"""The README runs as it is written, and the table commands lose no row between pages."""

import csv
import io
import json
import re
import shlex

from guide import run_commands
from manual import blocks
from network import Network, expect


def quick_start(bin_dir):
    """Each README's commands print what it shows, in its language. Its tables may leave out columns."""
    for page, language in (("README.md", "en"), ("README.zh.md", "zh")):
        _, *commands = blocks(f"../{page}")
        speak = f'sanquan() {{ command sanquan --lang {language} "$@"; }}\n'
        printed = run_commands(bin_dir, page, speak + "".join(commands) + "cmp rain.csv bought.csv")
        for line in "".join(blocks(f"../{page}", language="text")).splitlines():
            pattern = ".*".join(re.escape(piece.strip()) for piece in re.split("…|  ", line) if piece.strip())
            expect(f"{page} shows {line!r}, but the commands print\n{printed}", re.search(pattern, printed))


PRODUCT_SALE = r"""
sanquan practice --offices manual --delivery manual --console manual
says() { local wanted=$1; shift; "$@" > said 2>&1 || { cat said; exit 1; }; cat said; grep -q -e "$wanted" said; }
refuses() { local wanted=$1; shift; if "$@" > said 2>&1; then exit 1; fi; cat said; grep -q -e "$wanted" said; }
register() {
    echo "$1" > "$1.csv"
    sanquan sell "$1.csv" --sector Tourism --price 5.00:CNY --term 9d --access members --as lake-weather --json | jq -er .asset
}
entrust() {
    sanquan right grant --asset "$1" --holder platform-company --right OPERATION_MANAGEMENT --action AGGREGATE LIST PRICE SUBLICENSE \
        --owners-share "$2" --price-min 10.00:CNY --until +100d --as lake-weather
}
offices() {
    sanquan approve "$@" --wait --as sector-authority
    sanquan approve --as secrecy-authority
}
a=$(register a); b=$(register b); c=$(register c)
offices "$a" "$b" "$c"
echo flows > flows.csv
product() { sanquan sell flows.csv --from "$b" --price "${price:-100.00}:CNY" --term "${term:-30d}" --as platform-company "$@"; }
refuses 'no grant in force' product --from "$a"
entrust "$a" 2500; entrust "$b" 1500; entrust "$c" 9000
says 'paid to.*Lake Weather.* 15.00%' product --from "$b" --dry-run
refuses 'add up to 10500' product --from "$c"
price=9.00 refuses 'at least CNY 10.00' product --from "$a"
term=200d refuses 'ends before' product --from "$a"
says '至少 25.00%' product --from "$a" --dry-run --lang zh
preview=$(product --from "$a" --dry-run 2>&1)
test "${preview#*sold as it is}" = "$preview"
says 'at least 15.00%' product --from "$a"
made=$(product --from "$a" --json | jq -er .asset)
refuses 'not registered with these sources' product --from "$c"
rm -r net/serve
test "$(product --from "$a" --json | jq -er .asset)" = "$made"
offices "$made"
says 'Lake Weather.* 40.00%' sanquan sell flows.csv --as platform-company
sanquan approve --as data-exchange
product --from "$a" --json | jq -e .on_sale
echo more > more.csv
says 'contains.*15.00%' sanquan sell more.csv --from "$made" --from "$a" --price 20.00:CNY --term 9d --dry-run --as platform-company
"""


def sell_product(bin_dir):
    """`sell --from` takes sources that were never sold, refuses terms that their grants rule out, and finds its product again."""
    run_commands(bin_dir, "sell --from", PRODUCT_SALE)


def whole_answers(ask, references):
    for flags, wanted in (([], references), (["--limit", "5001"], references[:5001]),
                          (["--limit", "2", "--order", "desc"], references[:-3:-1])):
        answer = json.loads(ask("journal", "--json", *flags).stdout)
        expect(f"JSON {flags} has each row once", [row["reference"] for row in answer["tables"][0]["rows"]] == wanted)
        expect("it says whether rows are left", ("next_cursor" in answer) == bool(flags) and answer["currencies"] == {"CNY": 2})
        done = ask("journal", "--csv", *flags)
        rows = csv.DictReader(io.StringIO(done.stdout.partition("\n\n")[2]))
        expect(f"CSV {flags} has each row once", [row["reference"] for row in rows] == wanted)
        expect(f"it says whether rows are left: {done.stderr}", ("--all" in done.stderr) == bool(flags))
    screen = ask("statement", "--lang", "zh", "--from", "-1d").stdout
    expect(f"the statement closes after its last page: {screen[-500:]}", re.search(r"期末余额.*CNY 5,010\.00\n", screen))


def table_commands(bin_dir):
    """Answers of several pages arrive whole, and a mistyped question is never answered with an empty table."""
    with Network(bin_dir, validators=1, kind="demo") as network:
        def ask(*words, check=True):
            return network.cli(*words, "--as", "data-exchange", check=check)

        network.start()
        references = [f"r-{number}" for number in range(5010)]
        for start in range(0, len(references), 1000):
            network.cli("--json", "submit", "-", stdin=json.dumps({"as": "X-SETTLEMENT-BANK", "operations": [
                {"issue_money": {"to": "X-DATA-EXCHANGE", "money": {"currency": "CNY", "amount": "100"}, "reference": reference}}
                for reference in references[start:start + 1000]]}))
        whole_answers(ask, references)
        expect("a quiet day says so", "No matching trades" in ask("trades", "--day", "yesterday").stdout)
        for flags in ("--party X-NOBODY", "--asset A", "--sector nothing", "--from soon", "--kind theft", "--limit 0",
                      "--asset ''", "--day today --from 1", "--sector S99", "--from 20261201", "--from today --to yesterday"):
            done = ask("journal", *shlex.split(flags), check=False)
            expect(f"{flags} is refused: {done.stdout}", done.returncode != 0 and done.stderr and not done.stdout)


CASES = [quick_start, sell_product, table_commands]
