// `sanquan prove trade | edition | receipt | state | rights | trust | checkpoint`: files that `sanquan verify` checks offline.
#include <fmt/core.h>

#include <algorithm>
#include <boost/json/array.hpp>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <iostream>
#include <map>
#include <set>

#include "client/cli/proofs/commands.h"
#include "client/cli/proofs/cover_sheet.h"
#include "client/cli/proofs/edition_proof.h"
#include "client/cli/proofs/right_proof.h"
#include "client/cli/proofs/trade_proof.h"
#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"
#include "client/support/aliases.h"
#include "client/support/answer.h"
#include "client/support/error_text.h"
#include "client/support/pages.h"
#include "client/support/patience.h"
#include "client/support/reader.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/support/write_file.h"
#include "client/trade/voucher.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/canonical.h"
#include "ledger/proof/trust.h"
#include "ledger/proof/voucher.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

struct ProveFlags {
    std::string first;  // trade, transaction id, state key or asset
    std::string reference;
    std::string holder;
    std::string at;
    std::string as;
    std::string out;
    bool html = false;
};

// Says what was written and how a stranger checks it.
Status tell(Context& context, const std::string& file, std::size_t bytes,
            std::string_view files_within = "", const VerifiedTrade* trade = nullptr,
            const wire::EditionRecord* edition = nullptr) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    json::object object{{"file", file}, {"bytes", bytes}};
    std::string sentence;
    if (trade != nullptr) {
        object["trade"] = trade_json(context, *trade);
        sentence = trade_sentence(context, *trade) + '\n';
    }
    if (edition != nullptr) {
        object["edition"] = proven_edition_json(*edition);
        sentence += edition_details(context, *edition);
    }
    show(context, object,
         sentence +
             context.say("{0}  {1} bytes\nAnyone can check it offline:\n",
                         "{0}  {1} 字节\n任何人可离线验证：\n", file, bytes) +
             fmt::format("  sanquan verify {}{} --genesis-digest {}\n", shell_word(file),
                         files_within, profile->chain.id.hex()));
    return {};
}

// Whether a verified fact answers the question; the server may lie, or have been asked by another name.
using Answers = std::function<bool(const VerifiedFact&)>;

// The fact of a voucher from a server, which proves what was asked and of this chain.
Result<VerifiedFact> check_answer(const client::Profile& profile, const Bytes& file,
                                  const Answers& answers) {
    SANQUAN_TRY_ASSIGN(VerifiedFact fact, verify_voucher(profile.chain.id, file));
    if (!answers(fact)) {
        return fail(
            Code::kProofInvalid,
            fmt::format("the node's voucher does not match the request: it shows {} at height {}",
                        name(fact.kind), fact.height.value));
    }
    return fact;
}

Answers is_receipt_of(const std::string& id) {
    return [id](const VerifiedFact& fact) {
        const auto receipt = fact.kind == FactKind::kReceipt
                                 ? decode<wire::Receipt>(fact.receipt, kVoucherBytesMax)
                                 : fail(Code::kProofInvalid);
        return receipt && to_hex(receipt->transaction_id()) == id;
    };
}

Answers is_of_key(const std::string& key, const std::string& at) {
    return [key, at](const VerifiedFact& fact) {
        const bool now = fact.kind == FactKind::kHeld || fact.kind == FactKind::kAbsent;
        const bool past = fact.kind == FactKind::kHeldAt || fact.kind == FactKind::kAbsentAt;
        return fact.key == key && (at.empty() ? now : past && std::to_string(fact.at.value) == at);
    };
}

std::string state_target(const std::string& key, const std::string& at) {
    return "/v1/proofs/state?key=" + client::percent_encode(key) + (at.empty() ? "" : "&at=" + at);
}

