"""The supervisors' examples that guide.py cannot play alone, because they need a database, placeholders or another page's network."""

import pathlib

from guide import run_commands
from manual import block, blocks
from network import expect
from ports import free_ports
from postgres import Postgres, program


def continue_guide(bin_dir, page, *commands):
    return run_commands(bin_dir, page, "".join([*blocks(page), *commands]).replace("sanquan practice stop\n", ""))


def manual_sql(bin_dir):
    """The SQL guide prints the table that it shows."""
    page = "integrate/sql.md"
    with Postgres() as server:
        server.start()
        login = f"export PGHOST={server.folder} PGPORT=5432 PGUSER=admin PATH={pathlib.Path(program('psql')).parent}:$PATH\n"
        printed = run_commands(bin_dir, page, login + "".join(blocks(page, language="bash")))
    expect(printed, all(line in printed for line in block(page, "Ask a question", "text").splitlines()))


def manual_custody(bin_dir):
    """After the bank's guide, the reference amends a statement and corrects a credit."""
    printed = continue_guide(bin_dir, "supervise/bank.md", *blocks("reference/custody.md"), "echo AFTERWARDS\n",
                             "sanquan bank amendments --as regulator\nsanquan bank corrections --as lake-ferry\n")
    expect(printed, all(text in printed.partition("AFTERWARDS")[2] for text in ("the export lacked a charge", "CNY 50.00")))


def manual_forms(bin_dir):
    """The reference records a consent under a commitment, and adds a code to a list."""
    examples = [block("reference/forms.md", heading) for heading in ("Keep people off the ledger", "Add a code")]
    printed = continue_guide(bin_dir, "supervise/findings.md", *examples)
    expect(printed, "form = consent" in printed and "Hiking" in printed)


def manual_audit_node(bin_dir):
    """A new auditor joins a running network by the guide's steps, and gets a report from its own node."""
    page = "supervise/audit-node.md"
    keys, role, join = blocks(page, "Join a real network", "text")
    peer, client = free_ports(2)
    printed = run_commands(bin_dir, page, f"""sanquan practice --company audit
        mkdir -pm 700 shared mine/keys
        cp net/client.toml net/genesis.bin shared
        cp net/keys/X-AUDIT.* net/keys/passphrase mine/keys
        {keys.replace('audit.example.org', '127.0.0.1').replace('20000 --client-port 20001', f'{peer} --client-port {client}')}
        proposal=$(sanquan node admit --part mine/audit.part.json --reason audit --as leading-group-1 --json |
            jq -r '.receipt.results[0].subject')
        for member in 1 2; do sanquan govern vote --proposal "$proposal" --approve --as leading-group-$member; done
        {role}
        digest=$(grep '^chain_id' shared/client.toml | cut -d'"' -f2)
        {join.replace('DIGEST', '$digest')}
        until sanquan report money --profile mine --node audit | grep 'CNY 30,000.00'; do sleep 0.2; done""")
    expect(printed, "CNY 30,000.00" in printed)


CASES = [manual_sql, manual_custody, manual_forms, manual_audit_node]
