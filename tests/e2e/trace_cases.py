"""Who has my data: a refunded buyer, an operator, the owner's personal data, and a sealed proof."""

from pathlib import Path

from guide import run_commands

TRACED = r"""
sanquan practice --suite sm --console manual
says() { local wanted=$1; shift; "$@" > said 2>&1 || { cat said; exit 1; }; cat said; grep -q -e "$wanted" said; }
terms=(--sector Tourism --price 500.00:CNY --term 90d --yes --as lake-weather)
printf 'day,rain\nMonday,12\n' > rain.csv
sanquan sell rain.csv --title Rainfall --wait "${terms[@]}"
sanquan buy Rainfall -o bought.csv --inspect --yes --as lake-ferry
says 'order not settled.*delivered: ' sanquan trace Rainfall --as lake-weather
sanquan buy Rainfall -o bought.csv --complain 'not useful' --yes --as lake-ferry
sanquan trade resolve-complaint --order Rainfall --refund --reason agreed --yes --also lake-weather --as data-exchange
fingerprint=$(openssl dgst -sm3 -r rain.csv | cut -c1-12)
says "LAKE-FERRY.*refunded.*delivered: $fingerprint.*none" sanquan trace rain.csv --as lake-weather
says 'could not use' sanquan trace rain.csv --holder lake-ferry -o proof.html --as lake-weather
says 'X-LAKE-WEATHER) signed this proof' sanquan verify proof.html
grep -q "had been given the file $fingerprint" said
sed 's/ NO_RIGHT NONE / OK OPEN /' proof.html > edited.html
if sanquan verify edited.html; then exit 1; fi
sed '$d' edited.html > bare.html
says UNSIGNED sanquan verify bare.html

sanquan team join lake-ferry --network net/client.toml -o buyer.json --profile buyer
sanquan team add buyer.json --label Purchasing --may spend --daily 500.00:CNY --as lake-ferry
sanquan trace rain.csv --holder lake-ferry -o own.html --profile buyer
says 'employees or servers' sanquan verify own.html
says 'It was registered as an owner' sanquan trace rain.csv --holder lake-weather --as lake-weather

sanquan right grant --asset Rainfall --holder platform-company --right OPERATION_MANAGEMENT \
    --action AGGREGATE PROCESS LIST PRICE SUBLICENSE --owners-share 3000 --until +400d --yes --as lake-weather
row=$(sanquan trace rain.csv --json --as lake-weather | jq -er '.asset.parties[] | select(.how == ["operator"]) | .code')
test "$row" = "$(sanquan trace rain.csv --holder platform-company --json --as lake-weather | jq -er .right.claimed.code)"

printf 'guest,nights\nG-1,2\n' > guests.csv
sanquan sell guests.csv --title Guests --source personal "${terms[@]}"
mv guests.csv found.csv
says 'Guests (' sanquan trace found.csv --as lake-weather

share=(--asset Rainfall --basis-points 2500 --yes --as lake-weather --also lake-ferry)
sanquan trade shares --seller lake-weather --buyer lake-ferry --price 5.00:CNY --reference in "${share[@]}"
sanquan trade shares --seller lake-ferry --buyer lake-weather --price 5.00:CNY --reference out "${share[@]}"
says 'LAKE-FERRY.*former owner' sanquan trace rain.csv --as lake-weather
"""


def traced_parties(bin_dir: Path) -> None:
    """The row and the proof agree, and an edited proof is refused or called unsigned."""
    run_commands(bin_dir, "trace", TRACED)


CASES = [traced_parties]
