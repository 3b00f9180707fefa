#include "client/cli/queries/asset_finder.h"

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <filesystem>
#include <set>

#include "client/api/requests.h"
#include "client/cli/queries/known_salts.h"
#include "client/cli/shell/record_text.h"
#include "client/support/answer.h"
#include "client/support/file_digest.h"
#include "client/support/pages.h"
#include "client/support/read_file.h"
#include "client/support/reader.h"
#include "ledger/model/asset_code.h"
#include "ledger/proof/voucher.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

constexpr std::size_t kContentDigestDigits = 64;

class AssetFinder {
  public:
    AssetFinder(Context& context, client::LedgerClient& ledger, bool is_member)
        : context_(context), ledger_(ledger), is_member_(is_member) {}

    Result<std::string> find(const std::string& subject, ByteView salt) {
        std::string digest = subject;
        std::ranges::transform(digest, digest.begin(), [](unsigned char letter) {
            return static_cast<char>(std::tolower(letter));
        });
        std::error_code ignored;
        if (digest.size() == kContentDigestDigits && from_hex(digest)) {
            SANQUAN_TRY(by_digest(digest));
        } else if (!parse_asset_code(subject) &&
                   std::filesystem::is_regular_file(subject, ignored)) {
            SANQUAN_TRY(by_file(subject, salt));
        } else {
            SANQUAN_TRY(by_id(subject));
            return assets_.empty() ? subject
                                   : *assets_.begin();  // the node says what is wrong with a code
        }
        if (assets_.empty()) {
            return fail(Code::kNotFound,
                        context_.say(
                            "{0} leads to no asset that you may see; ask with --as ORG as "
                            "a party or an auditor. A file matches only if every byte is the same. "
                            "Personal data that was registered on another computer needs: sanquan "
                            "trace FILE --salt HEX",
                            "{0}：未找到可查看的资产；请用 --as "
                            "以当事方或审计方身份查询。文件须逐字节相同才能匹配。"
                            "在其他计算机上登记的个人数据，请运行：sanquan trace 文件 --salt 盐值",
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

    std::optional<api::ContentMatches> content;
    std::string fingerprint;

  private:
    Status by_id(const std::string& id) {
        const std::string table = id.starts_with("O-")   ? "order/"
                                  : id.starts_with("V-") ? "voucher/"
                                  : id.starts_with("G-") ? "grant/"
                                                         : "";
        if (!table.empty()) {
            SANQUAN_TRY_ASSIGN(const auto answer, api::list_records(ledger_, table + id));
            for (const api::RecordEntry& found : answer.records()) {
                assets_.insert(member_text(found.record().json(), "asset"));
            }
        } else if (parse_asset_code(id)) {
            assets_.insert(id);
        }
        return {};
    }

    // Titles come first and deliveries next, because anybody can register somebody else's digest.
    Status by_digest(const std::string& digest) {
        fingerprint = digest;
        auto found = api::get_content(patient(ledger_), digest);
        if (!found && found.error().code != Code::kNotFound) {  // older nodes lack the route
            return tl::unexpected(found.error());
        }
        const bool has_match = found && !found->matches().empty();
        if (is_member_ && !(has_match && found->matches()[0].standing() == "original")) {
            PageWalk orders{api::ListOrders().delivered(digest).target(), SIZE_MAX};
            SANQUAN_TRY(walk_pages(context_, ledger_, orders, &api::OrderPage::orders,
                                   [&](const auto& order) { assets_.insert(order.asset()); }));
        }
        if (has_match) {
            const auto matches = found->matches();
            // Without a certificate, no registration is better than another.
            const bool is_delivered = !assets_.empty();
            for (const auto& match : matches) {
                if (assets_.empty() || (!is_delivered && match.standing() == "registered" &&
                                        matches[0].standing() == "registered")) {
                    assets_.insert(match.asset());
                }
            }
            if (assets_.contains(matches[0].asset())) {
                content = *found;
            }
        }
        PageWalk assets{api::ListAssets().content(digest).target(), SIZE_MAX};
        return assets_.empty() && (!found || found->left_off())
                   ? walk_pages(context_, ledger_, assets, &api::AssetPage::assets,
                                [&](const auto& asset) { assets_.insert(asset.code()); })
                   : Status();
    }

    Status by_file(const std::string& file, ByteView salt) {
        SANQUAN_TRY_ASSIGN(const auto* profile, context_.profile());
        if (const auto bytes = read_whole_file(file, kVoucherBytesMax)) {
            if (const auto fact = verify_voucher(profile->chain.id, *bytes)) {
                return by_voucher(*fact);
            }
        }
        for (const Bytes& one :
             salt.empty() ? load_likely_salts(context_, file) : std::vector{Bytes(salt)}) {
            SANQUAN_TRY_ASSIGN(const std::string digest, load_file_digest(context_, file, one));
            SANQUAN_TRY(by_digest(digest));
            if (!assets_.empty()) {
                break;
            }
        }
        return {};
    }

    Status by_voucher(const VerifiedFact& fact) {
        const json::value proven = fact.kind == FactKind::kReceipt
                                       ? decoded_receipt(fact.receipt)
                                       : decoded_record(fact.key, fact.value);
        if (const json::object* record = proven.if_object()) {
            SANQUAN_TRY(by_id(member_text(*record, "asset")));
            for (const auto& result : api::Receipt(api::Part::unchecked(*record)).results()) {
                SANQUAN_TRY(by_id(result.subject()));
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

Result<FoundAsset> find_meant_asset(Context& context, client::LedgerClient& ledger,
                                    const std::string& subject, bool is_member, ByteView salt) {
    AssetFinder finder(context, ledger, is_member);
    SANQUAN_TRY_ASSIGN(const std::string code, finder.find(subject, salt));
    return FoundAsset{code, finder.content, finder.fingerprint};
}

}  // namespace sanquan::cli
