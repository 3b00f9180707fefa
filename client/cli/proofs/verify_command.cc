// The offline `sanquan verify FILE…`: what a voucher shows, and what its reader takes on trust.
#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <boost/json/array.hpp>
#include <iostream>

#include "client/cli/founding/code_lists.h"
#include "client/cli/proofs/case_file.h"
#include "client/cli/proofs/commands.h"
#include "client/cli/proofs/cover_sheet.h"
#include "client/cli/proofs/edition_proof.h"
#include "client/cli/proofs/right_proof.h"
#include "client/cli/proofs/trade_proof.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/read_file.h"
#include "ledger/base/number.h"
#include "ledger/base/rfc3339.h"
#include "ledger/proof/trust.h"
#include "ledger/proof/voucher.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

struct VerifyFlags {
    std::vector<std::string> files;
    std::string genesis;
    std::string anchor;
    std::string checkpoint;
};

std::string anchor_text(Height height, const BlockDigest& digest) {
    return std::to_string(height.value) + ":" + digest.hex();
}

// Whether the profile knows the witness under the name that the file gives, which nobody signed: who has no profile
// compares name and key with the ledger's node/NAME.
bool known_witness(Context& context, const AuditWitness& audit) {
    const auto profile = context.profile();
    return profile && (*profile)->knows_audit_node(audit.node, audit.pin.hex());
}

json::object fact_json(Context& context, const VerifiedFact& fact) {
    json::object object;
    object["kind"] = name(fact.kind);
    object["height"] = std::to_string(fact.height.value);
    object["time_ms"] = std::to_string(fact.time.value);
    if (fact.kind == FactKind::kReceipt) {
        object["receipt"] = decoded_receipt(fact.receipt);
        return object;
    }
    if (fact.kind == FactKind::kCheckpoint) {
        object["anchor"] = anchor_text(fact.height, fact.digest);
        json::array audits;
        for (const auto& audit : fact.audits) {
            audits.push_back({{"node", audit.node},
                              {"tls_pin", audit.pin.hex()},
                              {"in_profile", known_witness(context, audit)}});
        }
        object["audits"] = std::move(audits);
        return object;
    }
    object["key"] = fact.key;
    if (fact.kind == FactKind::kHeldAt || fact.kind == FactKind::kAbsentAt) {
        object["at"] = std::to_string(fact.at.value);
    }
    if (fact.kind == FactKind::kHeld || fact.kind == FactKind::kHeldAt) {
        object["since"] = std::to_string(fact.since.value);
        object["value"] = decoded_record(fact.key, fact.value);
    }
    return object;
}

// How long before the certifying block the anchor was made: keys have had this long to be stolen.
std::uint64_t anchor_age_ms(const VerifiedFact& fact) {
    return fact.certified_time.value - std::min(fact.anchor_time, fact.certified_time).value;
}

std::string age_text(const Context& context, const VerifiedFact& fact) {
    const std::uint64_t height = fact.certified_height.value;
    if (fact.anchor_time > fact.certified_time) {
        return context.say("after the certified block {0}", "晚于认证区块 {0}", height);
    }
    const std::string age = rough_duration_text(anchor_age_ms(fact), context.chinese);
    return context.say("{0} before the certified block {1}", "比认证区块 {1} 早 {0}", age, height);
}

// No validator signed the set change of a restart, so a quorum of an old leading group's keys could have made one.
std::string assumption_sentence(std::uint64_t first_epoch, std::uint64_t last_epoch,
                                std::uint64_t restarts) {
    std::string text = fmt::format(
        "valid if fewer than a quorum of the keys of each epoch from {} to {} were stolen",
        first_epoch, last_epoch);
    if (restarts > 0) {
        text += fmt::format(
            " and more than half of the leading group was honest at each of {} restarts", restarts);
    }
    return text;
}

