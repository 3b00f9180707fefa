#include "contracts/policy/operands.h"

#include "contracts/core/checks.h"
#include "contracts/core/operation_rows.h"
#include "contracts/core/records.h"
#include "contracts/money/meter_records.h"
#include "contracts/policy/places.h"
#include "contracts/rights/content/content_ties.h"
#include "contracts/rights/content/content_verdicts.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_policy.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/meter_keys.h"
#include "ledger/model/policy_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts::policy {
namespace {

template <typename Record>
Shared<Record> record_or_blank(const ReadView& view, ByteView key) {
    return or_blank(peek<Record>(view, key));
}

// Whether the sender is an authority of a sector that another one leads.
bool is_co_authority(const ReadView& view, const Context& context, std::string_view sector) {
    const auto record = record_or_blank<wire::SectorRecord>(view, keys::sector(sector));
    return record->lead() != context.sender &&
           holds_role(view, context, context.sender, wire::SECTOR_AUTHORITY, sector) &&
           holds_role(view, context, record->lead(), wire::SECTOR_AUTHORITY, sector);
}

}  // namespace

Operands::Operands(const ReadView& view, const Context& context, std::string_view hook,
                   const wire::Operation& operation, std::string_view created)
    : view_(view), context_(context), created_(created) {
    lend("sender", context.sender);
    visit_message(operation, false, [&]<typename Message>(const Message& message) {
        if constexpr (columns::Of<Message>::kHooks.all != 0) {
            describe(message);
        }
        return true;
    });
    if (const auto& transfer = operation.transfer_shares();
        transfer.has_licence() && hook.starts_with("grant")) {
        // The licence that pays for shares goes the other way.
        set_deal(transfer.licence().asset(), transfer.buyer(), transfer.seller());
        set_all("purpose", named_purposes(transfer.licence().constraints()));
    }
    if (!first("asset").empty()) {
        set("sector", sector_of(first("asset")));
    }
}

Operands::Operands(const ReadView& view, const Context& context, std::string_view hook,
                   const Licensing& licensing)
    : view_(view), context_(context) {
    set("sender", hook == "order" ? licensing.buyer : licensing.seller);
    set_deal(licensing.asset, licensing.seller, licensing.buyer);
    set("sector", sector_of(licensing.asset));
    set("listing", licensing.listing);
    set("order", licensing.order);
    lend("mode", wire::AgreementMode_Name(licensing.mode));
    set_price(licensing.price);
    set_all("purpose", licensing.purposes);
    if (!licensing.place.empty()) {
        read("destination");
        add_destination(licensing.place);
    }
}

ValuesView Operands::values(Operand operand) {
    if (!is_known_[operand.number()]) {
        is_known_[operand.number()] = true;
        read(operand);
    }
    return values_[operand.number()];
}

std::string_view Operands::first(Operand operand) const {
    const ValuesView all = values_[operand.number()];
    return all.empty() ? std::string_view() : all.front();
}

void Operands::set(Operand operand, std::string_view value) {
    lend(operand, texts_.emplace_front(value));
}

void Operands::lend(Operand operand, const std::string& value) {
    is_known_[operand.number()] = true;
    values_[operand.number()] = {&value, value.empty() ? 0U : 1U};
}

void Operands::set_all(Operand operand, Values values) {
    is_known_[operand.number()] = true;
    values_[operand.number()] = lists_.emplace_front(std::move(values));
}

void Operands::add(Operand operand, std::string_view value) {
    Values all(values_[operand.number()].begin(), values_[operand.number()].end());
    all.emplace_back(value);
    set_all(operand, std::move(all));
}

void Operands::set_step(const wire::ProcessingStep& step) {
    const std::string& worker = step.operator_().empty() ? context_.sender : step.operator_();
    lend("step", wire::ProcessingKind_Name(step.kind()));
    set("operator", worker);
    set_flag("outsourced", worker != context_.sender);
    // A missing standard is kept as a value, so that no list accepts it.
    set_all("standard", {step.standard()});
}

