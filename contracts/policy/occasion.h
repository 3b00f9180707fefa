// One operation at a gate: the values of its operands. Records are read only when a requirement asks for them.
#pragma once

#include <cstddef>
#include <map>
#include <string_view>

#include "contracts/policy/comparison.h"
#include "contracts/policy/licensing.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts::policy {

class Occasion {
  public:
    // `created` is the subject of the operation's outcome.
    Occasion(const ReadView& view, const Context& context, std::string_view gate,
             const wire::Operation& operation, std::string_view created);
    // The sender is the buyer at the gate `order`, and the seller at every other.
    Occasion(const ReadView& view, const Context& context, std::string_view gate,
             const Licensing& licensing);

    // Empty when the operation has no such thing.
    const Values& values(std::string_view operand);
    // The same for an id that the operation itself determines, such as its asset or sector.
    [[nodiscard]] std::string_view first(std::string_view operand) const;

    void set_step(const wire::ProcessingStep& step);
    // Gives the operand `subject` a value at a gate that has none of its own.
    void set_subject(std::string_view key) { set("subject", key); }

  private:
    void set(std::string_view operand, std::string_view value);
    void set_flag(std::string_view operand, bool value) { set(operand, value ? "true" : "false"); }
    void set_price(const wire::Money& price);
    void set_deal(std::string_view asset, std::string_view seller, std::string_view buyer);
    void add_destination(std::string_view place);
    void set_listing(std::string_view id);
    void set_order(std::string_view id);

    // One overload for each operation whose row names a gate.
    void describe(const wire::RecordUse& use);
    void describe(const wire::OpenMeter& opening);
    void describe(const wire::RegisterAsset&);
    void describe(const wire::AggregateAssets&);
    void describe(const wire::ReviseDataset&);
    void describe(const wire::CertifyAsset& step);
    void describe(const wire::LicenseAsset& step);
    void describe(const wire::ProcessAsset& step);
    void describe(const wire::RecordCollection& step);
    void describe(const wire::GrantRight& grant);
    void describe(const wire::TradeOwnership& sale);
    void describe(const wire::TransferShares& sale);
    void describe(const wire::CreateListing&);
    void describe(const wire::ChangeListing& change);
    void describe(const wire::PlaceOrder& order);
    void describe(const wire::Deliver& delivery);
    void describe(const wire::ConfirmCopy& confirmation);
    void describe(const wire::RecordApplication& application);
    void describe(const wire::SubmitBid& bid);
    void describe(const wire::MakeStatement&);
    void describe(const wire::RevokeRole& revocation);

    void read(std::string_view operand);
    void read_dataset();

    const ReadView& view_;
    const Context& context_;
    std::string_view created_;
    std::map<std::string_view, Values> values_;  // the names outlive the occasion
};

}  // namespace sanquan::contracts::policy
