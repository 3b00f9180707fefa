// An alert as a case: who has closed it or handed it over, by the statements in force. Pure.
//
// The ledger knows nothing of alerts, so it cannot check that a signer may see the one that it names. That is judged here,
// by present roles, and a statement of anybody else has no effect.
//
// A case that a supervisor opens takes the shape of an alert. Its id is the opening's row with the number 0, which no alert has.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/codec/operations_party.pb.h"
#include "ledger/codec/state_policy.pb.h"
#include "ledger/state/read_view.h"
#include "node/reports/alerts/alert.h"
#include "node/reports/journal/journal.h"

namespace sanquan::alerts {

constexpr std::string_view kOpeningForm = "case-opening";
constexpr std::string_view kClosureForm = "alert-closure";
constexpr std::string_view kReferralForm = "alert-referral";

// False also if the network gave the name to a form of its own, which keeps its meaning.
bool has_form(const ReadView& state, Height height, std::string_view form);

inline bool is_opened(const AlertId& id) { return id.number == 0; }

enum class CaseStatus : std::uint8_t { kOpen, kHandedOver, kClosed };

journal::Cell status_cell(CaseStatus status);
// kBadRequest
Result<CaseStatus> status_named(std::string_view word);

struct Case {
    Alert alert;
    // Oldest first. A referral has addressees, and a closure has none.
    std::vector<wire::StatementRecord> steps = {};

    [[nodiscard]] CaseStatus status() const;
    // The authorities that have the case now.
    [[nodiscard]] std::vector<std::string> holders() const;
};

class CaseBook {
  public:
    using HasRole = std::function<bool(const std::string& organisation, wire::Role role,
                                       const std::string& sector)>;

    CaseBook(const ReadView& state, Height height, TimeMs now, HasRole has_role);

    [[nodiscard]] Case case_of(Alert alert) const;
    // Whether the organisation sees the alert by its own role.
    [[nodiscard]] bool supervises(const std::string& organisation, const Alert& alert) const;
    // Whether the case was handed to it. It still sees the case after closing it.
    [[nodiscard]] bool has_received(const std::string& organisation, const Case& found) const;
    // Nobody decides on an alert about its own trades.
    [[nodiscard]] bool may_hand_over(const std::string& organisation, const Alert& alert) const;
    [[nodiscard]] bool may_close(const std::string& organisation, const Case& found) const;

    // The alerts that the newest referrals to `organisation` name, newest first. Ask has_received about each.
    [[nodiscard]] Result<std::vector<AlertId>> referred_to(const std::string& organisation,
                                                           const journal::Journal& rows,
                                                           Height from = {}) const;

    // Whether the ledger's rules know openings and case files.
    [[nodiscard]] bool has_openings() const { return has_form(state_, height_, kOpeningForm); }
    // The cases that supervisors opened, newest first.
    [[nodiscard]] Result<std::vector<AlertId>> opened(const journal::Journal& rows,
                                                      Height from) const;
    // Nothing if the row is no opening, or its signer has withdrawn it.
    [[nodiscard]] Result<std::optional<wire::StatementRecord>> opening_of(
        const AlertId& id, const journal::Journal& rows) const;
    [[nodiscard]] Result<std::optional<Alert>> find_opened(const AlertId& id,
                                                           const journal::Journal& rows) const;

    // The newest file of the case that each supervisor has signed and not withdrawn.
    [[nodiscard]] journal::Table file_table(const Alert& alert) const;

  private:
    [[nodiscard]] std::vector<wire::StatementRecord> in_force(std::string_view form,
                                                              const Alert& alert) const;

    const ReadView& state_;
    Height height_;
    TimeMs now_;
    HasRole has_role_;
    bool has_forms_;
};

// The table of alerts, with each one's status and holders.
journal::Table case_table(const std::vector<Case>& cases);
journal::Table step_table(const std::vector<wire::StatementRecord>& steps);
// The newest trades that the alert cites, without references and splits. A combination shows no prices.
Result<journal::Table> cited_trades(const Alert& alert, const journal::Journal& rows);
// The newest 1,000 cited rows, and the money that they moved. Without `is_whole`, senders, references and splits are hidden.
Result<journal::Tables> cited_tables(const Alert& alert, const journal::Journal& rows,
                                     bool is_whole);

}  // namespace sanquan::alerts