json::object assumptions_json(const VerifiedFact& fact) {
    json::object object;
    object["anchor"] = fact.anchor_height.value == 0
                           ? "genesis " + fact.chain.id.hex()
                           : anchor_text(fact.anchor_height, fact.anchor_digest);
    object["anchor_height"] = std::to_string(fact.anchor_height.value);
    object["anchor_time_ms"] = std::to_string(fact.anchor_time.value);
    object["anchor_age_ms"] = std::to_string(anchor_age_ms(fact));
    object["epoch"] = std::to_string(fact.epoch.value);
    object["set_changes"] = fact.set_changes;
    object["restarts"] = fact.restarts;
    object["certified_height"] = std::to_string(fact.certified_height.value);
    object["certified_time_ms"] = std::to_string(fact.certified_time.value);
    object["validators"] = fact.validators;
    json::array signers;
    for (const auto& signer : fact.signers) {
        signers.push_back(json::string(signer));
    }
    object["signers"] = std::move(signers);
    object["sentence"] =
        assumption_sentence(fact.anchor_epoch.value, fact.epoch.value, fact.restarts);
    return object;
}

std::string profile_text(const Chain& chain) {
    return chain.profile == ChainProfile::kDemo ? "demo" : "production";
}

std::string demo_warning(const Context& context, const Chain& chain) {
    return chain.profile != ChainProfile::kDemo
               ? std::string()
               : paint(context, 'y',
                       context.say("DEMO CHAIN: its periods are seconds, not working days\n",
                                   "演示链：期限以秒计，而非工作日\n"));
}

std::string restarts_text(const Context& context, std::uint64_t restarts) {
    return restarts == 0
               ? std::string()
               : context.say(
                     "  more than half of the leading group was honest at each restart; "
                     "restarts in between: {0}\n",
                     "  其间由领导小组重启账本的次数（假定其过半数成员诚实）：{0}\n", restarts);
}

std::string headline(const Context& context, const VerifiedFact& fact) {
    const bool is_past = fact.kind == FactKind::kHeldAt || fact.kind == FactKind::kAbsentAt;
    const std::uint64_t height = (is_past ? fact.at : fact.height).value;
    if (context.chinese) {
        switch (fact.kind) {
            case FactKind::kReceipt:
                return fmt::format("：此回执已记入账本（账本序号 {}）", height);
            case FactKind::kHeld:
            case FactKind::kHeldAt:
                return fmt::format("：账本序号 {} 时账本存有此记录", height);
            case FactKind::kAbsent:
            case FactKind::kAbsentAt:
                return fmt::format("：账本序号 {} 时账本没有此记录", height);
            case FactKind::kCheckpoint:
                return fmt::format("：账本序号 {} 的区块已确定，可作为信任锚点", height);
        }
    }
    return fmt::format("  {} at height {}", name(fact.kind), fact.height.value);
}

std::string assumptions_text(const Context& context, const VerifiedFact& fact) {
    std::string text = context.say("\nThis assumes:\n", "\n前提：\n");
    text += fact.anchor_height.value == 0
                ? context.say("  the anchor is the genesis digest that you trust; network {0}\n",
                              "  锚点为您所信任的创世摘要；网络 {0}\n", fact.network)
                : context.say("  the anchor is the checkpoint that you gave; network {0}\n",
                              "  锚点为您给出的检查点；网络 {0}\n", fact.network);
    text += context.say(
        "  the anchor was made at {0}, {1}\n"
        "  validator set changes in between: {2}\n"
        "  fewer than a quorum of the keys of each of these sets were stolen\n",
        "  锚点时间：{0}，{1}\n"
        "  其间验证节点集合变更次数：{2}\n"
        "  历届验证节点中，密钥被盗者均未达法定人数\n",
        time_text(fact.anchor_time, context.zone), age_text(context, fact), fact.set_changes);
    text += restarts_text(context, fact.restarts);
    std::string signers;
    for (const auto& signer : fact.signers) {
        signers += signer + ' ';
    }
    text += context.say("  signed by {0}({1}/{2})\n", "  签名方：{0}({1}/{2})\n", signers,
                        fact.signers.size(), fact.validators);
    return text + demo_warning(context, fact.chain);
}

std::string fact_text(Context& context, const VerifiedFact& fact) {
    wire::Genesis standard_lists;
    SANQUAN_ASSERT(load_code_lists({}, standard_lists).has_value());
    context.directory().stay_offline(fact.chain.id, standard_lists);
    return paint(context, 'g', context.say("VERIFIED", "验证通过")) + headline(context, fact) +
           '\n' + record_text(context, fact_json(context, fact), 2) +
           voucher_limits(context, fact) + assumptions_text(context, fact);
}

