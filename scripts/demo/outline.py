"""The chapters in order, with the two lines that the screen shows of each: its title, and its result from the counted figures."""

from collections.abc import Callable
from concurrent.futures import Future
from typing import Any, NamedTuple

from . import amounts, chapters
from .language import say
from .progress import EarlyStep, Step

Json = dict[str, Any]
Play = Callable[[chapters.Stage, Any, Json], Json | None]  # may return values for its result that summary.json lacks


class Chapter(NamedTuple):
    play: Play
    title: tuple[str, str]
    result: tuple[str, str]


CHAPTERS = (
    Chapter(chapters.start_network, ("Four validators and an audit node", "四个验证节点与一个审计节点"), (
        "{nodes} nodes run a new ledger on this machine.",
        "{nodes} 个节点已在本机启动，共同维护一个新账本。")),
    Chapter(chapters.sell, ("Companies offer their files", "企业挂牌出售数据"), (
        "The offices approved {licence_listings} offers. The files stay with their sellers.",
        "{licence_listings} 项挂牌通过审批，数据文件仍由卖方保管。")),
    Chapter(chapters.buy, ("Members buy licences, and the files arrive", "会员购买许可，取得数据"), (
        "{licences_bought} licences cost {licence_value}. Every copy equals its original.",
        "成交 {licences_bought} 份许可，共 {licence_value}；每份副本均与原件一致。")),
    Chapter(chapters.freeze, ("A freeze stops a running download", "冻结即中止下载"), (
        "It stopped at {frozen_download_bytes:,} bytes, and resumed when the freeze was lifted.",
        "下载在 {frozen_download_bytes:,} 字节处中止，解冻后断点续传。")),
    Chapter(chapters.subscribe, ("A subscriber gets each day's file", "订阅每日数据"), (
        "{editions_received} of {editions_published} editions arrived, one of them a correction.",
        "发布 {editions_published} 个版次，收到 {editions_received} 个，其中一个是更正。")),
    Chapter(chapters.sell_calls, ("An HTTP service is paid by the call", "接口按次计费"), (
        "{calls_paid} answers cost {calls_value}. A retry and a failure cost nothing.",
        "{calls_paid} 次调用共 {calls_value}；重试和失败的调用不计费。")),
    Chapter(chapters.catch_cheat, ("A cheating seller is caught", "卖方作弊，自动退款"), (
        "The buyer proved that a byte was wrong, and got {sealed_refund_value} back.",
        "买方举证文件被改动一个字节，合约退回 {sealed_refund_value}。")),
    Chapter(chapters.govern, ("Platform companies bid for franchises", "平台公司竞标特许经营权"), (
        "{bids} sealed bids were opened, and each franchise went to the lower one.",
        "{bids} 份密封投标已开标，报价较低者中标。")),
    Chapter(chapters.import_catalogues, ("Catalogue entries become registered assets", "导入目录，登记资产"), (
        "{datasets_imported:,} datasets were registered. A second import revised {datasets_revised} of them.",
        "登记 {datasets_imported:,} 个数据集；再次导入时修订了其中 {datasets_revised} 个。")),
    Chapter(chapters.five_stages, ("Two datasets become a product in five stages", "两个数据集经五个阶段成为数据产品"), (
        "They were licensed, aggregated, processed, sold and applied.",
        "依次完成授权许可、整合汇集、处理加工、交易和应用。")),
    Chapter(chapters.replay, ("Ownership changes hands, and the regulator watches", "所有权转让与交易预警"), (
        "{replay_settled:,} sales settled and {replay_refused:,} were refused. The regulator got {alert_count:,} alerts.",
        "{replay_settled:,} 笔转让成交，{replay_refused:,} 笔被拒绝；监管方收到 {alert_count:,} 条预警。")),
    Chapter(chapters.refuse, ("What the rules refuse, and why", "违规操作及拒绝理由"), (
        "{denial_kinds} kinds of refusal each name the rule, the facts and what would pass.",
        "{denial_kinds} 种拒绝均写明规则、判定依据和通过条件。")),
    Chapter(chapters.provide, ("Public data reaches the public", "公共数据开放与共享"), (
        "{datasets_provided} files arrived: by a plain link, on application, and at another office.",
        "{datasets_provided} 份文件分别经公开链接、申请获批和部门共享送达。")),
    Chapter(chapters.production_chain, ("A production chain enforces full notice periods", "生产链执行完整的公示期"), (
        "It counts in working days, so it refused {production_refusals} steps that came too early.",
        "期限按工作日计算，{production_refusals} 项操作因期限未到被拒绝。")),
    Chapter(chapters.provenance, ("Where the data came from, and who could use it", "溯源与历史权利查询"), (
        "Proofs show that the buyer's right began in block {right_height:,}, and not before.",
        "经证明，买方自高度 {right_height:,} 起享有使用权，此前没有。")),
    Chapter(chapters.kill, ("A validator is killed under load (kill -9)", "在负载下强制终止一个验证节点（kill -9）"), (
        "It came back, and had lost {kill9_lost_transactions} of {kill9_acknowledged:,} confirmed transactions.",
        "节点重启后，{kill9_acknowledged:,} 次已确定的提交丢失 {kill9_lost_transactions} 次。")),
    Chapter(chapters.measure, ("Speed", "性能"), (
        "{sales:,} sales ran at {transactions_per_second:,.0f} a second. A lone sale was final in {finality_ms_p50:.0f} ms.",
        "发送 {sales:,} 笔交易，每秒成交 {transactions_per_second:,.0f} 笔；轻载时 {finality_ms_p50:.0f} 毫秒即可确定。")),
    Chapter(chapters.count_money, ("All money is accounted for", "资金对账"), (
        "The bank issued {issued}, and the accounts hold {held}.",
        "银行入账 {issued}，各账户合计 {held}。")),
    Chapter(chapters.offline, ("Vouchers verify offline", "离线验证凭证"), (
        "With no node running, {vouchers} vouchers passed, and {refused} of {tampered_copies} forgeries failed.",
        "节点全部停止后，{vouchers} 份凭证通过验证；{tampered_copies} 份篡改件中 {refused} 份被拒绝。")),
)  # fmt: skip

