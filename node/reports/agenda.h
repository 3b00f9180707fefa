// Collects what waits for whom, as far as the reader may know it. Behind `due` and `waiting`. Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/state_policy.pb.h"
#include "ledger/codec/transaction.pb.h"
#include "node/reports/figures.h"
#include "node/reports/reports.h"
#include "node/reports/task_query.h"

namespace sanquan::reports {

enum class Duty : std::uint8_t {
#define SANQUAN_DUTY(Name, ...) k##Name,
#include "node/reports/duties.def"
#undef SANQUAN_DUTY
};

struct Item {
    Bytes key;  // SECURITY: only those who may read this record see the item
    std::string subject;
    std::string asset = {};
    std::uint64_t deadline_ms = 0;  // 0: none
    std::string detail = {};
    wire::Money price = {};
    Cell title = {};
    Cell about = {};  // the subject in words, or figures that change while the item keeps its id
    std::string command = {};  // takes the place of the duty's usual one
};

// What the walks over listings and grants have met, so that later duties need no walk of their own.
struct MarketNotes {
    std::map<std::string, std::vector<std::string>>
        offers;                       // by asset: listings open or on their way
    std::vector<std::string> ending;  // listings that end soon
    std::set<std::string> licensed;   // assets with a running bought licence
    // Asset and holder of those licences, as far as their holder, seller or an owner is in question.
    std::set<std::pair<std::string, std::string>> holdings;
};

class Agenda;

// Orders and assets whose tasks for the reader are known already, so that a page need not work them out.
class KnownTasks {
  public:
    KnownTasks() = default;
    KnownTasks(const KnownTasks&) = delete;
    KnownTasks& operator=(const KnownTasks&) = delete;
    virtual ~KnownTasks() = default;

    [[nodiscard]] virtual bool has(const Bytes& key) const = 0;
    // Adds the tasks that the page may show, and counts the others.
    virtual void add_to(Agenda& agenda, const TaskQuery& query) const = 0;
};

class Agenda {
  public:
    // With a query, which must outlive it, the agenda keeps one page of the items that fit.
    Agenda(const Source& from, const Options& options, const TaskQuery* query = nullptr);

    // Does nothing when the question is about another party.
    void add(Duty duty, const std::string& party, const Item& item);
    // The same for an item that is known to be in question, and that the reader may see.
    void add_readable(Duty duty, const std::string& party, const Item& item);
    // Counts items without showing them.
    void count(Duty duty, std::uint64_t items, bool are_late);
    [[nodiscard]] bool may_show(const Item& item) const {
        return source.reader.sees_everything || source.reader.may_read(item.key);
    }
    [[nodiscard]] bool is_late(const Item& item) const {
        return item.deadline_ms != 0 && item.deadline_ms < now_ms;
    }
    // Whether the item has the query's words and sector, and is as late as it asks.
    [[nodiscard]] bool fits(const Item& item) const;
    // Drops the items beyond the query's limit. If there were any, returns the place of the last one kept.
    std::optional<TaskPlace> cut_page();
    // The items, earliest deadline first, and their counts.
    [[nodiscard]] Tables tables(std::string name, std::string zh) const;

    // Only a page has the items that the released rows of `waiting` leave out.
    [[nodiscard]] bool is_paged() const { return query_ != nullptr; }
    // Empty when the question is about everybody.
    [[nodiscard]] const std::string& party_in_question() const { return party_; }
    [[nodiscard]] bool asks_about(const std::string& party) const {
        return !party.empty() && (party_.empty() || party_ == party);
    }
    [[nodiscard]] bool is_near_or_past(std::uint64_t end_ms) const;
    [[nodiscard]] bool ends_soon(std::uint64_t end_ms) const {
        return now_ms < end_ms && is_near_or_past(end_ms);
    }
    // Whether an end is so near that a reminder helps: within the last of `parts` parts of its term.
    [[nodiscard]] bool ends_within_part(std::uint64_t end_ms, std::uint64_t term_ms,
                                        std::uint64_t parts) const {
        return ends_soon(end_ms) && end_ms - now_ms <= term_ms / parts;
    }
    // Nobody can tick off a mere notice, so it is listed for two weeks.
    [[nodiscard]] bool is_news(std::uint64_t since_ms) const;
    // Whether the ledger has series and holdings. Before that, the rows stay as they were released.
    [[nodiscard]] bool has_holdings() const {
        return source.context.has(contracts::Change::kOrdersContinueLicences);
    }
    // The context for asking the rules what `party` may do; `party` must outlive it.
    [[nodiscard]] contracts::Context as(const std::string& party) const;
    // The sector's lead, and the party in question if it is another of the sector's authorities.
    const std::set<std::string>& authorities_of(const std::string& sector);
    // The holders of a role without scope, among the parties in question.
    [[nodiscard]] Result<std::set<std::string>> holders_of(wire::Role role) const;

