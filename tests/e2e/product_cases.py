"""Products of one source, on a practice network whose offices decide by hand: the preview, the provider's task, a series and an API."""

from pathlib import Path

from guide import run_commands

PRODUCTS = r"""
sanquan practice --offices manual --delivery manual --console manual
mkdir api; echo '{"is_guest": true}' > api/check
python3 -m http.server 8080 --bind 127.0.0.1 --directory api > api.log 2>&1 &
says() { local wanted=$1; shift; "$@" > said 2>&1 || { cat said; exit 1; }; cat said; grep -q -e "$wanted" said; }
refuses() { local wanted=$1; shift; if "$@" > said 2>&1; then exit 1; fi; cat said; grep -q -e "$wanted" said; }
sell() { sanquan sell "$@" --yes --as platform-company; }
decide() { sanquan approve "${@:2}" --yes --as "$1"; }
paper() { sanquan attest "${@:2}" --file paper.txt --yes --as "$1"; }
list() { decide data-exchange "$(sell "$@" --json | jq -er .listing)"; says 'on sale' sell "$@"; }
terms=(--price 500.00:CNY --term 30d)
masking=(--provider lake-ferry --tool sieve --tool-version 2.1)
echo 'an invented paper' > paper.txt
printf 'hotel,beds\nLakeside,40\n' > Hotels.csv
printf 'guest,mobile\nA,13800138000\nB,13900139000\n' > Guests.csv
sanquan sell Hotels.csv --source public --sector Tourism "${terms[@]}" --as lake-weather || test $? = 3
sanquan sell Guests.csv --source personal --title Guests --sector Tourism "${terms[@]}" --as lake-weather
decide sector-authority Hotels Guests --wait
for source in Hotels Guests; do
    sanquan right grant --asset $source --holder platform-company --right OPERATION_MANAGEMENT \
        --action AGGREGATE PROCESS LIST PRICE SUBLICENSE --owners-share 3000 --until +400d --yes --as lake-weather
done
content() { sanquan asset show "$1" --json --as lake-weather | jq -er .asset.content; }
before=$(content Hotels)

printf 'area,beds\nnorth,40\n' > Beds.csv
refuses 'sell Beds.csv --from' sell Beds.csv --asset Hotels "${terms[@]}"
refuses PROVIDER_NOT_ACCREDITED sell Beds.csv --from Hotels "${masking[@]}" "${terms[@]}"
sanquan org grant-role --organisation lake-ferry --role SERVICE_PROVIDER --provider-kind DESENSITISING --until +365d \
    --as informatisation-authority
says 'paid to.*Lake Weather.* 30.00%' sell Beds.csv --from Hotels "${masking[@]}" "${terms[@]}" --dry-run
for missing in 'staff-credential.*--person' 'add --contract' fee-ceiling public-disclosure; do grep -q -e "$missing" said; done
sell Beds.csv --from Hotels "${masking[@]}" --contract paper.txt "${terms[@]}"
decide sector-authority Beds --wait
says 'No case waits' sanquan approve --as lake-ferry
refuses CASE_NOT_WAITING decide secrecy-authority Beds
paper informatisation-authority staff-credential --of lake-ferry --person 'badge 17'
paper informatisation-authority fee-ceiling --of sector/S01 --set amount=1,000.00:CNY
paper platform-company public-disclosure --of platform-company --set year=2025 --set revenue=0.00:CNY --set cost=0.00:CNY
says 'sanquan approve --as lake-ferry' sell Beds.csv
says 'Confirm that you desensitised' sanquan waiting --as lake-ferry
decide lake-ferry Beds --refuse --reason 'one hotel can be recognised'
refuses 'one hotel can be recognised' sell Beds.csv
printf 'area,beds\nall,40\n' > Beds.csv
sell Beds.csv
says 'sieve 2.1' decide lake-ferry Beds
decide secrecy-authority Beds
list Beds.csv
test "$(content Beds)" = "$(sha256sum Beds.csv | cut -c1-64)"
test "$(content Hotels)" = "$before"

cp Guests.csv stays.csv
refuses 'add --provider' sell stays.csv --from Guests "${terms[@]}"
refuses UNDECLARED_IDENTIFIERS sell stays.csv --from Guests "${masking[@]}" "${terms[@]}"
printf 'area,stays\nall,2\n' > stays.csv
says 'attest consent' sell stays.csv --title Stays --from Guests --updates monthly "${masking[@]}" "${terms[@]}"
says 'paid to.*Lake Weather.* 30.00%' sell --api Check --from Guests --url http://127.0.0.1:8080 --route 'GET /check' \
    --call-price 0.10:CNY --term 30d "${masking[@]}"
decide sector-authority Stays Check --wait
decide lake-ferry Stays Check
decide secrecy-authority Stays Check
paper lake-weather consent --of asset/Guests --person 'all guests'
for product in Stays Check; do paper platform-company consent --of asset/$product --person 'all guests'; done
list stays.csv
list --api Check

printf 'spot,visitors\nLake,11\n' > Spots.csv
printf 'area,visitors\nall,11\n' > Visits.csv
entrust() { sanquan provide Spots.csv --entrust --platform platform-company --sector Tourism "$@" --yes --as lake-weather; }
entrust --share 30% --source public
decide sector-authority Spots --wait
entrust
refuses 'not on offer' sanquan fetch Spots -o raw.csv --as lake-ferry
says "above the sector's ceiling" sell Visits.csv --from Spots --price 2,000.00:CNY --term 30d --dry-run
sell Visits.csv --from Spots "${terms[@]}"
decide sector-authority Visits --wait
decide secrecy-authority Visits
list Visits.csv
entrust --share 40%
says 'paid to.*Lake Weather.* 40.00%' sell Visits.csv
list Visits.csv
sanquan provide --withdraw Spots --yes --as lake-weather
entrust --again
says 'on sale' sell Visits.csv
"""


def desensitised_products(bin_dir: Path) -> None:
    """The seller learns of all papers at once, the provider refuses and then confirms, and the source keeps its content."""
    run_commands(bin_dir, "sell --provider", PRODUCTS)


CASES = [desensitised_products]