Status prove(Context& context, const ProveFlags& flags, const std::string& target,
             const Answers& answers) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    const auto fetch = [&](const std::string& path, const Answers& wanted) -> Result<Enclosure> {
        SANQUAN_TRY_ASSIGN(Bytes voucher, ledger.get_file(path));
        SANQUAN_TRY_ASSIGN(VerifiedFact fact, check_answer(*profile, voucher, wanted));
        return Enclosure{std::move(voucher), std::move(fact)};
    };
    const auto fetch_record = [&](const std::string& key) {
        const std::string at = key.starts_with("grant/") ? flags.at : "";
        return fetch(state_target(key, at), is_of_key(key, at));
    };
    SANQUAN_TRY_ASSIGN(const Enclosure subject, fetch(target, answers));
    Bytes file = subject.voucher;
    if (flags.html) {
        auto enclosures = gather_enclosures(context, subject, fetch_record);
        // Only a checkpoint proves the date of a past height.
        if (!flags.at.empty() && enclosures.size() < kEnclosuresMax) {
            const auto block =
                fetch("/v1/proofs/checkpoint?at=" + flags.at, [&](const VerifiedFact& fact) {
                    return fact.kind == FactKind::kCheckpoint && fact.height == subject.fact.at;
                });
            if (block) {
                enclosures.push_back(*block);
            }
        }
        file = make_cover_sheet(context, enclosures);
    }
    if (subject.fact.key.starts_with("right/") && !context.json) {
        std::cerr << voucher_limits(context, subject.fact);
    }
    SANQUAN_TRY(replace_file(flags.out, file));
    return tell(context, flags.out, file.size());
}

Status prove_trade(Context& context, const ProveFlags& flags) {
    if (flags.first.empty() == flags.reference.empty()) {
        return fail(Code::kBadRequest,
                    context.say("give either the trade's id or --reference; list your trades: "
                                "sanquan trades --as ORGANISATION",
                                "请给出交易编号或 --reference，二者择一；查看本机构的交易："
                                "sanquan trades --as ORGANISATION"));
    }
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    const ChainId& chain = profile->chain.id;
    SANQUAN_TRY_ASSIGN(const trade::ProvenTrade proven,
                       flags.first.empty()
                           ? trade::fetch_referenced_trade(ledger, chain, flags.reference)
                           : trade::fetch_trade_voucher(ledger, chain, flags.first));
    const Bytes file =
        flags.html ? make_cover_sheet(context, proven.trade, proven.file) : proven.file;
    SANQUAN_TRY(replace_file(flags.out, file));
    return tell(context, flags.out, file.size(), "", &proven.trade);
}

Status prove_edition(Context& context, const ProveFlags& flags, const EditionWish& wish) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    SANQUAN_TRY_ASSIGN(const ProvenEdition proven,
                       fetch_edition_voucher(context, ledger, profile->chain.id, wish));
    SANQUAN_TRY(replace_file(flags.out, proven.file));
    return tell(context, flags.out, proven.file.size(), "", &proven.verified.trade,
                &proven.verified.edition);
}

Status prove_trust(Context& context, const ProveFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    SANQUAN_TRY_ASSIGN(const Bytes file, ledger.get_file("/v1/proofs/trust"));
    SANQUAN_TRY(verify_trust(profile->chain.id, file));
    SANQUAN_TRY(replace_file(flags.out, file));
    return tell(context, flags.out, file.size());
}

// The height before the head: the newest whose state can be proven.
Result<std::string> newest_provable(client::LedgerClient& ledger) {
    SANQUAN_TRY_ASSIGN(const auto status, ledger.get("/v1/status"));
    const auto height = member_number(status, "height");
    if (height < 2) {
        return fail(Code::kNotSealed, "the head is " + std::to_string(height));
    }
    return std::to_string(height - 1);
}

