#include "node/gateway/views/trace/trace_parties.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "contracts/core/records.h"
#include "contracts/market/delivery/included_editions.h"
#include "contracts/money/meter_records.h"
#include "contracts/policy/provision.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/grants/rights_query.h"
#include "contracts/rights/grants/use_chain.h"
#include "ledger/codec/hosting.pb.h"
#include "ledger/model/fetch_reference.h"
#include "ledger/model/hosting_keys.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/views/assets/use_view.h"
#include "node/index/state_range.h"
#include "node/reports/owner_notices.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

// BOUND: of one answer. Judging a right runs the rules, and counts as many reads.
constexpr std::size_t kPartyReadsMax = 100'000;
constexpr std::size_t kReadsPerJudgement = 20;
constexpr std::size_t kPartyFilesMax = 20;
constexpr std::size_t kTracedHostsMax = 256;
constexpr double kPartyReadsPerToken = 400;

// A host's offer goes when it leaves, so former hosts are found only in the keys of what they hosted.
std::vector<std::string> load_all_hosts(const LedgerService& ledger) {
    const Bytes prefix = "hosted/";
    std::vector<std::string> hosts;
    for (Bytes cursor; hosts.size() < kTracedHostsMax;
         cursor = keys::hosted_by(hosts.back()) + '~') {
        const auto records = read_range(ledger, prefix, cursor, 1).records;
        if (records.empty()) {
            break;
        }
        const std::string rest = records.front().first.substr(prefix.size());
        hosts.push_back(rest.substr(0, rest.find('/')));
    }
    return hosts;
}

// As in a proof, the way that comes nearest to a right explains the answer best.
int distance_of_way(const json::value& way) {
    const json::string& code = way.at("code").as_string();
    if (code == "OK") {
        return 0;
    }
    return code == "GRANT_REVOKED" || code == "GRANT_EXPIRED" ? 2 : 1;
}

struct PartyRow {
    std::set<std::string_view> how;
    std::vector<std::string> grants;  // newest first
    std::set<Bytes> delivered;
    std::set<Bytes> available;
    bool has_more_files = false;
};

class AssetParties {
  public:
    AssetParties(const PartiesQuestion& question, json::object& shown, std::size_t& reads)
        : question_(question),
          view_(question.view),
          now_(contracts::question_context(question.block)),
          shown_(shown),
          code_(shown.at("code").as_string().c_str()),
          asset_(contracts::load_asset(view_, code_)),
          reads_(reads) {}

    void add(const std::vector<deals::Deal>& found, const std::vector<std::string>& hosts) {
        add_hosts(hosts);
        add_processings();
        for (const deals::Deal& deal : found) {
            if (deal.asset == code_ && deal.grant.empty() && has_room()) {
                add_unlicensed(deal);
            }
        }
        add_grants();
        json::array parties;
        for (const auto& [party, row] : rows_) {
            parties.emplace_back(row_json(party, row));
        }
        shown_["parties"] = std::move(parties);
        shown_["parties_left_off"] = !has_room() || hosts.size() == kTracedHostsMax;
    }

  private:
    bool has_room() { return ++reads_ < kPartyReadsMax; }
    [[nodiscard]] bool hides_others() const { return shown_.at("holders_hidden").as_bool(); }

    // Null for an owner, and for a party that the reader has not asked about or may not see.
    PartyRow* row_of(const std::string& party) {
        if (party.empty() || (hides_others() && party != question_.reader) ||
            (!question_.party.empty() && party != question_.party) ||
            contracts::share_of(asset_, party) > 0) {
            return nullptr;
        }
        reads_ += kReadsPerJudgement;
        return &rows_[party];
    }

    void add_file(PartyRow& row, const Bytes& content, bool is_delivered) const {
        std::set<Bytes>& files = is_delivered ? row.delivered : row.available;
        if (content.empty() || files.contains(content) ||
            (!question_.content.empty() && content != question_.content)) {
            return;
        }
        if (files.size() < kPartyFilesMax) {
            files.insert(content);
        } else {
            row.has_more_files = true;
        }
    }

    // Visits the editions in question, newest first.
    template <typename Visit>
    void each_edition(const PartyRow& row, const Visit& visit) {
        if (!question_.content.empty()) {
            if (const auto edition = edition_of_content(view_, code_, question_.content)) {
                visit(*edition);
            }
            return;
        }
        for (auto number = contracts::edition_count(view_, code_);
             number > 0 && !row.has_more_files && has_room(); --number) {
            if (const auto edition = contracts::find_edition(view_, code_, number)) {
                visit(*edition);
            }
        }
    }

