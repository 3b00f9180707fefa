// Brings the booked lines into agreement with the real account. The ledger's chain only grows, so every amendment is a further
// line, and the account's real history is worked out from both.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "client/bank/ledger_reads.h"

namespace sanquan::bank {

// The account from some day on, as its statements show it.
struct AccountHistory {
    BookedLines lines;                                   // with their real days and balances
    std::int64_t opening = 0;                            // the balance before them
    bool is_whole = false;                               // no line precedes them
    std::map<std::uint64_t, std::uint32_t> booked_days;  // of missed lines, by their numbers
    std::set<std::int64_t> struck_sums;
    bool has_amended_opening = false;

    // The line under the day by which the folder finds its note.
    [[nodiscard]] wire::BookLine as_booked(std::size_t index) const;
};

Result<AccountHistory> load_account_history(const Clerk& clerk, const wire::CustodyRecord& head,
                                            std::uint32_t day);

struct StatementDifference {
    std::size_t before = 0;                    // lines that precede the account's opening
    std::map<std::size_t, std::size_t> known;  // indexes in the history, by those in the statement
    std::vector<std::size_t> struck;           // indexes in the history
    std::int64_t opening = 0;                  // what the opening balance lacks
};

// Takes the statement as the whole truth about its days. `history` begins on the first of them. kBalanceJumps.
Result<StatementDifference> compare_whole_days(const Statement& statement,
                                               const wire::CustodyRecord& head,
                                               const AccountHistory& history, PrivateFolder& folder,
                                               const Session& session);

// Adds lines to a plan, each continuing the one before, and their notes to the folder.
class LineWriter {
  public:
    LineWriter(const wire::CustodyRecord& head, PrivateFolder& folder, Plan& plan,
               std::string reason);

    // A line that waits, dated `day` unless the chain has passed that. The reference lasts until the next call.
    wire::BookLine& add(std::int64_t change, LineNote note, std::uint32_t day = 0);
    wire::LineAmendment& mark(wire::BookLine& line, wire::AmendmentKind kind) const;
    [[nodiscard]] std::int64_t balance() const { return last_.balance(); }

  private:
    wire::BookLine last_;
    PrivateFolder& folder_;
    Plan& plan_;
    std::string reason_;
};

// What a line means that offsets this one. It waits if something else has come to depend on the line.
Result<wire::LineMeaning> load_offsetting_meaning(const Clerk& clerk,
                                                  const wire::BankLineRecord& line);

// Replaces the lines with waiting parts of these sizes, in the direction of their total, and one more part for any rest.
// kLineResolved, kTooLong.
Result<Plan> plan_split(const Clerk& clerk, const std::set<std::uint64_t>& numbers,
                        std::vector<std::int64_t> parts, const std::string& reason);

}  // namespace sanquan::bank