# When a chapter on the left begins, those on the right begin backstage, in the story's order. The product is sold only after the freeze,
# which counts the exchange's fees. The speed test has the machine to itself.
EARLY: dict[Play, tuple[Play, ...]] = {
    chapters.sell: (chapters.govern,),
    chapters.buy: (chapters.import_catalogues,),
    chapters.subscribe: (chapters.five_stages,),
    chapters.replay: (chapters.production_chain, chapters.kill),
}
IN_FEN = ("licence_value", "calls_value", "sealed_refund_value")


def catch_up(step: Step, early: EarlyStep, outcome: Future[Json | None]) -> Json | None:
    """Waits for a chapter that began backstage, and tells its notes, also if it failed."""
    step.note("This chapter began beside the earlier ones, so its seconds count only what was left of it.")
    step.doing("playing")
    try:
        return outcome.result()
    finally:
        for note in list(early.notes):
            step.note(note)


def play(stage: chapters.Stage, figures: Json) -> None:
    """Plays all chapters, and fills `figures`. The caller ends `stage.backstage`."""
    begun = {}
    for number, chapter in enumerate(CHAPTERS, 1):
        for later in EARLY.get(chapter.play, ()):
            early = EarlyStep()
            begun[later] = early, stage.backstage.begin(later, stage, early, figures)
        with Step(number, say(*chapter.title)) as step:
            stage.network.report = step.doing
            more = catch_up(step, *begun[chapter.play]) if chapter.play in begun else chapter.play(stage, step, figures)
            money = {name: amounts.shown("CNY", figures[name]) for name in IN_FEN if name in figures}
            step.conclude(say(*chapter.result).format_map(figures | money | (more or {})))
        stage.has_market |= chapter.play is chapters.catch_cheat
