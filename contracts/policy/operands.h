// Supplies the values of operands, such as `buyer`, `price` or `level`, while one operation is
// checked against the requirements of one hook (requirements.h). It reads a record only when a
// requirement needs it.
#pragma once

#include <array>
#include <bitset>
#include <forward_list>
#include <string_view>

#include "contracts/policy/comparison.h"
#include "contracts/policy/licensing.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts::policy {

class Operands {
  public:
    // `created` is the subject of the operation's outcome.
    Operands(const ReadView& view, const Context& context, std::string_view hook,
             const wire::Operation& operation, std::string_view created);
    // The sender is the buyer at the hook `order`, and the seller at every other.
    Operands(const ReadView& view, const Context& context, std::string_view hook,
             const Licensing& licensing);

    Operands(const Operands&) = delete;
    Operands& operator=(const Operands&) = delete;

    // Empty when the operation has no such thing. The view is valid while this object lives.
    ValuesView values(Operand operand);
    // The same for an id that the operation itself determines, such as its asset or sector.
    [[nodiscard]] std::string_view first(Operand operand) const;

    void set_step(const wire::ProcessingStep& step);
    // Gives the operand `subject` a value at a hook that has none of its own.
    void set_subject(std::string_view key) { set("subject", key); }

  private:
    // An empty value leaves the operand without one.
    void set(Operand operand, std::string_view value);
    // The same without a copy, for a value that outlives this object.
    void lend(Operand operand, const std::string& value);
    void set_all(Operand operand, Values values);
    void add(Operand operand, std::string_view value);
    void set_flag(Operand operand, bool value) { set(operand, value ? "true" : "false"); }
    void set_price(const wire::Money& price);
    void set_deal(std::string_view asset, std::string_view seller, std::string_view buyer);
    void add_destination(std::string_view place);
    void set_listing(std::string_view id);
    void set_order(std::string_view id);

    // One overload for each operation whose row names a hook.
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

    void read(Operand operand);
    void read_dataset();

    const ReadView& view_;
    const Context& context_;
    std::string_view created_;
    std::array<ValuesView, kOperandInfos.size()> values_;  // by the operand's number
    std::bitset<kOperandInfos.size()> is_known_;
    // What those views show, unless it outlives this object.
    Shared<wire::OrderRecord> order_;
    std::forward_list<std::string> texts_;
    std::forward_list<Values> lists_;
};

}  // namespace sanquan::contracts::policy
