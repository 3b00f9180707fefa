#include "node/gateway/views/transaction_view.h"

#include <algorithm>
#include <boost/json/array.hpp>

#include "ledger/codec/json_format.h"
#include "node/gateway/access/asset_access.h"
#include "node/gateway/views/receipt_json.h"
#include "node/index/subjects.h"

namespace sanquan::node {
namespace {

bool has_signed(const wire::TransactionBody& body, const std::string& organisation) {
    return body.sender() == organisation ||
           std::find(body.cosigners().begin(), body.cosigners().end(), organisation) !=
               body.cosigners().end();
}

}  // namespace

bool sees_operation(const StateSnapshot& state, const wire::TransactionBody& body, int index,
                    const wire::OperationResult* result, const MaybeViewer& viewer) {
    if (!viewer) {
        return false;
    }
    const wire::Operation& operation = body.operations(index);
    if (viewer->sees_everything || has_signed(body, viewer->organisation) ||
        names(operation, viewer->organisation) ||
        (result != nullptr && names(*result, viewer->organisation))) {
        return true;
    }
    if (operation.has_submit_draft()) {
        return false;  // as its record (record_access.cc): a draft is its signers' alone, whatever asset it is about
    }
    const std::string made = result == nullptr ? std::string() : result->subject();
    return sees_any_asset(state, subjects_of(*state.view, operation, {made}), viewer);
}

TransactionView::TransactionView(const StateSnapshot& state, const wire::TransactionBody& body,
                                 const wire::Receipt& receipt, const MaybeViewer& viewer)
    : body_(body), receipt_(receipt) {
    for (int i = 0; i < body.operations_size(); ++i) {
        const auto* result = i < receipt.results_size() ? &receipt.results(i) : nullptr;
        seen_.push_back(sees_operation(state, body, i, result, viewer));
    }
}

bool TransactionView::sees_all() const {
    return std::find(seen_.begin(), seen_.end(), false) == seen_.end();
}

bool TransactionView::sees_any() const {
    return std::find(seen_.begin(), seen_.end(), true) != seen_.end();
}

Status TransactionView::check_provable() const {
    if (sees_all()) {
        return {};
    }
    // A party to a trade may see nothing of the operation that settled it, so both answers name the trade's voucher.
    const std::string why =
        sees_any() ? "the receipt also shows other parties' operations"
                   : "a receipt's voucher is available only to those whom its operations name, "
                     "their authority and auditors";
    return fail(Code::kForbidden, why + "; prove your own trade with: sanquan prove trade " +
                                      to_hex(receipt_.transaction_id()) + " (/v1/proofs/trade)");
}

double TransactionView::work() const {
    return static_cast<double>(seen_.size()) / kOperationsPerToken;
}

boost::json::object TransactionView::transaction() const {
    boost::json::object shown = to_json(body_);
    if (sees_all()) {
        return shown;
    }
    // SECURITY: the nonce would let guesses at the rest be tried against the transaction's id; the cosigners are parties
    // of other operations.
    shown.erase("nonce");
    shown.erase("cosigners");
    auto& operations = shown.at("operations").as_array();
    for (std::size_t i = 0; i < seen_.size(); ++i) {
        if (!seen_[i]) {
            operations[i].as_object().begin()->value() = nullptr;
        }
    }
    return shown;
}

boost::json::object TransactionView::receipt() const {
    if (!sees_any()) {
        return receipt_summary(receipt_);
    }
    boost::json::object shown = receipt_json(receipt_);
    const boost::json::object summary = receipt_summary(receipt_);
    auto& results = shown.at("results").as_array();
    for (std::size_t i = 0; i < results.size(); ++i) {
        if (!seen_[i]) {
            results[i] = summary.at("results").as_array()[i];
        }
    }
    return shown;
}

}  // namespace sanquan::node
