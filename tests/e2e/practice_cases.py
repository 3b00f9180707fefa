"""`sanquan practice`, typed in a shell: what it prints works, its offices never sign elsewhere, and nothing outlives it."""

import pathlib
import re

from guide import run_commands
from network import Failure, expect
from ports import free_ports

TOOLS = r"""
says() { local wanted=$1; shift; "$@" > said 2>&1 || { cat said; exit 1; }; cat said; grep -q -e "$wanted" said; }
refuses() { local wanted=$1; shift; if "$@" > said 2>&1; then exit 1; fi; cat said; grep -q -e "$wanted" said; }
lacks() { if grep -e "$1" "$2"; then exit 1; fi; }
ended() { for pid in "$@"; do if grep -qs sanquan "/proc/$pid/cmdline"; then exit 1; fi; done; }
sell() {
    echo "$1" > "$1.csv"
    sanquan sell "$1.csv" --title "$1" --sector "${sector:-Tourism}" --price 5.00:CNY --term 9d --as lake-weather "${@:2}"
}
"""

PRINTED_SALE = r"""
sanquan practice > welcome
lacks SANQUAN_PROFILE welcome
sed -n '/^  echo /,/^$/p' welcome | sed 's/sanquan buy/& --yes/' > sale.sh
bash -e sale.sh > sold 2>&1 || { cat sold; exit 1; }
cmp rain.csv bought.csv
lacks 'sanquan approve' sold
cat sold
pids=$(cat net/practice/*.pid net/nodes/*/node.pid)
sanquan practice stop
ended $pids
refuses 'sanquan practice' sanquan waiting --as lake-ferry

sanquan practice --company hill-tea > first &
sanquan practice --company hill-rice > second
wait $!
says 'hill-rice.*hill-tea' sanquan practice
echo snow > snow.csv
preview() { sanquan --lang zh sell snow.csv --sector 旅游 --price 5.00:CNY --dry-run --as lake-weather --term "$1"; }
says '期限 90 天' preview 90天
says '期限 180 天' preview 半年
lacks 处理加工 said
says 不足一天 preview 6m
refuses 许可须有期限 preview 永久
sanquan practice stop
"""

CHOICES = r"""
sanquan practice --policy none --audit --offices manual --delivery manual --console manual
test -z "$(find net/practice -name '*.pid')"
says 'regulator-audit.* up ' sanquan network status --dir net
says 'waits for the offices' sell maps
maps=$(sell maps --json | jq -er .asset)
sanquan approve "$maps" --refuse --reason 'a state secret' --as secrecy-authority
sanquan practice --offices auto --delivery auto --company 山茶 > welcome
grep 'approve by themselves' welcome
says 'passed: Compliance check' sell wells --level important --wait
sector=S13 says ', on sale' sell tides --updates daily --wait
refuses REVIEW_NEGATIVE sell maps --wait
says 'Approved automatically' sanquan asset history "$(sell wells --json | jq -er .asset)" --as lake-weather
lacks 'Not done' net/practice/offices.log

pids=$(cat net/practice/*.pid)
sanquan network stop --dir net
ended $pids
says 'approve by themselves' sanquan network start --dir net
sanquan buy 'tides' -o tides/ --as 山茶

# As if the first run had been cut short after the deposits.
jq '.companies = []' net/practice/settings.json > cut.json
mv cut.json net/practice/settings.json
pids=$(cat net/practice/offices.pid)
sanquan practice --offices manual
ended $pids
says 'CNY 10,000.00' sanquan statement --as lake-ferry
lacks '20,000' said
says GOVERNMENT_BODY sanquan org show tourism-bureau --json --as regulator
says 'bureaus  *transport-bureau$' sanquan practice --company tourism-bureau
says ENTERPRISE sanquan org show tourism-bureau --json --as regulator
says 'CNY 10,000.00' sanquan statement --as tourism-bureau
refuses 'cannot change' sanquan practice --validators 4
refuses 'short name' sanquan practice --company ../x
"""

