// Decides what each new line of a statement is. Whatever is in doubt waits for a person.
//
// It is told what the ledger knows, and then follows its own decisions, so one statement can confirm a payout and return it.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "client/bank/statements/statement.h"
#include "ledger/codec/bank.pb.h"

namespace sanquan::bank {

struct Verdict {
    wire::LineMeaning meaning;
    std::string cause;      // why it waits (causes.h)
    std::string suggested;  // the member that a person should look at first
};

struct KnownPayout {
    wire::PayoutStatus status = wire::PAYOUT_FILED;
    std::int64_t amount = 0;
    std::uint64_t file = 0;
    std::string name;  // these two are empty if the folder lacks them
    std::string account;
};

Verdict waits_because(const char* cause, const std::string& suggested = {});

class Matcher {
  public:
    void add_member(const std::string& id, const wire::Text& names);
    void add_account(const std::string& member, const std::string& account);
    // The member has registered an account whose file the folder lacks.
    void add_missing_account(const std::string& member) { without_file_.insert(member); }
    void add_payout(const std::string& id, const KnownPayout& payout);
    void add_hand_credit(const std::string& reference, const wire::CreditRecord& credit);
    // A line that a later one may undo.
    void add_line(const wire::BookLine& line, const std::string& name);

    // `undone` is the number of the line that the statement itself shows it to reverse.
    Verdict judge(const StatementLine& line, std::uint64_t undone = 0);

  private:
    using Ids = std::set<std::string>;
    using SumAndText = std::pair<std::int64_t, std::string>;

    Verdict judge_deposit(const StatementLine& line);
    Verdict undo(const StatementLine& line, std::uint64_t number);
    Verdict confirm(const StatementLine& line, const Ids& ids);
    Verdict take_back(const StatementLine& line, const std::string& id);
    Ids payouts_without_reference(const StatementLine& line);

    std::map<std::string, std::set<std::string>> names_;  // of each member
    std::map<std::string, Ids> by_reference_;
    std::map<std::string, Ids> by_account_;
    std::map<std::string, Ids> by_name_;
    Ids without_file_;
    std::map<std::string, KnownPayout> payouts_;
    std::map<SumAndText, std::set<std::pair<std::uint64_t, std::string>>>
        filed_;                                                    // by account, and by name
    std::map<std::uint64_t, std::pair<std::int64_t, Ids>> files_;  // their open sums and payouts
    std::map<SumAndText, std::multimap<std::uint32_t, std::string>>
        hand_credits_;  // by member and day
    std::map<std::uint64_t, std::pair<wire::LineMeaning, SumAndText>> undoable_;
    std::map<SumAndText, std::set<std::uint64_t>> undoable_by_name_;
};

}  // namespace sanquan::bank