    void add_files_until(PartyRow& row, std::uint64_t until_ms) {
        each_edition(row, [&](const wire::EditionRecord& edition) {
            if (edition.recorded_ms() <= until_ms) {
                add_file(row, edition.content(), /*is_delivered=*/false);
            }
        });
    }

    void add_hosts(const std::vector<std::string>& hosts) {
        for (const std::string& host : hosts) {
            if (!has_room()) {
                return;
            }
            const StateRange range =
                read_range(question_.ledger, keys::hosted(host, code_, ""), "", kTracedHostsMax);
            for (const auto& entry : range.records) {
                const auto hosted = contracts::peek<wire::HostedRecord>(view_, entry.first);
                if (PartyRow* row = hosted ? row_of(host) : nullptr) {
                    row->how.insert(hosted->ended_ms() == 0 ? "host" : "former-host");
                    add_files_until(*row,
                                    hosted->ended_ms() == 0 ? UINT64_MAX : hosted->ended_ms());
                }
            }
        }
    }

    void add_processings() {
        for (std::uint32_t number = 1; number <= asset_.processings() && has_room(); ++number) {
            const auto record =
                contracts::load<wire::ProcessingRecord>(view_, keys::processing(code_, number))
                    .value_or(wire::ProcessingRecord());
            for (const wire::ProcessingStep& step : record.steps()) {
                if (PartyRow* row = row_of(step.operator_())) {
                    row->how.insert("processor");
                    add_file(*row, step.input(), /*is_delivered=*/true);
                    add_file(*row, step.output(), /*is_delivered=*/true);
                }
            }
        }
    }

    // A sale names one seller. Its co-owners are known by being paid, or by having bought a share.
    void add_former_owners(const deals::Deal& deal) {
        std::set<std::string> owners{deal.seller, deal.buyer};
        for (const deals::Part& part : deal.parts) {
            if (part.source == code_) {
                owners.insert(part.payee);
            }
        }
        for (const std::string& owner : owners) {
            if (PartyRow* row = row_of(owner)) {
                row->how.insert("former-owner");
                add_files_until(*row, deal.time.value);
            }
        }
    }

    // A delivery comes before its licence, and stays with the buyer if none follows.
    void add_unlicensed(const deals::Deal& deal) {
        if ((deal.way == deals::Way::kOwnership || deal.way == deals::Way::kShares) &&
            deal.standing == deals::Standing::kDone) {
            add_former_owners(deal);
            return;
        }
        const auto order = contracts::peek<wire::OrderRecord>(view_, keys::order(deal.order));
        if (PartyRow* row = order && delivers_file(*order) ? row_of(order->buyer()) : nullptr) {
            row->how.insert(deal.standing == deals::Standing::kCancelled ? "refunded" : "ordered");
            add_file(*row, order->delivered(), /*is_delivered=*/true);
        }
    }

    [[nodiscard]] bool delivers_file(const wire::OrderRecord& order) const {
        return !order.delivered().empty() && !contracts::find_call_offer(view_, order.listing());
    }

    void add_grants() {
        if (hides_others()) {
            const auto own =
                contracts::load<wire::HolderRecord>(view_, keys::right(code_, question_.reader))
                    .value_or(wire::HolderRecord());
            for (int index = own.grants_size(); index > 0; --index) {
                add_grant(contracts::describe_grant(view_, question_.block, own.grants(index - 1)));
            }
            return;
        }
        std::optional<std::uint32_t> page;
        for (bool has_more = true; has_more && has_room(); has_more = page.has_value()) {
            const auto rights = contracts::rights_on_asset(view_, question_.block, code_, page)
                                    .value_or(contracts::AssetRights());
            for (const contracts::HeldGrant& grant : rights.grants) {
                add_grant(grant);
            }
            page = rights.next_page;
        }
    }

    [[nodiscard]] std::string_view how_granted(const contracts::HeldGrant& grant) const {
        const std::string_view basis = reports::basis_of_grant(view_, grant.id, grant.record);
        if (basis == "operator" &&
            contracts::entrusting_behind(view_, grant.record.holder(), grant.id)) {
            return "entrusted";
        }
        return basis == "free" &&
                       contracts::approved_way(view_, code_) == ProvisionWay::kApplication
                   ? "applicant"
                   : basis;
    }