std::string proven_trade_text(const Context& context, const VerifiedTrade& trade) {
    return paint(context, 'g', context.say("VERIFIED", "验证通过")) + context.say("  ", "：") +
           trade_sentence(context, trade) + '\n' + trade_details(context, trade) +
           context.say("  Names and title are as the ledger held them on {0}.\n",
                       "  名称和标题以 {0} 的账本记录为准。\n",
                       date_text(trade.basis.time, context.zone));
}

// What the reader trusts: a chain id, or a block with the file that brings its bytes.
struct Trusted {
    ChainId genesis;
    std::optional<Anchor> anchor;
    Bytes checkpoint;

    [[nodiscard]] Result<VerifiedFact> check(ByteView voucher) const {
        return anchor ? verify_voucher(*anchor, checkpoint, voucher)
                      : verify_voucher(genesis, voucher);
    }
};

Result<ChainId> parse_genesis(Context& context, const std::string& digest) {
    if (digest.empty()) {
        const auto profile = context.profile();
        if (!profile) {
            return fail(Code::kBadRequest,
                        context.say("specify a trust anchor: --genesis-digest DIGEST, or --anchor "
                                    "HEIGHT:DIGEST --checkpoint FILE",
                                    "请说明所信任的锚点：--genesis-digest 摘要，或 --anchor "
                                    "高度:摘要 --checkpoint 文件"));
        }
        return (*profile)->chain.id;
    }
    const auto bytes = from_hex(digest);
    const auto chain = bytes ? ChainId::from_bytes(*bytes) : fail(Code::kBadHex);
    if (!chain) {
        return fail(Code::kBadRequest, "--genesis-digest: 64 lower-case hexadecimal digits");
    }
    return *chain;
}

Result<Anchor> parse_anchor(const std::string& text) {
    const auto colon = text.find(':');
    const auto height = parse_whole<std::uint64_t>(text.substr(0, colon)).value_or(0);
    const auto bytes =
        colon != std::string::npos ? from_hex(text.substr(colon + 1)) : fail(Code::kBadHex);
    const auto digest = bytes ? BlockDigest::from_bytes(*bytes) : fail(Code::kBadHex);
    if (height == 0 || !digest) {
        return fail(Code::kBadRequest,
                    "--anchor: HEIGHT:DIGEST, as `sanquan prove checkpoint` prints it");
    }
    Anchor anchor;
    anchor.height.value = height;
    anchor.digest = *digest;
    return anchor;
}

Result<Trusted> read_trusted(Context& context, const VerifyFlags& flags) {
    Trusted trusted;
    if (flags.anchor.empty()) {
        if (!flags.checkpoint.empty()) {
            return fail(Code::kBadRequest, "--checkpoint requires --anchor");
        }
        SANQUAN_TRY_ASSIGN(trusted.genesis, parse_genesis(context, flags.genesis));
        return trusted;
    }
    SANQUAN_TRY_ASSIGN(trusted.anchor, parse_anchor(flags.anchor));
    if (flags.checkpoint.empty()) {
        return fail(Code::kBadRequest,
                    "--anchor needs --checkpoint FILE: the digest's block, from `sanquan prove "
                    "checkpoint`");
    }
    SANQUAN_TRY_ASSIGN(trusted.checkpoint, read_whole_file(flags.checkpoint, kVoucherBytesMax));
    return trusted;
}

std::string plain_name(const std::string& file) {
    return std::filesystem::path(file).filename().string();
}

json::object trust_assumptions(const TrustChain& trust) {
    json::object object;
    object["anchor"] = "genesis " + trust.chain.id.hex();
    object["anchor_height"] = "0";
    object["anchor_time_ms"] = std::to_string(trust.genesis_time.value);
    object["epoch"] = std::to_string(trust.sets.back().epoch.value);
    object["set_changes"] = trust.sets.size() - 1;
    object["restarts"] = trust.restarts;
    object["sentence"] =
        trust.sets.size() == 1
            ? "the set of epoch 0 stands in the genesis whose digest is given"
            : assumption_sentence(0, trust.sets[trust.sets.size() - 2].epoch.value, trust.restarts);
    return object;
}

