"""What each chapter does, and what the transcript says of it; the figures are counted on the way. `outline.py` has their order."""

from . import amounts, cast, catalogue, crash, governance, last_screen, market_replay, money, policy, production, proofs, refusals, report_screens, stages
from .backstage import Backstage
from .calls import Calls
from .licences import Licences
from .network import code_of, facts_of
from .progress import bold
from .public_data import PublicData
from .sealed import SealedSale
from .subscription import Subscription

VICTIM = "platform-company"


class Stage:
    """Where the story plays: folders, the network, and what earlier chapters leave for later ones."""

    def __init__(self, root, out, networks, market, loads):
        self.root = root
        self.out = out
        self.market = market
        self.networks = networks
        self.network, self.production, self.load = networks
        self.licences = Licences(self.network, out, loads)
        self.backstage = Backstage()
        self.calls = Calls(self.licences)
        self.load_money = {}
        self.loads = loads
        self.story = stages.Story(market.plot)
        self.imported = {}
        self.replayed = None
        self.files = {}
        self.screens = []
        self.views = []
        self.genesis = ""
        self.has_market = False  # whether all sellers have their offers and honest services
        self.portal = ""


def start_network(stage, step, figures):
    network = stage.network
    step.doing("creating keys, genesis and configurations")
    stage.genesis = figures["genesis_digest"] = network.create(4, "demo")
    network.raw("key", "wallet")
    step.doing("starting five nodes")
    network.start()
    nodes = network.status()
    for node in nodes:
        step.note(f"{node['name']:<26} {node['role']:<10} {node['address']}  pid {node['pid']}")
    step.note(f"genesis digest {stage.genesis}")
    figures["build"] = ", ".join(network.builds())
    return {"nodes": len(nodes)}


def sell(stage, step, figures):
    stage.licences.sell(step, figures)


def buy(stage, step, figures):
    stage.licences.buy(step, figures)


def freeze(stage, step, figures):
    stage.licences.freeze(step, figures)


def subscribe(stage, step, figures):
    Subscription(stage.licences).play(step, figures)


def sell_calls(stage, step, figures):
    stage.calls.play(step, figures)


def catch_cheat(stage, step, figures):
    SealedSale(stage.licences).play(step, figures)


def govern(stage, step, figures):
    network = stage.network
    step.doing("registering parties")
    parties = governance.register_parties(network) + governance.register_platforms(network, stage.market)
    step.note(f"{parties} parties register their keys, including two buyers and two accredited providers.")
    governance.approve_pilot_sector(network)
    step.note(f"The authority approves pilot sector {cast.PILOT} for data outside the 20 standard sectors.")
    opened, bids = governance.run_tenders(network, stage.market.tenders)
    for tender, terms in opened.items():
        step.note(bold(f"{terms.title.en} {terms.title.zh}"))
        for bid in bids[tender]:
            step.note(f"  sealed bid of {amounts.shown(**bid['price'])} from {bid['bidder']}")
        step.note(f"  {terms.winner} wins tender {tender} and the exclusive franchise for {terms.sector}.")
    return {"bids": sum(map(len, bids.values()))}


def import_catalogues(stage, step, figures):
    for one in stage.market.catalogues:
        imported, count = catalogue.import_first(stage.network, stage.root, stage.out, one)
        stage.imported |= imported
        step.note(f"{one.file}: {len(imported)} of {count['records']} {stage.market.kind} datasets registered "
                  f"for {count['organisations']} owners")
        step.note(f"  {count['pilot']} went to the pilot sector; {count['normalisations']:,} values were normalised.")
    figures.update(datasets_imported=len(stage.imported), datasets_revised=0)
    step.note("The demo invents a second edition and imports again. Only the difference is sent. 再次导入，只提交差异")
    for one in stage.market.catalogues:
        count = catalogue.import_again(stage.network, stage.root, stage.out, one)
        step.note(f"{one.file}: {catalogue.summarise(count)}")
        for line in catalogue.describe_changes(count):
            step.note(f"  {line}")
        figures["datasets_revised"] += count["revised"]
    step.note("The files import-*.report.jsonl explain what happened to each record.")