    void add_grant(const contracts::HeldGrant& grant) {
        const wire::GrantRecord& record = grant.record;
        PartyRow* row = has_room() ? row_of(record.holder()) : nullptr;
        if (row == nullptr) {
            return;
        }
        row->how.insert(how_granted(grant));
        row->grants.push_back(grant.id);
        if (const auto order =
                contracts::peek<wire::OrderRecord>(view_, keys::order(record.order()))) {
            if (!delivers_file(*order)) {
                return;
            }
            add_file(*row, order->delivered(), /*is_delivered=*/true);
        }
        const std::uint64_t until_ms =
            std::min({grant.until_ms, now_.time.value,
                      record.revoked_ms() != 0 ? record.revoked_ms() : grant.until_ms});
        const auto included = contracts::IncludedEditions::of_grant(view_, now_, grant.id);
        each_edition(*row, [&](const wire::EditionRecord& edition) {
            const bool is_fetched =
                record.right() != wire::USAGE &&
                contracts::exists(view_,
                                  keys::reference(record.holder(), contracts::kUseReference,
                                                  fetch_reference(grant.id, edition.number())));
            // A later stop takes no copy back.
            const contracts::Verdict verdict = included.check(view_, edition);
            const bool was_included =
                verdict.passed() || verdict.refusal().code == Code::kEditionStopped;
            if (is_fetched ||
                (was_included && edition.published_ms() != 0 &&
                 std::max(edition.published_ms(), record.valid_from_ms()) <= until_ms)) {
                add_file(*row, edition.content(), is_fetched);
            }
        });
    }

    [[nodiscard]] json::array files_json(const std::set<Bytes>& files,
                                         const std::set<Bytes>& except) const {
        std::multimap<std::uint32_t, std::string> by_edition;
        for (const Bytes& content : files) {
            if (!except.contains(content)) {
                const auto edition = edition_of_content(view_, code_, content);
                by_edition.emplace(edition ? edition->number() : 0, to_hex(content));
            }
        }
        json::array listed;
        for (const auto& [number, fingerprint] : by_edition) {
            listed.emplace_back(json::object{{"fingerprint", fingerprint}, {"edition", number}});
        }
        return listed;
    }

    // SECURITY: a source's owner reads this, so it has no order, price, purpose or other term.
    [[nodiscard]] json::object row_json(const std::string& party, const PartyRow& row) const {
        json::object one{{"party", party},
                         {"how", json::array(row.how.begin(), row.how.end())},
                         {"delivered", files_json(row.delivered, {})},
                         {"available", files_json(row.available, row.delivered)},
                         {"files_left_off", row.has_more_files},
                         {"code", "NO_RIGHT"},
                         {"basis", "NONE"}};
        const auto use =
            use_json(view_, question_.block, {code_, party, 0, row.grants, question_.content});
        if (use && !use->at("ways").as_array().empty()) {
            const json::value& way =
                *std::ranges::min_element(use->at("ways").as_array(), {}, distance_of_way);
            one["code"] = way.at("code");
            one["basis"] = way.at("basis");
            if (const std::string basis(way.at("basis").as_string().c_str());
                basis.starts_with("G-")) {
                one["until_ms"] = std::to_string(
                    contracts::describe_grant(view_, question_.block, basis).until_ms);
            }
        }
        return one;
    }

    const PartiesQuestion& question_;
    const ReadView& view_;
    contracts::Context now_;
    json::object& shown_;
    std::string code_;
    wire::AssetRecord asset_;
    std::size_t& reads_;
    std::map<std::string, PartyRow> rows_;
};

}  // namespace

double add_traced_parties(const PartiesQuestion& question, const std::vector<deals::Deal>& found,
                          json::object& trace) {
    const auto hosts =
        question.reader.empty() ? std::vector<std::string>() : load_all_hosts(question.ledger);
    std::size_t reads = hosts.size();
    json::object& asset = trace.at("asset").as_object();
    if (!question.content.empty()) {
        asset["content"] = to_hex(question.content);
    }
    AssetParties(question, asset, reads).add(found, hosts);
    PartiesQuestion any_file = question;
    any_file.content.clear();
    // Only the deals name a buyer who never got a licence.
    const auto mark_unknown = [&](json::object& shown) {
        if (trace.contains("deals_unknown")) {
            shown["parties_left_off"] = true;
        }
    };
    mark_unknown(asset);
    for (json::value& product : trace.at("products").as_array()) {
        AssetParties(any_file, product.as_object(), reads).add(found, hosts);
        mark_unknown(product.as_object());
    }
    return static_cast<double>(reads) / kPartyReadsPerToken;
}

}  // namespace sanquan::node