    const Source& source;
    const ReadView& state;
    const std::uint64_t now_ms;
    const wire::GovernanceRecord governance;
    MarketNotes notes;
    const KnownTasks* known_tasks = nullptr;  // the walks skip their subjects
    // If set, it takes the items in question instead, even those that the reader may not see.
    std::function<void(Duty, const Item&)> divert;
    // If set, it hears of the moments at which the items may change, as far as no record holds them.
    std::function<void(std::uint64_t moment_ms)> note_moment;

  private:
    using Rows = std::map<TaskPlace, std::vector<Cell>>;
    struct TaskGroup {
        std::uint64_t items = 0;
        std::uint64_t late = 0;
        Rows earliest;
    };

    const TaskQuery* query_;
    std::string party_;
    std::uint64_t horizon_ms_;
    std::uint64_t rows_max_;  // per duty, so that a large import cannot bury an order
    std::map<Duty, TaskGroup> groups_;
    std::map<std::string, std::set<std::string>> authorities_;
};

TaskPlace task_place(Duty duty, const std::string& party, const Item& item, bool latest_first);

// Certificates, gradings, reviews, objections and grants.
Status add_asset_duties(Agenda& agenda);
// The certificate, grading, reviews and provision of one asset.
Status add_asset_decisions(Agenda& agenda, const std::string& code);
// The renewals among those items that wait for the reader on one asset, so that `approve` offers what `waiting` lists.
Result<std::vector<wire::Operation>> due_renewals(const Source& source, const std::string& code);
// Listings, negotiations and orders.
Status add_market_duties(Agenda& agenda);
// One order. subjects/kept_tasks.cc must know each deadline that this computes for an office.
void add_order_duties(Agenda& agenda, const wire::OrderRecord& order);
// The open complaint about this order or its deposit.
void add_complaint_duties(Agenda& agenda, const wire::OrderRecord& order);
// Drafts, votes, freezes, tenders, franchises, mandates and keys.
Status add_party_duties(Agenda& agenda);
// Statements that want an answer or end soon.
Status add_statement_duties(Agenda& agenda);
// Applications for data, and news of provided data. Returns false for a statement about anything else.
bool add_provision_duties(Agenda& agenda, const wire::StatementRecord& statement);
// Copies to delete after a withdrawal of consent.
Status add_erasure_duties(Agenda& agenda);
// Appeals against stops, and answers that await an office.
Status add_stop_duties(Agenda& agenda);
// Overdue series, and editions that wait or were stopped. It reads the notes of the walks above.
Status add_series_duties(Agenda& agenda);
// A bank's lines, payouts and days, and its customers' news.
Status add_bank_duties(Agenda& agenda);
// Cases that were handed over.
Status add_case_duties(Agenda& agenda);
// All of the above, which are the rows of `due` and of a plain `waiting`.
Status add_released_duties(Agenda& agenda);
// An owner's or operator's own turn in the steps to a listing. Needs one party and the present state.
Status add_step_duties(Agenda& agenda);

bool is_on_offer(const Agenda& agenda, const wire::ListingRecord& listing);

// Calls `add(agenda, id, record)` for each record under `prefix`.
template <typename Record>
Status add_each(Agenda& agenda, ByteView prefix,
                void (*add)(Agenda&, const std::string&, const Record&)) {
    return agenda.source.each<Record>(
        prefix, [&](const std::string& id, const Record& record) { add(agenda, id, record); });
}

}  // namespace sanquan::reports
