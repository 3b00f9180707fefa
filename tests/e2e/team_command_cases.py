"""Goal: profiles that hold only an employee's key sell and buy within their powers.

Method: the team guide runs as it is written, and a script goes on where it leaves out the trade.
"""

from desk_cases import follow_guide, run_commands
from manual import blocks
from ports import free_ports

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

# A second key that nobody has added does not get in the way, and a signed file counts the employee's signature.
sanquan team join lake-ferry --profile buyer
sanquan team remove 'Purchasing 1' --out leave.tx --as lake-ferry --profile buyer
sanquan submit leave.tx --profile buyer
refused AUTHENTICATION_FAILED sanquan team list --as lake-ferry --profile buyer
refused 'sanquan team list' sanquan team remove 'Purchasing 1' --as lake-ferry
"""


def team_guide(bin_dir):
    """The commands of the guide on teams work as printed."""
    follow_guide(bin_dir, "team.md")


def employees_trade(bin_dir):
    """Employees trade on the command line, each with a key of their own."""
    run_commands(bin_dir, "employees", "".join(blocks("guides/team.md")[:2]) + f"port={free_ports(1)[0]}" + TRADE)


CASES = [team_guide, employees_trade]