// Who could use an asset: one voucher for every record that the answer rests on, into a folder. Which records those are
// is the node's word alone.
Status prove_all_rights(Context& context, const ProveFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    std::string at = flags.at;
    if (at.empty()) {
        SANQUAN_TRY_ASSIGN(at, newest_provable(ledger));
    }
    // Nothing is written before all is fetched, so that a failure leaves no partial folder.
    std::map<std::string, Bytes> files;
    std::set<std::string> hidden;
    std::string cursor;
    do {
        SANQUAN_TRY_ASSIGN(
            const auto answer,
            get_page(ledger, "/v1/rights?asset=" + client::percent_encode(flags.first) +
                                 "&at=" + at + (cursor.empty() ? "" : "&cursor=" + cursor)));
        for (const auto& entry : answer.at("proof_keys").as_array()) {
            const std::string key(entry.as_string());
            auto fetched = ask_patiently([&] { return ledger.get_file(state_target(key, at)); });
            if (!fetched && fetched.error().code == Code::kForbidden) {
                hidden.insert(key);
                continue;
            }
            SANQUAN_TRY_ASSIGN(Bytes file, std::move(fetched));
            SANQUAN_TRY(check_answer(*profile, file, is_of_key(key, at)));
            std::string name = key + ".voucher";
            std::replace(name.begin(), name.end(), '/', '_');
            files[name] = std::move(file);
        }
        cursor = member_text(answer, "next_cursor");
    } while (!cursor.empty());
    if (files.empty()) {
        return fail(
            Code::kForbidden,
            context.say(
                "the asset's other holders are hidden from you; name yourself as the holder",
                "该资产的其他持有方对您隐藏；请指定本机构为持有方"));
    }
    if (!hidden.empty()) {
        std::string& list = files["hidden.txt"] =
            context.say("Only an auditor can prove these records, or their absence:\n",
                        "以下记录（或其不存在）只能由审计方证明：\n");
        for (const std::string& key : hidden) {
            list += visible(key) + '\n';
        }
        std::cerr << context.say("Records whose proofs are hidden from you: {0}; see hidden.txt\n",
                                 "有 {0} 项记录的证明对您隐藏，详见 hidden.txt\n", hidden.size());
    }
    std::error_code error;
    std::filesystem::create_directories(flags.out, error);
    std::size_t bytes = 0;
    for (const auto& [name, file] : files) {
        SANQUAN_TRY(replace_file(std::filesystem::path(flags.out) / name, file));
        bytes += file.size();
    }
    std::cerr << context.say(
        "Each file proves one record. The files do not prove that the node listed every record of "
        "the asset. For one page about one holder: sanquan trace ASSET --holder PARTY -o "
        "proof.html\n",
        "每个文件证明一条记录，但不能证明节点已列出该资产的全部记录。如需单个持有方的单页证明，请用"
        "：sanquan trace ASSET --holder PARTY -o proof.html\n");
    return tell(context, flags.out, bytes, "/*.voucher");
}

// The signature of an audit node, by its key in the profile, added to a checkpoint of which `fact` was verified.
Result<Bytes> ask_auditor(const client::Profile& profile, const client::NodeAddress& node,
                          const std::string& target, const VerifiedFact& fact, const Bytes& file) {
    const auto bytes = from_hex(node.tls_pin);
    const auto pin = bytes ? SpkiHash::from_bytes(*bytes) : fail(Code::kBadHex);
    if (!pin) {
        return fail(Code::kKeyInvalid, "the profile has no tls_pin for this audit node");
    }
    client::LedgerClient auditor(profile.chain, {node});
    SANQUAN_TRY_ASSIGN(const Bytes signed_one, auditor.get_file(target));
    SANQUAN_TRY(check_answer(profile, signed_one, [&](const VerifiedFact& other) {
        return other.kind == FactKind::kCheckpoint && other.digest == fact.digest;
    }));
    return add_audit(file, signed_one, node.name, *pin);
}

// The node's checkpoint with the signatures of every audit node of the profile that can be reached.
Status prove_checkpoint(Context& context, const ProveFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    std::string at = flags.at;
    if (at.empty()) {
        SANQUAN_TRY_ASSIGN(at, newest_provable(ledger));
    }
    const std::string target = "/v1/proofs/checkpoint?at=" + at;
    SANQUAN_TRY_ASSIGN(const Bytes answer, ledger.get_file(target));
    // SECURITY: whoever answers may sign under any name with a key of its own.
    SANQUAN_TRY_ASSIGN(Bytes file, without_audits(answer));
    SANQUAN_TRY_ASSIGN(
        VerifiedFact fact, check_answer(*profile, file, [&](const VerifiedFact& shown) {
            return shown.kind == FactKind::kCheckpoint && std::to_string(shown.height.value) == at;
        }));
    for (const auto& node : profile->nodes) {
        if (!node.audit) {
            continue;
        }
        auto joined = ask_auditor(*profile, node, target, fact, file);
        if (joined) {
            file = *std::move(joined);
        } else {
            std::cerr << node.name << ": " << error_text(context, joined.error()) << '\n';
        }
    }
    SANQUAN_TRY_ASSIGN(fact, verify_voucher(profile->chain.id, file));
    SANQUAN_TRY(replace_file(flags.out, file));
    const std::string anchor = std::to_string(fact.height.value) + ":" + fact.digest.hex();
    json::array audits;
    for (const auto& audit : fact.audits) {
        audits.push_back(json::string(audit.node));
    }
    show(context,
         {{"file", flags.out},
          {"bytes", file.size()},
          {"anchor", anchor},
          {"audits", std::move(audits)}},
         context.say("{0}  audit signatures: {1}\nKeep this anchor; from now on:\n",
                     "{0}  审计签名：{1}\n请保存该锚点；此后可用：\n", flags.out,
                     fact.audits.size()) +
             fmt::format("  sanquan verify FILE --anchor {} --checkpoint {}\n", anchor,
                         shell_word(flags.out)));
    return {};
}

