// `sanquan asset provenance`: where data came from and where it went.

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <cctype>
#include <cstdint>
#include <filesystem>
#include <iostream>
#include <set>

#include "client/api/answers.h"
#include "client/cli/queries/commands.h"
#include "client/cli/queries/provenance_graph.h"
#include "client/cli/shell/record_text.h"
#include "client/support/answer.h"
#include "client/support/pages.h"
#include "client/support/read_file.h"
#include "client/support/reader.h"
#include "client/support/visible.h"
#include "ledger/model/asset_code.h"
#include "ledger/proof/voucher.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

constexpr std::size_t kContentDigestDigits = 64;

// Finds the assets that something stands for, among the records that the caller may read.
class AssetFinder {
  public:
    AssetFinder(Context& context, client::LedgerClient& ledger, bool is_member)
        : context_(context), ledger_(ledger), is_member_(is_member) {}

    Result<std::string> find(const std::string& subject) {
        std::string digest = subject;
        std::ranges::transform(digest, digest.begin(), [](unsigned char letter) {
            return static_cast<char>(std::tolower(letter));
        });
        std::error_code ignored;
        if (digest.size() == kContentDigestDigits && from_hex(digest)) {
            SANQUAN_TRY(by_digest(digest));
        } else if (!parse_asset_code(subject) &&
                   std::filesystem::is_regular_file(subject, ignored)) {
            SANQUAN_TRY(by_voucher_file(subject));
        } else {
            SANQUAN_TRY(by_id(subject));
            return assets_.empty() ? subject
                                   : *assets_.begin();  // the node says what is wrong with a code
        }
        if (assets_.empty()) {
            return fail(Code::kNotFound,
                        context_.say("{0} leads to no asset that you may see; ask with --as ORG as "
                                     "a party or an auditor",
                                     "{0}：未找到可查看的资产；请用 --as 以当事方或审计方身份查询",
                                     subject));
        }
        if (assets_.size() == 1) {
            return *assets_.begin();
        }
        std::string choices = context_.say(
            "{0} leads to several assets; choose one:", "{0} 对应多个资产，请选择其一：", subject);
        for (const std::string& asset : assets_) {
            choices.append(" ").append(asset);
        }
        return fail(Code::kBadRequest, choices);
    }

  private:
    Status by_id(const std::string& id) {
        const std::string table = id.starts_with("O-")   ? "order/"
                                  : id.starts_with("V-") ? "voucher/"
                                  : id.starts_with("G-") ? "grant/"
                                                         : "";
        if (!table.empty()) {
            SANQUAN_TRY_ASSIGN(const auto answer,
                               api::RecordPage::read(ledger_.get(
                                   "/v1/records?key=" + client::percent_encode(table + id))));
            for (const api::RecordEntry& found : answer.records()) {
                assets_.insert(member_text(found.record().json(), "asset"));
            }
        } else if (parse_asset_code(id)) {
            assets_.insert(id);
        }
        return {};
    }

    // Deliveries come first, because anybody can register somebody else's digest.
    Status by_digest(const std::string& digest) {
        if (is_member_) {
            PageWalk orders{"/v1/market/orders?delivered=" + digest + "&", SIZE_MAX};
            SANQUAN_TRY(walk_pages(context_, ledger_, orders, &api::OrderPage::orders,
                                   [&](const auto& order) { assets_.insert(order.asset()); }));
        }
        PageWalk assets{"/v1/assets?content=" + digest + "&", SIZE_MAX};
        return assets_.empty()
                   ? walk_pages(context_, ledger_, assets, &api::AssetPage::assets,
                                [&](const auto& asset) { assets_.insert(asset.code()); })
                   : Status();
    }

    Status by_voucher_file(const std::string& file) {
        SANQUAN_TRY_ASSIGN(const auto* profile, context_.profile());
        SANQUAN_TRY_ASSIGN(const Bytes voucher, read_whole_file(file, kVoucherBytesMax));
        const auto verified = verify_voucher(profile->chain.id, voucher);
        if (!verified) {
            return fail(
                verified.error().code,
                context_.say(
                    "{0} is not a valid voucher of this network; for a data file, give its digest",
                    "{0} 不是本网络的有效凭证；若为数据文件，请提供其哈希值", file));
        }
        const VerifiedFact& fact = *verified;
        const json::value proven = fact.kind == FactKind::kReceipt
                                       ? decoded_receipt(fact.receipt)
                                       : decoded_record(fact.key, fact.value);
        if (const json::object* record = proven.if_object()) {
            SANQUAN_TRY(by_id(member_text(*record, "asset")));
            for (const json::object& result : member_objects(*record, "results")) {
                SANQUAN_TRY(by_id(member_text(result, "subject")));
            }
        }
        const std::string rest = fact.key.substr(fact.key.find('/') + 1);
        return assets_.empty() ? by_id(rest.substr(0, rest.find('/'))) : Status();
    }

    Context& context_;
    client::LedgerClient& ledger_;
    bool is_member_;
    std::set<std::string> assets_;
};

}  // namespace

Status show_provenance(Context& context, const std::string& subject, const std::string& as,
                       const std::string& format) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, as));
    SANQUAN_TRY_ASSIGN(const std::string code,
                       AssetFinder(context, ledger, !as.empty()).find(subject));
    SANQUAN_TRY_ASSIGN(const auto answer,
                       api::Provenance::read(get_page(
                           ledger, "/v1/assets/" + client::percent_encode(code) + "/provenance")));
    SANQUAN_TRY_ASSIGN(const auto graph, make_provenance_graph(answer));
    if (answer.has_history_lost()) {
        context.warn(
            context.say("warning: HISTORY_LOST: payments before block {0} are missing, because "
                        "those blocks are lost",
                        "警告：HISTORY_LOST：区块 {0} 之前的历史已丢失，其中的付款未列出",
                        answer.history_from()));
    } else if (answer.has_history_from()) {
        context.warn(context.say(
            "warning: payments before block {0} are missing, because no archive node could answer; "
            "see `sanquan status`",
            "警告：没有归档节点能够作答，区块 {0} 之前的付款未列出；见 `sanquan status`",
            answer.history_from()));
    }
    const bool is_older_node = !answer.has_descendants_left_off();
    if (format == "prov") {
        std::cout << json::serialize(provenance_prov(graph, profile->chain.id.hex())) << '\n';
    } else if (context.json) {
        show(context, answer.json(), "");
        return {};
    } else if (format == "tree") {
        // An older node has no `trades` for the tree, but its `payments` are worth showing.
        std::cout << (is_older_node ? record_text(context, answer.json(), 0)
                                    : provenance_tree(context, graph));
    } else {
        std::cout << (format == "dot" ? provenance_dot(context, graph)
                                      : provenance_svg(context, graph));
    }
    if (is_older_node || answer.descendants_left_off()) {
        std::cerr << context.say(
            "Some products may be missing; run: sanquan report descendants --asset {0}\n",
            "衍生产品可能不全，请运行：sanquan report descendants --asset {0}\n", visible(code));
    }
    if (as.empty()) {
        std::cerr << context.say("Add --as ORG to see payments and assets that are not public.\n",
                                 "加上 --as 机构，可查看付款及未公开的资产。\n");
    }
    return {};
}

}  // namespace sanquan::cli
