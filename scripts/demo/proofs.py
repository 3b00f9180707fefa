"""Provenance, who could use an asset at a height, and vouchers that need no network."""

import json
import os
import re
import tempfile

from . import amounts, cast, tamper

ACCEPTED = "ACCEPTED"

# -- provenance ------------------------------------------------------------------------------------------------------

def provenance(network, asset):
    return network.get(f"/v1/assets/{asset}/provenance", cast.SECTOR_AUTHORITY)


def payment_lines(payment):
    currency = payment["price"]["currency"]
    yield (f"{payment['payer']} paid {amounts.shown(currency, payment['price']['amount'])} at height {payment['height']} "
           f"({payment.get('order') or 'ownership'})")
    for part in payment.get("paid", []):
        yield f"  {part['part']:<13} {amounts.shown(currency, part['amount']):>14}  {part['organisation']}"


def tree_lines(answer, index=0, lead=""):
    """One line a fact: the asset, its steps, its payments, then the sources and the grants that allowed their use."""
    node = answer["nodes"][index]
    title = node["title"]
    yield f"{node['code']}  {node['asset']['stage']}  {title.get('zh', '')} {title.get('en', '')}".rstrip()
    inside = []
    for processing in node.get("processings", []):
        for piece in processing["steps"]:
            inside.append([f"step {piece['kind']} with {piece['tool']} {piece['tool_version']} by {piece['operator']}"])
    inside += [list(payment_lines(payment)) for payment in node.get("payments", [])]
    for source in node.get("sources", []):
        grant = source.get("grant_record", {})
        inside.append([f"source, used under grant {source['grant']} from {grant.get('grantor', '?')} "
                       f"to {grant.get('holder', '?')}:"]
                      + ["  " + line for line in tree_lines(answer, source["node"])])
    for number, lines in enumerate(inside):
        last = number + 1 == len(inside)
        yield lead + ("└─ " if last else "├─ ") + lines[0]
        for line in lines[1:]:
            yield lead + ("   " if last else "│  ") + line


# -- proofs ------------------------------------------------------------------------------------------------------------

class Prover:
    """Fetches proofs as the regulator and believes only what `sanquan verify` says about the files."""

    def __init__(self, network, out, genesis):
        self.network = network
        self.directory = os.path.join(out, "proofs")
        self.genesis = genesis
        os.makedirs(self.directory, exist_ok=True)

    def receipt(self, transaction, name):
        path = os.path.join(self.directory, name)
        self.network.raw("prove", "receipt", transaction, "--as", cast.REGULATOR, "--out", path)
        return path

    def state(self, key, name, at=None):
        path = os.path.join(self.directory, name)
        self.network.raw("prove", "state", key, "--as", cast.REGULATOR, "--out", path,
                         *(("--at", str(at)) if at else ()))
        return path

    def facts(self, paths):
        """What each file shows; an exception when one does not verify."""
        return [answer["fact"] for answer in verified(self.network, paths, self.genesis)]

    def held_at(self, keys, at):
        """The record that stood under each key at that height, proven; None when the proof says that there was none."""
        paths = self.network.for_each("fetching proofs", keys, lambda key: self.state(key, f"{key.replace('/', '-')}-at-{at}.sanquan", at))
        return {key: fact.get("value") for key, fact in zip(keys, self.facts(paths))}


def who_could_use(prover, asset, height):
    """The owners and the grants that allowed USE at that height, and how many records prove it.

    The API answers and names the records that it read; each of them is fetched with its proof and must say the same, and
    the lists of owners and grants must be whole.
    """
    answer = prover.network.get(f"/v1/rights?asset={asset}&at={height}", cast.REGULATOR)
    keys = list(dict.fromkeys(answer["proof_keys"]))
    proven = prover.held_at(keys, height)

    def check(what, told, shown):
        if told != shown:
            raise AssertionError(f"{what} at height {height}: {told} is not what the proof shows: {shown}")

    for held in answer["grants"]:
        check(f"grant {held['id']}", held["grant"], proven.get(f"grant/{held['id']}"))
    listed = (proven.get(f"grants/{asset}") or {}).get("grants", [])
    check("the list of grants", sorted(held["id"] for held in answer["grants"]), sorted(listed))
    owners = proven[f"asset/{asset}"]["owners"]
    check("the list of owners", [owner["organisation"] for owner in answer["owners"]],
          [owner["organisation"] for owner in owners])
    return ([owner["organisation"] for owner in answer["owners"] if "USE" in owner["actions"]],
            [held for held in answer["grants"] if "USE" in held["grant"]["actions"] and held["state"] == "OK"], len(proven))


def save(prover, story):
    """Writes the voucher, the settlement's receipt, the right of the buyer, and the proof that a stranger had none."""
    buyer, stranger = (f"right/{story.product}/{who}" for who in (cast.BUYER, cast.OTHER_BUYER))
    return {
        "voucher": prover.state(f"voucher/{story.voucher}", "voucher.sanquan"),
        "settlement": prover.receipt(story.settlement, "settlement-receipt.sanquan"),
        "right": prover.state(buyer, "buyer-right.sanquan"),
        "right before": prover.state(buyer, "buyer-right-before.sanquan", story.settled_height - 1),
        "no right": prover.state(stranger, "stranger-no-right.sanquan"),
    }


def verify(network, files, genesis):
    """The verifier's JSON for each file, accepted or refused; needs no profile and no network."""
    done = network.raw("verify", *files, "--genesis-digest", genesis, "--json", check=False, profile=False)
    answers = [json.loads(line) for line in done.stdout.splitlines()]
    if len(answers) != len(files) or (done.returncode == 0) != all(answer.get("verified") for answer in answers):
        raise AssertionError(f"{len(answers)} answers about {len(files)} files, and exit code {done.returncode}\n"
                             f"{done.stdout[-2000:]}{done.stderr}")
    return answers


def verified(network, files, genesis):
    """As verify, where every file must be accepted."""
    answers = verify(network, files, genesis)
    for file, answer in zip(files, answers):
        if not answer.get("verified"):
            raise AssertionError(f"{file}: {answer}")
    return answers


def verify_text(network, file, genesis, language="en"):
    """What `sanquan verify` says to people."""
    return network.raw("verify", file, "--genesis-digest", genesis, "--lang", language, profile=False).stdout


def changed_copies(network, file, genesis, out):
    """[(what was changed, refusal code or ACCEPTED, what the verifier found)] over copies of a voucher on a record:
    one byte of the file, each field of the record that it proves, each field of the proof."""
    with open(file, "rb") as original:
        data = original.read()
    record = verified(network, [file], genesis)[0]["fact"]["value"]
    copies = [("one byte", tamper.one_byte(data))]
    copies += [(f"voucher field {path}", copy) for path, copy in tamper.record_variants(data, record)]
    copies += [(f"proof field {path}", copy) for path, copy in tamper.variants(data)]
    with tempfile.TemporaryDirectory(dir=out) as folder:
        paths = [os.path.join(folder, f"{number}.sanquan") for number in range(len(copies))]
        for path, (_, copy) in zip(paths, copies):
            with open(path, "wb") as target:
                target.write(copy)
        answers = verify(network, paths, genesis)

    def finding(what, answer):
        error = {"code": ACCEPTED, "detail": ""} if answer.get("verified") else answer["error"]
        detail = error["detail"].rpartition(".sanquan: ")[2]  # without the temporary file's name
        return what, error["code"], re.sub("[0-9a-f]{32,}", "...", detail)

    return [finding(what, answer) for (what, _), answer in zip(copies, answers)]