def meet_requirements(stage, step, figures, preview):
    """The listing waits for the statements that the preview has named."""
    network, story = stage.network, stage.story
    missing = {facts_of(one["refusal"])["requirement"]: one["sentence"] for one in preview["steps"] if one["step"] == "statement"}
    for name, title in missing.items():
        step.note(f"missing      {name}: {title['en']} {title['zh']}")
    figures["requirement_refused"] = min(missing)
    policy.allow_fees(network, story.plot.sector)
    step.note(f"capped       public data may cost {amounts.shown('CNY', policy.FEE_CEILING)} at most, "
              "and the platform discloses its accounts 收费上限与年度披露")
    report = policy.report_quality(network, story.product)
    step.note(f"attested     an independent provider signs quality report {report} 质量评价")


def five_stages(stage, step, figures):
    network, story = stage.network, stage.story
    stages.claim_owners(network, story, stage.imported)
    for source in story.sources:
        title = network.json("asset", "show", source, "--as", cast.INFORMATISATION)["dataset"]["dataset"]["title"]
        step.note(f"source       {title['en']} {title['zh']}")
    step.note("claimed      both owners prove who they are and register their keys 认领")
    stages.entrust(network, story, stage.licences.folder)
    step.note("entrusted    sanquan provide --entrust: each office states its share, and the platform fetches the files 授权运营")
    policy.qualify_staff(network)
    preview = stages.register_product(network, story, stage.licences.folder)
    step.note(f"aggregated   sanquan sell --from: {story.product}, bound by the level and the shares of both sources 整合汇集")
    step.note(f"             {story.plot.title.en} {story.plot.title.zh}")
    for owner, share in preview["dues"].items():
        step.note(f"             {share / 100:g}% of each sale goes to {owner}")
    stages.approve(network, story.product, cast.SECTOR_AUTHORITY)
    stages.continue_sale(network, story)
    for office in (cast.DESENSITISER, cast.SECRECY):
        stages.approve(network, story.product, office)
    step.note("processed    sanquan approve: an accredited provider confirms its desensitising, under a registered contract 处理加工")
    step.note("reviewed     passed the secrecy review 保密审查")
    meet_requirements(stage, step, figures, preview)
    stages.list_product(network, story)
    negotiation = stages.negotiate(network, story)
    step.note(f"listed       {story.listing}; negotiated in six messages: {negotiation} 挂牌")
    stages.trade(network, story, negotiation, stage.licences.folder)
    step.note(f"settled      {story.order}: the buyer downloads and accepts, and the {amounts.shown('CNY', stages.NEGOTIATED)} "
              "in escrow is paid out 清结算")
    for name, value in story.paid.items():
        if name.partition(" ")[0].isupper():  # a part of the split, such as "TAX X-DEMO-TAX"
            step.note(f"               {name:<36} {amounts.shown(*value.split()):>14}")
    stages.apply_and_voucher(network, story)
    step.note(f"applied      {story.application} 应用; voucher {story.voucher} 凭证")
    figures["product"] = story.product


def replay(stage, step, figures):
    stage.replayed = market_replay.play(stage.network, stage.market, step)
    figures.update(stage.replayed.figures)
    return {"alert_count": sum(figures["alerts"].values())}


def show_refusals(step, shown):
    for number, (title, result) in enumerate(shown, 1):
        step.note(bold(f"{number:>2} {title}"))
        for line in refusals.explain(result):
            step.note("   " + line)


def refuse(stage, step, figures):
    network, story = stage.network, stage.story
    told = refusals.Refusals(network, story)
    core = refusals.CoreAsset(network, story)
    refusals.beyond_the_licence(told)
    refusals.someone_elses_sector(told)
    ending = refusals.EndingGrant(network, story)
    refusals.grants(told)
    refusals.market(told, refusals.unreviewed(network, stage.imported, story.plot), core)
    refusals.mandates(told, stage.replayed)
    ending.use(told)
    show_refusals(step, told.shown)
    unclaimed = next(record["owner_id"] for record in stage.imported.values() if record["owner_id"] not in story.owners)
    not_admitted, (first, second) = refusals.not_admitted(network, unclaimed)
    step.note("Nodes turn these away before they reach the ledger. 未予受理")
    for title, answer in not_admitted:
        step.note(bold(f" - {title}"))
        step.note(f"   {code_of(answer)}: {answer['error']['en']}")
        step.note(f"   {answer['error']['zh']}")
    same = first["height"] == second["height"] and second["duplicate"] and not first["duplicate"]
    if not same:
        raise AssertionError(f"the same bytes twice: {first}, {second}")
    step.note(bold(" - The same transaction is sent twice"))
    step.note(f"   It counts once. Both replies carry the receipt from height {first['height']}; the second says duplicate.")
    step.note("   重复提交只计一次")
    explained = [result for _, result in told.shown if refusals.is_explained(result)]
    figures["denials_explained"] = len(explained)
    figures["denial_kinds"] = len({result["code"] for result in explained})