SECOND_STEPS = r"""
sanquan practice --console manual
echo rain > rain.csv
offer() { sanquan sell rain.csv --title Rainfall --sector Tourism --term 9d --as lake-weather --price "$@"; }
says 'means CNY 3.00.* 300.00:CNY' offer 300:CNY --dry-run
refuses '¥125' offer 300 --dry-run
lacks '2^127' said
refuses 'more than 2 decimals' offer 3.001元 --dry-run
says 'CNY 300.00' offer 300元 --wait
lacks 'minor units' said
says ', on sale' offer ¥900 --plan large --wait
listings() { sanquan market search --as lake-ferry | grep -o 'L-[0-9a-f]*' | sort -u; }
test "$(listings | wc -l)" = 2
sanquan buy "$(listings | sed -n 1p)" -o bought.csv --max-price 900元 --as lake-ferry
for width in 80 100 120; do
    says Rainfall script -qec "stty cols $width; sanquan deals --as regulator" /dev/null < /dev/null
done

refuses 'you do not sell' sanquan delist Rainfall --yes --as lake-ferry
refuses 'you do not sell' sanquan delist '' --as lake-weather
says 'is off sale' sanquan delist Rainfall --yes --as lake-weather
again=$(sed -n 's/PRICE --term TERM/200元 --term 9d --wait/p' said)
test -z "$(listings)"
says 'already off sale' sanquan delist Rainfall --yes --as lake-weather
says 'sanquan sell FILE .* --again' sanquan waiting --as lake-weather
sanquan fetch Rainfall -o again.csv --as lake-ferry
says ', on sale' $again
listing=$(listings)
sanquan market change --listing "$listing" --change pause --as lake-weather
says 'is off sale' sanquan delist "$listing" --as lake-weather
refuses BAD_REQUEST sanquan offer --as lake-weather
lacks well-formed said

for next in '--console manual' stop; do
    pids=$(cat net/practice/*.pid net/nodes/*/node.pid)
    rm -r net
    sanquan practice $next
    ended $pids
done
"""

PRODUCTION = r"""
sanquan network create --validators 1 --dir real --base-port $port
refuses DIRECTORY_EXISTS sanquan practice --dir real
cp -r net/practice real/
sed -i 's/"production"/"demo"/' real/client.toml
for genesis in real net; do
    cp "$genesis/genesis.bin" genesis.bin
    mv genesis.bin real/
    for command in '' offices stop; do
        refuses 'not a practice network' sanquan practice --dir real $command
    done
done
"""

FAILED_START = r"""
sanquan practice stop
python3 -m http.server 7380 --bind 127.0.0.1 &
curl --silent --retry 6 --retry-connrefused http://127.0.0.1:7380/
refuses 'is in use' sanquan practice --dir other --base-port 7380
test ! -e other
python3 -m http.server $((7380 + 1)) --bind 127.0.0.1 &
curl --silent --retry 6 --retry-connrefused http://127.0.0.1:$((7380 + 1))/
refuses '--delivery manual' sanquan practice
test -z "$(find net -name node.pid)"
"""


def practice_sale(bin_dir):
    """The commands that `practice` prints end with a bought file, in both languages, and `stop` ends every process.

    Two terminals may then resume it at once, and a term may be written in Chinese.
    """
    for locale, wanted in (("C.UTF-8", "approve by themselves"), ("zh_CN.UTF-8", "自动批准")):
        printed = run_commands(bin_dir, locale, f"{TOOLS}export LC_ALL={locale}{PRINTED_SALE}")
        expect(f"the seller is told who approves: {printed}", wanted in printed)


def practice_choices(bin_dir):
    """The offices change between manual and automatic, respect a refusal, and do not work on a production ledger."""
    run_commands(bin_dir, "practice", f"port={free_ports(2)[0]}" + TOOLS + CHOICES + PRODUCTION + FAILED_START)


def practice_second_steps(bin_dir):
    """A seller types prices in yuan, takes a product off sale, sells it again, and deletes the running network's folder."""
    run_commands(bin_dir, "second steps", TOOLS + SECOND_STEPS)


def guide_leaves_nothing(bin_dir):
    """A page that fails halfway leaves no node, service or stubborn background job, whatever it has called its folder."""
    script = """sanquan practice --dir 练习 --validators 4 --base-port 9000 | grep 'export SANQUAN_PROFILE='
                (trap '' TERM; setsid tail -f /dev/null & echo $! > job.pid)
                echo started $(cat job.pid 练习/practice/*.pid 练习/nodes/*/node.pid); false"""
    said = ""
    try:
        run_commands(bin_dir, "a failing page", script)
    except Failure as failure:
        said = str(failure)
    started = re.search(r"^started((?: \d+){8,})$", said, re.MULTILINE)
    expect(f"it fails after its start, on other ports: {said}", started and "--base-port 9000" not in said)
    for process in started[1].split():
        expect(f"process {process} has ended", not pathlib.Path("/proc", process, "exe").exists())


CASES = [practice_sale, practice_choices, practice_second_steps, guide_leaves_nothing]
