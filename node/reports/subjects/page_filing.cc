#include "node/reports/subjects/page_filing.h"

#include <algorithm>
#include <map>
#include <string>

#include "contracts/core/records.h"
#include "contracts/drafts/drafts.h"
#include "contracts/money/deposit_records.h"
#include "contracts/rights/asset_life_cycle.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/codec/escrow.pb.h"
#include "ledger/codec/split.pb.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/organisation_id.h"
#include "ledger/model/state_keys.h"
#include "node/reports/record_texts.h"

namespace sanquan::reports::subjects {
namespace {

struct PageFiler {
    Filer& filer;
    ByteView table;

    void add(Facet facet, ByteView value) const {
        if (!value.empty()) {
            filer.add(page_list(table, facet, value));
        }
    }
    void mark(Facet facet, bool applies) const {
        if (applies) {
            filer.add(page_list(table, facet));
        }
    }
    void add_asset(const std::string& code) const {
        add(Facet::kAsset, code);
        if (code.size() == kAssetCodeBytes) {
            add(Facet::kSector, sector_of(code));
        }
    }
    void add_all_named(const google::protobuf::Message& message) const {
        any_text(message, [this](const std::string& text) {
            if (check_organisation_id(text)) {
                add(Facet::kParty, text);
            }
            return false;
        });
    }

    // The earliest end of what offices must have decided, or 0 if something is missing.
    [[nodiscard]] std::uint64_t approved_until_ms(const wire::AssetRecord& asset) const {
        const auto lacks_review_of = [&](const std::string& sector) {
            return contracts::find_review(asset, wire::SECTOR_REVIEW, sector) == nullptr;
        };
        const auto made = contracts::or_blank(
            contracts::peek<wire::DerivationRecord>(filer.state, keys::derivation(filer.id)));
        if (!asset.level_reviewed() || contracts::find_review(asset, wire::SECRECY) == nullptr ||
            std::ranges::any_of(made->foreign_sectors(), lacks_review_of)) {
            return 0;
        }
        std::uint64_t until_ms = asset.certificate_until_ms();
        for (const wire::ReviewMark& review : asset.reviews()) {
            until_ms = std::min(until_ms, review.passed() ? review.valid_until_ms() : 0);
        }
        return until_ms;
    }

    void file(const wire::AssetRecord& asset) const {
        for (const wire::OwnershipShare& owner : asset.owners()) {
            add(Facet::kParty, owner.organisation());
        }
        add(Facet::kParty, asset.responsible_officer());
        if (filer.id.size() == kAssetCodeBytes) {
            add(Facet::kSector, sector_of(filer.id));
            add(Facet::kRegion, region_of(filer.id));
        }
        add(Facet::kStatus, std::to_string(asset.status()));
        add(Facet::kContent, to_hex(asset.content()));
        mark(Facet::kOpen, asset.access() == wire::PUBLIC);
        if (contracts::has_ended(asset.status())) {
            return;
        }
        mark(Facet::kUnprocessedProduct, asset.derived() && asset.stage() < wire::PROCESSED);
        if (contracts::find_review(asset, wire::SECURITY_REVIEW) == nullptr) {
            add(Facet::kLacksSecurityReview, std::to_string(asset.level()));
        }
        const std::uint64_t until_ms = approved_until_ms(asset);
        filer.add(page_list(table, until_ms == 0 ? Facet::kLacksApproval : Facet::kApprovalEnds),
                  from(until_ms));
    }

    void file(const wire::DatasetRecord& entry) const {
        add(Facet::kCatalogue, entry.dataset().catalogue());
        mark(Facet::kLive, entry.dataset().real_time());
    }

    void file(const wire::SeriesRecord& series) const {
        mark(Facet::kOpen, !series.waiting().empty() || !series.appealed().empty());
    }

    void file(const wire::SuccessionRecord& succession) const {
        for (const wire::SeriesHandover& handover : succession.handovers()) {
            add(Facet::kParty, handover.heir());
        }
    }

    void file(const wire::GrantRecord& grant) const { add_all_named(grant); }

