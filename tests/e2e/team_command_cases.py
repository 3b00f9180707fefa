"""Goal: profiles that hold only an employee's key sell and buy within their powers.

Method: scripts use the command line, starting from one company with one employee who may buy.
"""

from guide import run_commands
from ports import free_ports

COMPANY = r"""
sanquan network create --validators 1 --kind demo --dir net
sanquan network start --dir net
export SANQUAN_PROFILE=$PWD/net
sanquan join lake-ferry
for office in informatisation-authority data-exchange; do sanquan approve lake-ferry.application.json --as $office; done
mkdir buyer
sanquan team join lake-ferry --network net/client.toml -o buyer.json --profile buyer
sanquan team add buyer.json --label 'Purchasing 1' --may spend --daily 500.00:CNY --as lake-ferry
sanquan team change 'Purchasing 1' --daily 800.00:CNY --as lake-ferry
"""

TRADE = r"""
refused() { local code=$1; shift; if "$@" > said 2>&1; then false; else grep "$code" said || { cat said; false; }; fi; }
sanquan org issue-money --to lake-ferry --money 2,000.00:CNY --reference in-1 --as settlement-bank
sanquan join lake-weather
for office in informatisation-authority data-exchange; do sanquan approve lake-weather.application.json --as $office; done
sanquan serve prepare seller --address "127.0.0.1:$port" --as lake-weather
sanquan team join lake-weather --profile seller
refused 'was made for' sanquan team add employee.json --label Sales --may sell --as lake-ferry
sanquan team add employee.json --label Sales --may sell --as lake-weather
echo 'Monday,12 mm' > rain.csv
sanquan sell rain.csv --title Rain --sector Tourism --price 500.00:CNY --term 90d --as lake-weather --profile seller
for office in secrecy-authority sector-authority; do sanquan approve --as $office; done
listing=$(sanquan sell rain.csv --as lake-weather --profile seller --json | jq -r .listing)
sanquan approve --as data-exchange
sanquan serve --as lake-weather --profile seller > serve.log &
sanquan buy "$listing" -o bought.csv --as lake-ferry --profile buyer
cmp rain.csv bought.csv
refused DAILY_SUM_EXCEEDED sanquan buy "$listing" --reference again -o again.csv --as lake-ferry --profile buyer

# A removal lists what ends with the key, and keeps what the administrator names.
sanquan offer "$listing" --to lake-ferry --price 0.01:CNY --as lake-weather --profile seller
sanquan team commitments Sales --as lake-weather | grep "listing/$listing.*500.00.*Sales"
refused 'names no commitment' sanquan team remove Sales --keep L-1 --as lake-weather
sanquan team remove Sales --keep "$listing" --as lake-weather --json |
    jq -e '[.kept[].kind, .ended[].kind] == ["listing", "negotiation"]'
sanquan waiting --as lake-weather | grep 'sanquan team keep negotiation/'
refused DAILY_SUM_EXCEEDED sanquan buy "$listing" --reference cheap -o cheap.csv --as lake-ferry --profile buyer

# A second key that nobody has added does not get in the way, and a signed file counts the employee's signature.
sanquan team join lake-ferry --profile buyer
sanquan team remove 'Purchasing 1' --out leave.tx --as lake-ferry --profile buyer
sanquan submit leave.tx --profile buyer
refused AUTHENTICATION_FAILED sanquan team list --as lake-ferry --profile buyer
refused 'sanquan team list' sanquan team remove 'Purchasing 1' --as lake-ferry
"""

RECOVERY = r"""
evidence=$(echo letter | sha256sum | cut -c1-64)
sanquan bank open --holder Custody --branch Lake --balance 100.00:CNY --account 5300000000000001 --as settlement-bank
account() { sanquan bank account --number 6222000011112222 --branch Harbour --holder 'Lake Holdings' --as lake-ferry; }
if account; then false; fi
sanquan org rename --id lake-ferry --name-en 'Lake Holdings' --evidence "$evidence" --also lake-ferry \
    --as informatisation-authority
account
sanquan org issue-money --to lake-ferry --money 20.00:CNY --reference in-1 --as settlement-bank
sanquan bank accounts account-X-LAKE-FERRY.json --as settlement-bank
sanquan bank withdraw 10.00:CNY --as lake-ferry

mkdir fresh
sanquan team join lake-ferry --network net/client.toml -o fresh.json --profile fresh
jq --arg evidence "$evidence" '{operations: [{claim_organisation:
    {id: "X-LAKE-FERRY", keys: [.registration], threshold: 1, evidence: $evidence}}]}' fresh.json > claim.json
drafted() {
    sanquan draft submit --file claim.json --until +6d "$@" --as informatisation-authority --json > draft.json
    draft=$(jq -r '.receipt.results[0].subject' draft.json)
}
drafted --reference one --signers leading-group-1
sanquan waiting --as lake-ferry --profile buyer | grep "sanquan draft cancel --draft $draft"
sanquan draft cancel --draft "$draft" --reason 'not ours' --as lake-ferry --profile buyer
drafted --reference two --signers leading-group-1 --signers leading-group-2
sanquan waiting --as lake-ferry | grep 'After your objection'
for member in leading-group-1 leading-group-2; do
    eval "$(sanquan waiting --as $member | grep -o 'sanquan draft sign --draft [^ ]* --content [^ ]*') --as $member"
done

# The payout waits until the new key has kept the account.
sanquan waiting --as lake-ferry --profile fresh | grep 'Your payouts wait'
sanquan bank payouts -o held.csv --as settlement-bank --json > held.json || true
jq -e '.payouts == [] and (.left_out | length) == 1' held.json
ended=$(sanquan team commitments --as lake-ferry --profile fresh --json | jq -r '.commitments[].commitment')
sanquan team keep "$ended" --as lake-ferry --profile fresh
sanquan bank payouts -o payouts.csv --as settlement-bank
grep -a 'Lake Holdings' payouts.csv
"""


def employees_trade(bin_dir):
    """Employees trade on the command line, each with a key of their own."""
    run_commands(bin_dir, "employees", COMPANY + f"port={free_ports(1)[0]}" + TRADE)


def renamed_and_recovered(bin_dir):
    """A company changes its name, objects to a recovery, is overruled, and is paid once it keeps its account."""
    run_commands(bin_dir, "recovered", COMPANY + RECOVERY)


CASES = [employees_trade, renamed_and_recovered]