def provide(stage, step, figures):
    PublicData(stage).play(step, figures)


def production_chain(stage, step, figures):
    shown = production.play(stage.production)
    step.note("A second chain uses the `production` profile, where notice periods last working days instead of seconds.")
    show_refusals(step, shown)
    figures["production_refusals"] = len(shown)


def provenance(stage, step, figures):
    network, story = stage.network, stage.story
    step.doing("fetching records and verifying their proofs")
    step.note(bold("Provenance of the sold asset 溯源"))
    for line in proofs.tree_lines(proofs.provenance(network, story.product)):
        step.note("  " + line)
    prover = proofs.Prover(network, stage.out, stage.genesis)
    for height, holders in ((story.settled_height - 1, []), (story.settled_height, [cast.BUYER])):
        owners, usable, proven = proofs.who_could_use(prover, story.product, height)
        if [held["grant"]["holder"] for held in usable] != holders or not owners or proven == 0:
            raise AssertionError(f"at height {height} {holders} could use {story.product}, not {usable} ({proven} proofs)")
        step.note(bold(f"Who could use it at height {height}? 谁有权使用"))
        step.note(f"  its owners 所有权人: {', '.join(owners)}")
        for held in usable:
            grant = held["grant"]
            step.note(f"  {grant['holder']} under {held['id']} from {grant['grantor']}: {', '.join(grant['actions'])}")
        if not usable:
            step.note("  nobody else: no grant allowed its use at that height")
        step.note(f"  proven by {proven} records at that height, each saved as a proof file 附证明")
    stage.files = proofs.save(prover, story)
    kinds = {name: fact["kind"] for name, fact in zip(stage.files, prover.facts(list(stage.files.values())))}
    for name, expected in (("right", "held"), ("right before", "absent-at"), ("no right", "absent")):
        kind = kinds[name]
        if kind != expected:
            raise AssertionError(f"the proof of {name} says {kind}, not {expected}")
    step.note(f"proven: {cast.BUYER} holds a right, and held none before height {story.settled_height}; "
              f"{cast.OTHER_BUYER} was never granted one 证明从未获授权")
    return {"right_height": story.settled_height}


def kill(stage, step, figures):
    network = stage.load
    step.doing("starting five more nodes")
    network.create(4, "demo")
    network.start()
    step.note("This test and the next have a network of their own, so that they leave no trace in the market.")
    outcomes, before, back = crash.kill_in_mid_load(network, VICTIM, stage.loads.crash_transactions)
    step.note(f"The {VICTIM} node was killed after {before} of {len(outcomes)} transactions and was back after {back}.")
    nodes = crash.wait_until_equal(network)
    acknowledged, lost = crash.lost_on(network, VICTIM, outcomes)
    figures["kill9_acknowledged"] = acknowledged
    figures["kill9_lost_transactions"] = lost
    step.note(f"{acknowledged} were confirmed as final, {acknowledged - before} of them after the kill; "
              f"the restarted node lost {lost}.")
    step.note(f"All {len(nodes)} nodes have state root {nodes[0]['state_root'][:16]}... at height {nodes[0]['height']}. "
              "The audit node re-executed every block.")


def measure(stage, step, figures):
    step.doing("measuring throughput and latency")
    answer = stage.load.json("bench", *stage.loads.bench_options(), timeout=600)
    for name, text in (("transactions_per_second", "sales per second, sent singly, under mandates"),
                       ("both_signed_transactions_per_second", "sales per second, sent singly, signed by both"),
                       ("operations_per_second", "sales per second, in batches of 100, under mandates"),
                       ("finality_ms_p50", "ms to finality under light load, median"),
                       ("finality_ms_p99", "ms to finality under light load, 99th percentile")):
        figures[name] = round(answer[name], 1)
        step.note(f"{figures[name]:>8}  {text}")
    if answer["transactions_failed"] != 0:
        raise AssertionError(f"{answer['transactions_failed']} benchmark transactions were not accepted: {answer}")
    stage.load.tally.add(answer["trades_submitted"], answer["trades_settled"])
    _, stage.load_money = money.account(stage.load)
    report_screens.check_reports(stage.load, stage.load_money)
    step.doing("stopping these nodes")
    stage.load.stop()
    return {"sales": stage.loads.sales}