    void file(const wire::HolderRecord& held) const {
        for (const std::string& id : held.grants()) {
            const auto grant = contracts::peek<wire::GrantRecord>(filer.state, keys::grant(id));
            if (grant && grant->right() == wire::USAGE) {
                const auto order =
                    contracts::peek<wire::OrderRecord>(filer.state, keys::order(grant->order()));
                filer.add(
                    customer_list(grant->asset(), order ? order->seller() : grant->grantor()));
            }
        }
    }

    void file(const wire::ListingRecord& listing) const {
        add(Facet::kAsset, listing.terms().asset());
        add(Facet::kSector, listing.sector());
        add(Facet::kStatus, std::to_string(listing.status()));
    }

    void file(const wire::NegotiationRecord& talks) const {
        add(Facet::kParty, talks.consumer());
        add(Facet::kParty, talks.provider());
        if (const auto listing =
                contracts::peek<wire::ListingRecord>(filer.state, keys::listing(talks.listing()))) {
            add_asset(listing->terms().asset());
        }
    }

    void file(const wire::OrderRecord& order) const {
        add(Facet::kParty, order.buyer());
        add(Facet::kParty, order.seller());
        add(Facet::kParty, order.exchange());
        for (const wire::SettlementPart& part : order.paid()) {
            add(Facet::kParty, part.organisation());
        }
        add_asset(order.asset());
        add(Facet::kContent, to_hex(order.delivered()));
        if (order.status() != wire::SETTLED) {
            add(Facet::kStatus, std::to_string(order.status()));
        }
    }

    void file(const wire::DepositRecord& deposit) const {
        mark(Facet::kOpen, contracts::is_running(deposit.status()) ||
                               !contracts::rest_of_deposit(deposit).is_zero());
        add(Facet::kStatus, std::to_string(deposit.status()));
    }

    void file(const wire::DisputeRecord& dispute) const { add_all_named(dispute); }

    void file(const wire::DraftRecord& draft) const {
        if (draft.status() == wire::DRAFT_OPEN) {
            filer.add(page_list(table, Facet::kOpen));
            add_all_named(draft);
            add_all_named(contracts::terms_of(draft));
        }
    }

    void file(const wire::StatementRecord& statement) const {
        add(Facet::kParty, statement.signer());
        add(Facet::kForm, statement.terms().form());
    }
};

template <typename Record>
void file_page_record(const PageFiler& filer, const Bytes& value) {
    if (Record record; record.ParseFromString(value)) {
        filer.file(record);
    }
}

}  // namespace

Bytes page_list(ByteView table, Facet facet, ByteView value) {
    return list(ListKind::kPages, Bytes(table).append(1, static_cast<char>(facet)).append(value));
}

Bytes customer_list(ByteView asset, ByteView seller) {
    return page_list("right/", Facet::kParty, Bytes(asset).append(seller));
}

void file_for_pages(Filer& filer, ByteView table, const Bytes& value) {
    static const std::map<ByteView, void (*)(const PageFiler&, const Bytes&)> tables{
        {"asset/", file_page_record<wire::AssetRecord>},
        {"dataset/", file_page_record<wire::DatasetRecord>},
        {"deposit/", file_page_record<wire::DepositRecord>},
        {"dispute/", file_page_record<wire::DisputeRecord>},
        {"draft/", file_page_record<wire::DraftRecord>},
        {"grant/", file_page_record<wire::GrantRecord>},
        {"listing/", file_page_record<wire::ListingRecord>},
        {"negotiation/", file_page_record<wire::NegotiationRecord>},
        {"order/", file_page_record<wire::OrderRecord>},
        {"right/", file_page_record<wire::HolderRecord>},
        {"series/", file_page_record<wire::SeriesRecord>},
        {"statement/", file_page_record<wire::StatementRecord>},
        {"succession/", file_page_record<wire::SuccessionRecord>}};
    if (const auto found = tables.find(table); found != tables.end()) {
        found->second({filer, table}, value);
    }
}

}  // namespace sanquan::reports::subjects
