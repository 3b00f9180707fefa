#include "node/gateway/views/trace/lineage.h"

#include <boost/json/array.hpp>
#include <set>
#include <utility>
#include <vector>

#include "contracts/assets/provenance.h"
#include "contracts/core/records.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/access/asset_access.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

// BOUND: of one answer. /v1/journal and the report `descendants` have the rest.
constexpr std::size_t kLineageTradesMax = 2'000;
constexpr std::size_t kTradesPerAssetMax = 100;
constexpr double kDerivationsPerToken = 50;

json::object lineage_trade_json(const journal::Row& row) {
    const auto money = [&](const Amount& amount) {
        return json::object{{"currency", row.currency}, {"amount", amount.to_string()}};
    };
    json::object shown{{"id", journal::id_of(row.place)},
                       {"kind", journal::word_of(row.kind)},
                       {"time_ms", std::to_string(row.time.value)}};
    for (const auto& [name, value] :
         {std::pair("subject", &row.subject), std::pair("seller", &row.seller),
          std::pair("buyer", &row.buyer)}) {
        if (!value->empty()) {
            shown[name] = *value;
        }
    }
    if (row.operation == "claim_meter" && !row.detail.empty()) {
        shown["calls"] = row.detail.substr(0, row.detail.find(' '));
    }
    if (row.amount) {
        shown["price"] = money(*row.amount);
    }
    json::array paid;
    for (const journal::Movement& movement : row.movements) {
        if (!movement.is_debit) {
            paid.push_back(
                json::object{{"organisation", movement.party}, {"money", money(movement.amount)}});
        }
    }
    if (!paid.empty()) {
        shown["paid"] = std::move(paid);
    }
    return shown;
}

}  // namespace

Lineage::Lineage(const LedgerService& ledger, const journal::Journal& all, MaybeViewer viewer,
                 Height to)
    : all_(all),
      now_(ledger.state()),
      viewer_(std::move(viewer)),
      to_(to),
      status_(ledger.chain(), viewer_) {
    if (viewer_) {
        visible_.emplace(all_, now_, *viewer_);
    }
}

// SECURITY: the product's own provenance tells all of this to whoever may list the product.
json::object Lineage::product_json(const std::string& code) {
    const auto asset = contracts::load_existing<wire::AssetRecord>(*now_.view, keys::asset(code));
    const auto dataset =
        contracts::load_existing<wire::DatasetRecord>(*now_.view, keys::dataset(code));
    const auto derivation =
        contracts::load_existing<wire::DerivationRecord>(*now_.view, keys::derivation(code));
    json::object shown{{"code", code},
                       {"asset", to_json(asset)},
                       {"title", to_json(dataset.dataset().title())},
                       {"derivation", to_json(derivation)}};
    status_.add(now_, code, asset, shown);
    return shown;
}

Lineage::Products Lineage::products_of(const std::string& code) {
    std::vector<std::string> found{code};
    std::set<std::string> seen{code};
    bool is_full = false;
    // SECURITY: only products that the caller may list fill the answer; otherwise its end would count the hidden ones.
    const auto take = [&](const journal::Row& row) {
        ++derivations_;
        if (!seen.insert(row.asset).second) {
            return true;
        }
        const auto asset = load_asset(now_, row.asset);
        if (!asset || !may_list(*asset, viewer_)) {
            return true;
        }
        is_full = found.size() > contracts::kProvenanceNodesMax;
        if (!is_full) {
            found.push_back(row.asset);
        }
        return !is_full;
    };
    for (std::size_t next = 0; next < found.size() && has_journal_ && !is_full; ++next) {
        const journal::Filter filter{
            .to = to_, .kinds = {journal::Kind::kDerivation}, .asset = found[next]};
        has_journal_ = all_.walk(filter, take).has_value();
    }
    found.erase(found.begin());
    return {std::move(found), is_full || !has_journal_};
}

void Lineage::add_descendants(const std::string& code, json::object& body) {
    const Products made = products_of(code);
    body["descendants_left_off"] = made.left_off;
    json::array products;
    for (const std::string& product : made.codes) {
        add_trades(product, products.emplace_back(product_json(product)).as_object());
    }
    body["descendants"] = std::move(products);
}

void Lineage::add_trades(const std::string& code, json::object& shown) {
    if (!visible_) {
        return;
    }
    using journal::Kind;
    add_rows(code, {Kind::kSale, Kind::kSettlement, Kind::kPaidUse}, "trades", trades_, shown);
    add_rows(code, {Kind::kRefund}, "refunds", refunds_, shown);
}

void Lineage::add_rows(const std::string& code, std::vector<journal::Kind> kinds,
                       const std::string& name, std::size_t& total, json::object& shown) {
    const journal::Filter filter{
        .to = to_,
        .kinds = std::move(kinds),
        .party = sees_any_asset(now_, {code}, viewer_) ? "" : viewer_->organisation,
        .asset = code,
        .descending = true};
    json::array rows;
    std::size_t read = 0;
    bool is_full = false;
    const auto take = [&](const journal::Row& row) {
        is_full = read == kTradesPerAssetMax || total == kLineageTradesMax;
        if (is_full) {
            return false;
        }
        ++read;
        ++total;
        // What went back from escrow was never paid, so no trade shows it.
        if (row.is_trade() || row.operation == "refund_order") {
            rows.push_back(lineage_trade_json(row));
        }
        return true;
    };
    has_journal_ = has_journal_ && visible_->walk(filter, take).has_value();
    shown[name] = std::move(rows);
    shown[name + "_left_off"] = is_full || !has_journal_;
}

double Lineage::work() const {
    return status_.work() + static_cast<double>(derivations_) / kDerivationsPerToken +
           (visible_ ? visible_->work() : 0);
}

}  // namespace sanquan::node