def count_money(stage, step, figures):
    network = stage.network
    nodes, counted = money.account(network)
    figures.update(money.together(counted, stage.load_money))
    figures["height"] = int(nodes[0]["height"])
    figures["state_roots_equal"] = len({node["state_root"] for node in nodes}) == 1
    figures["validators"] = sum(1 for node in nodes if node["role"] == "validator")
    figures["audit_nodes"] = sum(1 for node in nodes if node["role"] == "audit")
    step.note(f"All {len(nodes)} nodes agree on the state at height {figures['height']}.")
    for where, count in (("In the market", counted), ("In the crash test and the speed test", stage.load_money)):
        for currency, issued in count["money_issued"].items():
            step.note(f"{where}, the bank issued {amounts.shown(currency, issued)}; the {count['money_holders']} organisations hold "
                      f"{amounts.shown(currency, count['money_accounted_for'][currency])}, with their deposits.")
    for name in ("submitted", "settled", "denied", "not_admitted"):
        figures[f"trades_{name}"] = getattr(network.tally, name) + getattr(stage.load.tally, name)
    tally = network.tally
    step.note(f"The market's trades: {tally.submitted} submitted, {tally.settled} settled, {tally.denied} refused, "
              f"{tally.not_admitted} not admitted")
    step.doing("reading the regulator's reports")
    report_screens.check_reports(network, counted)
    step.note("The regulator's reports arrive at the same number of trades and the same balances.")
    stage.screens = report_screens.read_screens(network, figures)
    stage.views = last_screen.read_views(stage)
    return {"issued": amounts.shown("CNY", counted["money_issued"]["CNY"]),
            "held": amounts.shown("CNY", counted["money_accounted_for"]["CNY"])}


def offline(stage, step, figures):
    network = stage.network
    step.doing("stopping the network")
    network.stop()
    step.note(f"The network is stopped ({len(network.leftovers())} nodes running). The verifier knows only the genesis digest.")
    vouchers = [purchase["voucher"] for _, purchase in stage.licences.bought]
    network.raw("verify", *vouchers, "--genesis-digest", stage.genesis, profile=False)
    step.note(f"The vouchers of all {len(vouchers)} purchases verify. This is the first:")
    stage.files["purchase"] = vouchers[0]
    step.note("  " + proofs.verify_text(network, vouchers[0], stage.genesis, "zh").splitlines()[0])
    for line in proofs.verify_text(network, vouchers[0], stage.genesis).splitlines():
        step.note("  " + line)
    figures["voucher_verified"] = all(answer.get("verified") for answer in proofs.verify(network, stage.files.values(), stage.genesis))
    answers = proofs.changed_copies(network, stage.files["voucher"], stage.genesis, stage.out)
    (_, code, detail), *fields = answers
    step.note(f"A copy of the product's voucher with one changed byte is refused: {code}, {detail} 改动一字节即被拒绝")
    step.note(f"A forger changes each of the {len(fields)} fields in turn and repairs the checksum. 逐字段篡改")
    for what, code, detail in fields:
        if what.startswith("voucher field"):
            step.note(f"  {what:<29} {code}, {detail}")
    by_code = {}
    for what, code, detail in fields:
        if what.startswith("proof field"):
            by_code.setdefault(code, []).append(detail)
    for code, details in sorted(by_code.items(), key=lambda item: -len(item[1])):
        step.note(f"  {len(details):>2} fields of its proof        {code}, mostly: {max(details, key=details.count)}")
    refused = sum(1 for _, code, _ in answers if code != proofs.ACCEPTED)
    figures["tampered_copies"] = len(answers)
    figures["tampered_voucher_refused"] = len(fields) > 10 and refused == len(answers)
    return {"vouchers": len(vouchers), "refused": refused}