std::string trust_text(const Context& context, const TrustChain& trust) {
    std::string text =
        paint(context, 'g', context.say("VERIFIED", "验证通过")) +
        context.say("  trust file of network {0}\n", "  信任文件，网络 {0}\n", trust.network);
    for (const auto& set : trust.sets) {
        text += context.say("  epoch {0}:", "  纪元 {0}:", set.epoch.value);
        for (const auto& validator : set.validators) {
            text += " " + validator.name;
        }
        text += '\n';
    }
    text += context.say(
        "This assumes:\n"
        "  the anchor is the genesis digest that you trust; made at {0}\n"
        "  validator set changes: {1}\n",
        "前提：\n"
        "  锚点为您所信任的创世摘要；锚点时间：{0}\n"
        "  验证节点集合变更次数：{1}\n",
        format_rfc3339(static_cast<std::int64_t>(trust.genesis_time.value / 1'000)),
        trust.sets.size() - 1);
    if (trust.sets.size() > 1) {
        text += context.say(
            "  fewer than a quorum of the keys of each set before the last were stolen\n",
            "  除最后一届外，历届验证节点中密钥被盗者均未达法定人数\n");
    }
    return text + restarts_text(context, trust.restarts);
}

// The refusal of `file`, whose bytes are `content`, in the words of who gave the wrong file or the wrong digest.
tl::unexpected<Error> refuse_file(const Context& context, const Trusted& trusted,
                                  const std::string& file, const Bytes& content,
                                  const Error& error) {
    const std::string head = plain_name(file) + ": ";
    if (const unsigned format = trade::newer_voucher_format(content); format != 0) {
        return fail(
            Code::kUnsupported,
            head + context.say("its format {0} is newer than this program, so nothing was "
                               "verified; upgrade sanquan",
                               "该凭证采用较新的第 {0} 版格式，本程序无法验证；请升级 sanquan",
                               format));
    }
    if (error.code == Code::kGenesisInvalid) {
        return fail(
            Code::kWrongChain,
            head + (trusted.anchor
                        ? context.say("it belongs to a different chain than the anchor",
                                      "与锚点不属于同一条链")
                        : context.say("it belongs to a different chain than the genesis digest {0}",
                                      "所属的链与此创世摘要不符：{0}", trusted.genesis.hex())));
    }
    static constexpr std::array kUnreadable = {Code::kBadEncoding, Code::kNotCanonical,
                                               Code::kUnknownField, Code::kTooDeep, Code::kBadUtf8};
    if (content.empty() ||
        std::find(kUnreadable.begin(), kUnreadable.end(), error.code) != kUnreadable.end()) {
        return fail(
            Code::kBadEncoding,
            head + (trusted.anchor
                        ? context.say("it or the checkpoint file is not a voucher, or has been "
                                      "truncated or altered",
                                      "该文件或检查点文件不是凭证，或已被截断或改动")
                        : context.say("it is not a voucher, or has been truncated or altered",
                                      "不是凭证，或已被截断或改动")));
    }
    return fail(error.code, head + error.context);
}

// A trust file makes no claim of its own: it shows who may certify what, from genesis on.
Status verify_trust_file(Context& context, const Trusted& trusted, const std::string& file,
                         const Bytes& content, const std::string& head) {
    if (trusted.anchor) {
        return fail(Code::kBadRequest,
                    plain_name(file) +
                        ": a trust file starts at genesis, not at an anchor: give "
                        "--genesis-digest DIGEST instead of --anchor");
    }
    const auto trust = verify_trust(trusted.genesis, content);
    if (!trust) {
        return refuse_file(context, trusted, file, content, trust.error());
    }
    json::array sets;
    for (const auto& set : trust->sets) {
        json::array names;
        for (const auto& validator : set.validators) {
            names.push_back(json::string(validator.name));
        }
        sets.push_back(
            {{"epoch", std::to_string(set.epoch.value)}, {"validators", std::move(names)}});
    }
    json::object body;
    body["verified"] = true;
    body["file"] = file;
    body["kind"] = "trust";
    body["sets"] = std::move(sets);
    body["assumptions"] = trust_assumptions(*trust);
    body["network"] = trust->network;
    body["profile"] = profile_text(trust->chain);
    show(context, body, head + trust_text(context, *trust) + demo_warning(context, trust->chain));
    return {};
}

// `claim` is the member that says what was proven.
json::object verified_json(const std::string& file, std::string_view claim, json::object proven,
                           const VerifiedFact& fact) {
    json::object body;
    body["verified"] = true;
    body["file"] = file;
    body[claim] = std::move(proven);
    body["assumptions"] = assumptions_json(fact);
    body["network"] = fact.network;
    body["profile"] = profile_text(fact.chain);
    return body;
}

Status show_verified(Context& context, const Trusted& trusted, const std::string& file,
                     const Bytes& voucher, const std::string& head) {
    if (is_trade_voucher(voucher)) {
        const auto trade =
            verify_trade_voucher(voucher, [&](ByteView part) { return trusted.check(part); });
        if (!trade) {
            return refuse_file(context, trusted, file, voucher, trade.error());
        }
        show(context, verified_json(file, "trade", trade_json(context, *trade), trade->basis),
             head + proven_trade_text(context, *trade) + assumptions_text(context, trade->basis));
        return {};
    }
    if (trade::is_edition_voucher(voucher)) {
        const auto proven = trade::verify_edition_voucher(
            voucher, [&](ByteView part) { return trusted.check(part); });
        if (!proven) {
            return refuse_file(context, trusted, file, voucher, proven.error());
        }
        json::object body =
            verified_json(file, "trade", trade_json(context, proven->trade), proven->basis);
        body["edition"] = proven_edition_json(proven->edition);
        show(context, body,
             head + proven_trade_text(context, proven->trade) +
                 edition_details(context, proven->edition) +
                 assumptions_text(context, proven->basis));
        return {};
    }
    const auto fact = trusted.check(voucher);
    if (!fact) {
        return is_trust_file(voucher) ? verify_trust_file(context, trusted, file, voucher, head)
                                      : refuse_file(context, trusted, file, voucher, fact.error());
    }
    show(context, verified_json(file, "fact", fact_json(context, *fact), *fact),
         head + fact_text(context, *fact));
    return {};
}

Status verify_one(Context& context, const Trusted& trusted, const std::string& file,
                  const Bytes& voucher, bool only) {
    // Of several files each says the whole fact: what is proved, and of which kind of chain.
    const std::string head = only ? std::string() : plain_name(file) + ":\n";
    if (const Status status = show_verified(context, trusted, file, voucher, head); !status) {
        report(context, status.error());
        context.exit = ExitCode::kRefused;
    }
    return {};
}

Status show_verified_right(Context& context, const Trusted& trusted, const std::string& file,
                           const Bytes& page, const std::optional<PaperSigner>& signer) {
    SANQUAN_TRY_ASSIGN(const auto vouchers, enclosed_vouchers(page));
    SANQUAN_TRY_ASSIGN(RightClaim claim, read_right_claim(page));
    claim.signer = signer;
    std::vector<VerifiedFact> facts;
    for (const Bytes& voucher : vouchers) {
        SANQUAN_TRY_ASSIGN(VerifiedFact fact, trusted.check(voucher));
        facts.push_back(std::move(fact));
    }
    SANQUAN_TRY_ASSIGN(const RightReading reading, read_right(context, claim, facts));
    if (signer) {
        facts.push_back(signer->basis);
    }
    const auto basis = std::ranges::max_element(facts, {}, &VerifiedFact::certified_height);
    show(context, verified_json(file, "right", right_reading_json(claim, reading), *basis),
         paint(context, signer && reading.is_supported ? 'g' : 'y',
               signer ? context.say("VERIFIED  {0}", "验证通过：{0}", plain_name(file))
                      : context.say("UNSIGNED, ONLY ITS RECORDS VERIFIED  {0}",
                                    "未签署，仅记录验证通过：{0}", plain_name(file))) +
             '\n' + right_words(context, signer ? "signed" : "unsigned", {reading.issuer}) + '\n' +
             right_reading_text(context, reading) + assumptions_text(context, *basis));
    return {};
}

Status verify_cover_sheet(Context& context, const Trusted& trusted, const std::string& file,
                          const Bytes& page) {
    const auto vouchers = enclosed_vouchers(page);
    const auto refuse = [&](const tl::unexpected<Error>& refusal) {
        report(context, refusal.value());
        context.exit = ExitCode::kRefused;
        return Status();
    };
    if (!vouchers) {
        return refuse(refuse_file(context, trusted, file, page, vouchers.error()));
    }
    if (vouchers->empty()) {
        return refuse(fail(
            Code::kBadEncoding,
            plain_name(file) + ": " +
                context.say(
                    "this page encloses no voucher, so there is nothing to check. A month's page "
                    "with a zero balance may have none; an auditor can make one that has",
                    "本页未附凭证，没有可验证的内容。余额为零的月度账单可能不附凭证，可请审计方出"
                    "具")));
    }
    auto signer = verify_paper_seal(page, [&](ByteView part) { return trusted.check(part); });
    if (!signer) {
        if (signer.error().context.empty()) {
            signer.error().context = context.say(
                "this is not the proof that was signed: something was changed, added or removed",
                "证明与签署时不一致：内容已被改动、增加或删除");
        }
        return refuse(refuse_file(context, trusted, file, page, signer.error()));
    }
    if (!*signer || !is_right_proof(page)) {
        std::cerr << context.say(
            "Only the enclosed vouchers are checked, not the text of the cover sheet.\n",
            "仅验证文件内的凭证，封面上的文字不在验证范围内。\n");
    }
    if (is_right_proof(page)) {
        const Status shown = show_verified_right(context, trusted, file, page, *signer);
        return shown ? shown : refuse(refuse_file(context, trusted, file, page, shown.error()));
    }
    for (const Bytes& voucher : *vouchers) {
        SANQUAN_TRY(verify_one(context, trusted, file, voucher, /*only=*/false));
    }
    return {};
}

void show_case_file(Context& context, const Trusted& trusted, const std::string& file,
                    const Bytes& page) {
    const auto found =
        verify_case_file(context, page, [&](ByteView part) { return trusted.check(part); });
    if (!found) {
        report(context, refuse_file(context, trusted, file, page, found.error()).value());
        context.exit = ExitCode::kRefused;
        return;
    }
    show(context, verified_json(file, "case", found->json, found->basis),
         plain_name(file) + ":\n" + found->text + assumptions_text(context, found->basis));
}

Status verify_files(Context& context, const VerifyFlags& flags) {
    SANQUAN_TRY_ASSIGN(const Trusted trusted, read_trusted(context, flags));
    for (const auto& file : flags.files) {
        SANQUAN_TRY_ASSIGN(const Bytes content, read_whole_file(file, kCaseFileBytesMax));
        if (is_case_file(content)) {
            show_case_file(context, trusted, file, content);
            continue;
        }
        if (content.size() > kVoucherBytesMax) {
            return fail(Code::kTooLong, plain_name(file));
        }
        SANQUAN_TRY(is_cover_sheet(content)
                        ? verify_cover_sheet(context, trusted, file, content)
                        : verify_one(context, trusted, file, content, flags.files.size() == 1));
    }
    return {};
}

}  // namespace

void add_verify_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<VerifyFlags>();
    auto* verifier = app.add_command(
        "verify", "Verify vouchers offline, without a node or network",
        "离线验证凭证：无需节点和网络",
        "sanquan verify sale.voucher --genesis-digest d9d9…\n"
        "  sanquan prove checkpoint -o today.checkpoint\n"
        "  sanquan verify sale.voucher --anchor 120:3fa9… --checkpoint today.checkpoint");
    verifier->add_options({
        {"file", &flags->files, "Vouchers, cover sheets, checkpoints or trust files",
         "凭证、凭证封面、检查点或信任文件", mandatory()},
        {"--genesis-digest", &flags->genesis, "Chain id that you trust (default: the profile's)",
         "所信任的链编号（默认取配置）"},
        {"--anchor", &flags->anchor, "HEIGHT:DIGEST of a later block to trust instead of genesis",
         "代替创世摘要作为锚点的区块，格式为 高度:摘要", not_with("--genesis-digest")},
        {"--checkpoint", &flags->checkpoint, "File of that block, from `sanquan prove checkpoint`",
         "该区块的文件，由 `sanquan prove checkpoint` 得到"},
    });
    on_call(verifier, context, [&context, flags] { return verify_files(context, *flags); });
}

}  // namespace sanquan::cli
