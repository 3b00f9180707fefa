// What a signature binds its signer to: totals, the content of a sold asset, what stays on it and what ends with the sale.
// A node is asked about each asset. Without a node, signing still works and the text says what could not be checked.
#pragma once

#include <boost/json/object.hpp>
#include <map>
#include <optional>
#include <string>

#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"
#include "client/lib/transaction_builder.h"

namespace sanquan::cli {

class SigningTerms {
  public:
    // Nodes are asked in the name of the first signer whose keys are on this machine.
    SigningTerms(Context& context, wire::TransactionBody body);
    SigningTerms(Context& context, const client::UnsignedTransaction& built);

    // The transaction, with today's content and grants filled into the sales that need them.
    Result<client::UnsignedTransaction> name_sales();

    // The terms in words; empty if no operation binds money or ownership, or casts a vote.
    std::string text();
    // Prints the operations and their terms to standard error, because standard output may carry signed bytes. Silent with --json.
    void print();

  private:
    using Operations = google::protobuf::RepeatedPtrField<wire::Operation>;

    client::LedgerClient* ledger();
    Result<boost::json::object> look_up(const std::string& target);
    // look_up, as the transport of a request.
    auto cached() {
        return [this](const std::string& target) { return look_up(target); };
    }
    void name_sales(Operations& operations, bool in_draft);
    template <typename Sale>
    void name_sale(Sale& sale, bool even_if_unchanged);
    template <typename Sale>
    std::string sold_asset_text(const Sale& sale);
    std::string text_of(const wire::Operation& operation);
    template <typename Message>
    std::string text_of(const Message& message);
    std::string text_of(const wire::GrantRight& grant);
    std::string text_of(const wire::SubmitDraft& draft);
    std::string text_of(const wire::TradeOwnership& sale);
    std::string text_of(const wire::OrderOwnership& sale);
    std::string text_of(const wire::TransferShares& transfer);
    std::string text_of(const wire::PlaceOrder& order);
    std::string text_of(const wire::LiftFreeze& lifting);
    std::string text_of(const wire::CastVote& vote);
    std::string text_of(const wire::SignDraft& signature);
    std::string text_of(const wire::SignAgreement& signature);

    Context& context_;
    wire::TransactionBody body_;
    std::map<std::string, Result<boost::json::object>> answers_;  // by target
    std::optional<client::LedgerClient> ledger_;
    bool asking_ = true;
};

}  // namespace sanquan::cli