// Turns a date or a time in --at into a height.
Status resolve_at(Context& context, ProveFlags& flags) {
    if (!flags.at.empty()) {
        SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
        SANQUAN_TRY_ASSIGN(flags.at, provable_height(context, ledger, flags.at));
    }
    return {};
}

Subcommand* add_prover(Subcommand& prove_app, const char* name, const char* english,
                       const char* chinese, const char* examples,
                       const std::shared_ptr<ProveFlags>& flags) {
    auto* command = prove_app.add_command(name, english, chinese, examples);
    command->add_options({
        {"-o,--out", &flags->out, "Output file", "输出文件", mandatory()},
        {"--as", &flags->as, "Organisation to query as (alias or id)", "查询方机构（别名或编号）"},
    });
    return command;
}

void add_html_flag(Subcommand& command, ProveFlags& flags) {
    command.add_options({{"--html", &flags.html,
                          "Write a readable cover sheet that encloses the voucher, and vouchers "
                          "for its order, parties and dataset",
                          "输出可阅读的网页封面，内含该凭证及相关订单、机构和数据集的凭证"}});
}

void add_trade_proof(Subcommand& prover, Context& context) {
    const auto trade = std::make_shared<ProveFlags>();
    auto* command = add_prover(
        prover, "trade", "Prove one licence, sale or paid use, with names, title and price",
        "证明一笔许可、所有权转让或付费使用，附交易双方名称、标题和价格",
        "sanquan prove trade O-3fa9… --as data-exchange -o licence.voucher\n"
        "  sanquan prove trade 812.0.17.0 --as data-exchange --html -o sale.html\n"
        "  sanquan prove trade --reference PO-2026-17 --as data-exchange -o trade.voucher",
        trade);
    command->add_options({
        {"id", &trade->first, "An order, a transaction, or the id from `sanquan trades --wide`",
         "订单编号、提交编号，或 `sanquan trades --wide` 显示的流水号"},
        {"--reference", &trade->reference, "Find the trade by its reference instead",
         "改用业务编号查找"},
    });
    add_html_flag(*command, *trade);
    on_call(command, context, [&context, trade] { return prove_trade(context, *trade); });
}

void add_edition_proof(Subcommand& prover, Context& context) {
    const auto flags = std::make_shared<ProveFlags>();
    const auto wish = std::make_shared<EditionWish>();
    auto* command = add_prover(
        prover, "edition", "Prove a purchase together with one edition's date and fingerprint",
        "证明一笔购买，并附某一版次的日期和指纹",
        "sanquan prove edition 530000S0100000001S 12 --as lake-ferry -o edition-12.voucher", flags);
    command->add_options({
        {"asset", &wish->asset, "Asset code", "资产编码", mandatory()},
        {"number", &wish->number, "The edition's number", "版次编号", mandatory(),
         from_to(1U, UINT32_MAX - 1)},
        {"--order", &wish->order,
         "The purchase (default: your first order that includes the edition)",
         "订单编号（默认为本方最早包含该版次的订单）"},
    });
    on_call(command, context,
            [&context, flags, wish] { return prove_edition(context, *flags, *wish); });
}

void add_receipt_proof(Subcommand& prover, Context& context) {
    const auto receipt = std::make_shared<ProveFlags>();
    auto* command =
        add_prover(prover, "receipt", "Prove that a receipt is on the ledger", "证明回执已记入账本",
                   "sanquan prove receipt 3fa9… --as data-exchange -o sale.voucher\n"
                   "  sanquan prove receipt 3fa9… --as data-exchange --html -o sale.html",
                   receipt);
    command->add_options({{"id", &receipt->first, "Transaction id", "提交编号", mandatory()}});
    add_html_flag(*command, *receipt);
    on_call(command, context, [&context, receipt] {
        return prove(context, *receipt, "/v1/proofs/receipt/" + receipt->first,
                     is_receipt_of(receipt->first));
    });
}