void Operands::set_price(const wire::Money& price) {
    const Amount amount = Amount::decode(price.amount()).value_or(Amount());
    set("price", amount.to_string().append(" ").append(price.currency()));
}

void Operands::set_deal(std::string_view asset, std::string_view seller, std::string_view buyer) {
    set("asset", asset);
    set("seller", seller);
    set("buyer", buyer);
}

// Every region lies within CN, so one outside the mainland gets its ISO code as well.
void Operands::add_destination(std::string_view place) {
    is_known_[Operand("destination").number()] = true;
    if (!place.empty()) {
        add("destination", place);
    }
    if (const std::string_view code = code_outside_mainland(place);
        !code.empty() && context_.has(Change::kRightsUsable)) {
        add("destination", code);
    }
}

void Operands::set_listing(std::string_view id) {
    const auto listing = record_or_blank<wire::ListingRecord>(view_, keys::listing(id));
    const wire::CreateListing& terms = listing->terms();
    set("listing", id);
    set_deal(terms.asset(), listing->seller(), {});
    lend("mode", wire::AgreementMode_Name(terms.mode()));
    set_price(terms.price());
    Values purposes = named_purposes(terms.constraints());
    purposes.insert(purposes.end(), terms.purposes().begin(), terms.purposes().end());
    set_all("purpose", std::move(purposes));
}

void Operands::set_order(std::string_view id) {
    order_ = or_blank(peek<tables::Order>(view_, id));
    set("order", id);
    lend("listing", order_->listing());
    lend("asset", order_->asset());
    lend("seller", order_->seller());
    lend("buyer", order_->buyer());
    set_price(order_->price());
    lend("purpose", order_->purpose());
}

void Operands::describe(const wire::RecordUse& use) {
    const auto grant = record_or_blank<wire::GrantRecord>(view_, keys::grant(use.grant()));
    set_deal(grant->asset(), grant->grantor(), grant->holder());
    set_price(use.paid());
    set("purpose", use.purpose());
    const bool has_recipient = !use.recipient().empty() && context_.has(Change::kRightsUsable);
    if (!use.spatial().empty() || has_recipient) {
        // What the use states adds to the holder's region, so that naming a place at home hides no export.
        read("destination");
        add_destination(use.spatial());
    }
    if (has_recipient) {
        const Bytes key = keys::organisation(use.recipient());
        add_destination(record_or_blank<wire::OrganisationRecord>(view_, key)->region());
    }
}

void Operands::describe(const wire::OpenMeter&) {
    describe(use_of(view_, *record_or_blank<wire::MeterRecord>(view_, keys::meter(created_))));
}

void Operands::describe(const wire::RegisterAsset&) { set("asset", created_); }

void Operands::describe(const wire::AggregateAssets&) { set("asset", created_); }

void Operands::describe(const wire::ReviseDataset&) { set("asset", created_); }

void Operands::describe(const wire::CertifyAsset& step) { set("asset", step.asset()); }

void Operands::describe(const wire::LicenseAsset& step) { set("asset", step.asset()); }

void Operands::describe(const wire::ProcessAsset& step) { set("asset", step.asset()); }

void Operands::describe(const wire::RecordCollection& step) {
    set("asset", step.asset());
    set("content", to_hex(step.content()));
}

void Operands::describe(const wire::GrantRight& grant) {
    set_deal(grant.asset(), context_.sender, grant.holder());
    set_all("purpose", named_purposes(grant.constraints()));
}

void Operands::describe(const wire::TradeOwnership& sale) {
    set_deal(sale.asset(), sale.seller(), sale.buyer());
    set_price(sale.price());
}

void Operands::describe(const wire::TransferShares& sale) {
    set_deal(sale.asset(), sale.seller(), sale.buyer());
    set_price(sale.price());
}

void Operands::describe(const wire::CreateListing&) { set_listing(created_); }

void Operands::describe(const wire::ChangeListing& change) { set_listing(change.listing()); }

void Operands::describe(const wire::PlaceOrder& order) {
    set_order(created_);
    set_price(order.price());
}