void add_state_proof(Subcommand& prover, Context& context) {
    const auto state = std::make_shared<ProveFlags>();
    auto* command = add_prover(
        prover, "state", "Prove a state key's value or absence, now or at a given height",
        "证明状态键的值或其不存在（当前或某高度）",
        "sanquan prove state role/X-DATA-EXCHANGE/exchange -o role.voucher\n"
        "  sanquan prove state asset/530000S0100000001S --at 120 -o asset.voucher",
        state);
    command->add_options({{"key", &state->first, "State key, such as asset/530000S0100000001S",
                           "状态键，如 asset/530000S0100000001S", mandatory()}});
    add_html_flag(*command, *state);
    command->add_options(
        {{"--at", &state->at, "Height, time, or the end of a date", "高度、时间，或某日结束时"}});
    on_call(command, context, [&context, state]() -> Status {
        SANQUAN_TRY(resolve_at(context, *state));
        return prove(context, *state, state_target(state->first, state->at),
                     is_of_key(state->first, state->at));
    });
}

void add_rights_proof(Subcommand& prover, Context& context) {
    const auto rights = std::make_shared<ProveFlags>();
    auto* command = add_prover(
        prover, "rights", "Prove which rights to an asset a holder was granted, if any",
        "证明某方对资产获得过（或从未获得）的授权",
        "sanquan prove rights 530000S0100000001S platform-company --at 120 --as regulator -o "
        "had.voucher\n"
        "  sanquan prove rights 530000S0100000001S --at 120 --as regulator -o rights-120\n"
        "  sanquan verify rights-120/*.voucher",
        rights);
    command->add_options({
        {"asset", &rights->first, "Asset code", "资产编码", mandatory()},
        {"holder", &rights->holder,
         "Organisation (alias or id); omit it to write every holder's records to the --out folder, "
         "one per file",
         "机构（别名或编号）；省略则为全部机构，每条记录一个文件，写入 --out 目录"},
    });
    add_html_flag(*command, *rights);
    command->add_options(
        {{"--at", &rights->at, "Height, time, or the end of a date", "高度、时间，或某日结束时"}});
    on_call(command, context, [&context, rights]() -> Status {
        if (rights->holder.empty() && rights->html) {
            return fail(
                Code::kBadRequest,
                context.say("--html needs a holder: sanquan prove rights ASSET HOLDER --html",
                            "--html 须指定持有方：sanquan prove rights ASSET HOLDER --html"));
        }
        SANQUAN_TRY(resolve_at(context, *rights));
        if (rights->holder.empty()) {
            return prove_all_rights(context, *rights);
        }
        SANQUAN_TRY_ASSIGN(const std::string holder, organisation_named(context, rights->holder));
        const std::string key = "right/" + rights->first + "/" + holder;
        return prove(context, *rights, state_target(key, rights->at), is_of_key(key, rights->at));
    });
}

void add_anchor_proofs(Subcommand& prover, Context& context) {
    const auto trust = std::make_shared<ProveFlags>();
    auto* command =
        add_prover(prover, "trust", "Fetch the chain of validator sets since genesis",
                   "获取自创世起历届验证节点的更替证明",
                   "sanquan prove trust -o trust.file && sanquan verify trust.file", trust);
    on_call(command, context, [&context, trust] { return prove_trust(context, *trust); });
    const auto checkpoint = std::make_shared<ProveFlags>();
    command =
        add_prover(prover, "checkpoint",
                   "Fetch a final block to use as an anchor, with the audit nodes' signatures",
                   "获取可作为信任锚点的已确定区块，附审计节点签名",
                   "sanquan prove checkpoint -o today.checkpoint", checkpoint);
    command->add_options(
        {{"--at", &checkpoint->at, "Height, time, or the end of a date (default: the newest)",
          "高度、时间，或某日结束时（默认最新）"}});
    on_call(command, context, [&context, checkpoint]() -> Status {
        SANQUAN_TRY(resolve_at(context, *checkpoint));
        return prove_checkpoint(context, *checkpoint);
    });
}

}  // namespace

void add_prove_command(Subcommand& app, Context& context) {
    auto* prover = app.add_group("prove", "Fetch a voucher that anyone can verify offline",
                                 "取得任何人都可离线验证的凭证",
                                 "sanquan prove receipt 3fa9… --as data-exchange -o sale.voucher\n"
                                 "  sanquan prove rights 530000S0100000001S X-STRANGER --at 120 "
                                 "--as sector-authority -o none.voucher\n"
                                 "  sanquan verify none.voucher");
    add_trade_proof(*prover, context);
    add_edition_proof(*prover, context);
    add_receipt_proof(*prover, context);
    add_state_proof(*prover, context);
    add_rights_proof(*prover, context);
    add_anchor_proofs(*prover, context);
}

}  // namespace sanquan::cli