// A row about the sender of a delivery means the seller, although a host may sign here, and the buyer signs below.
void Operands::describe(const wire::Deliver& delivery) {
    set_order(delivery.order());
    lend("sender", order_->seller());
}

void Operands::describe(const wire::ConfirmCopy& confirmation) {
    set_order(confirmation.order());
    lend("sender", order_->seller());
}

void Operands::describe(const wire::RecordApplication& application) {
    set_order(application.order());
    set("purpose", application.purpose());
}

void Operands::describe(const wire::SubmitBid& bid) {
    const Bytes key = keys::tender(bid.tender());
    set("sector", record_or_blank<wire::TenderRecord>(view_, key)->terms().sector());
}

void Operands::describe(const wire::MakeStatement&) {
    const auto made = record_or_blank<wire::StatementRecord>(view_, keys::statement(created_));
    set("form", made->terms().form());
    set("subject", made->terms().subject());
    set("asset", made->asset());
    set("sector", made->sector());
}

void Operands::describe(const wire::RevokeRole& revocation) {
    set("target", revocation.organisation());
    set("sector", revocation.sector());
}

void Operands::read_dataset() {
    const auto record = record_or_blank<wire::DatasetRecord>(view_, keys::dataset(first("asset")));
    set_flag("real_time", record->dataset().real_time());
    for (const Operand operand : {Operand("label"), Operand("class"), Operand("schema")}) {
        const std::string prefix = std::string(operand.info().name) + ':';
        Values codes;
        for (const std::string& keyword : record->dataset().keywords()) {
            if (keyword.starts_with(prefix)) {
                codes.push_back(keyword.substr(prefix.size()));
            }
        }
        set_all(operand, std::move(codes));
    }
}

void Operands::read(Operand operand) {
    if (operand == "co_authority") {
        set_flag(operand, is_co_authority(view_, context_, first("sector")));
    } else if (operand == "mode") {
        const auto listing =
            record_or_blank<wire::ListingRecord>(view_, keys::listing(first("listing")));
        lend(operand, wire::AgreementMode_Name(listing->terms().mode()));
    } else if (operand == "destination" || operand == "sender_kind" || operand == "buyer_kind") {
        const auto party = record_or_blank<wire::OrganisationRecord>(
            view_, keys::organisation(operand == "sender_kind" ? first("sender") : first("buyer")));
        if (operand == "destination") {
            add_destination(party->region());
        } else {
            lend(operand, wire::OrganisationKind_Name(party->kind()));
        }
    } else if (operand == "real_time" || operand == "label" || operand == "class" ||
               operand == "schema") {
        read_dataset();
    } else if (const auto asset = peek<tables::Asset>(view_, first("asset"))) {
        if (operand == "level") {
            const std::string_view code = first("asset");
            lend(operand,
                 wire::Level_Name(may_inherit_verdicts(view_, context_, code, *asset)
                                      ? with_all_verdicts(view_, context_, code, *asset).level()
                                      : asset->level()));
        } else if (operand == "source_class") {
            // Data of unknown class has the duties of public data, so that silence saves nothing.
            lend(operand,
                 wire::SourceClass_Name(std::max(asset->source_class(), wire::PUBLIC_DATA)));
            if (asset->source_class() == wire::PERSONAL_DATA &&
                is_also_public_data(view_, context_, first("asset"))) {
                add(operand, wire::SourceClass_Name(wire::PUBLIC_DATA));
            }
        } else if (operand == "access") {
            lend(operand, wire::AccessLevel_Name(asset->access()));
        } else if (operand == "content") {
            set(operand, to_hex(asset->content()));
        } else if (operand == "derived") {
            set_flag(operand, asset->derived());
        } else if (operand == "owner") {
            Values owners;
            for (const wire::OwnershipShare& owner : asset->owners()) {
                owners.push_back(owner.organisation());
            }
            set_all(operand, std::move(owners));
        }
    }
}

}  // namespace sanquan::contracts::policy
