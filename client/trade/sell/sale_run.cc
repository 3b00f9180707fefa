#include "client/trade/sell/sale_run.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "client/support/patience.h"
#include "client/trade/sell/api/api_sale.h"
#include "client/trade/sell/api/route_probe.h"
#include "client/trade/sell/api/route_review.h"
#include "client/trade/sell/files/sale_inspection.h"
#include "client/trade/sell/files/series_sale.h"
#include "client/trade/sell/later_choices.h"
#include "client/trade/sell/listing/grant_plan.h"
#include "client/trade/sell/moves.h"
#include "client/trade/sell/provision_plan.h"
#include "client/trade/sell/sale_note.h"
#include "client/trade/sell/sale_quotas.h"
#include "client/trade/sell/sale_records.h"
#include "client/trade/sell/sale_terms.h"
#include "client/trade/sell/selling.h"

namespace sanquan::trade {
namespace {

// A public notice may last weeks, so the questions get rarer.
constexpr std::chrono::milliseconds kSalePauseMin{200};
constexpr std::chrono::seconds kSalePauseMax{10};

// BOUND: the registrations that one dry run can judge.
constexpr std::size_t kSalesRetriedMax = 256;

// BOUND: each search for an original costs the node a dry run, so a larger run searches only for salted files.
constexpr std::size_t kSalesComparedMax = 16;

bool needs_no_waiting(const Sale& sale) {
    if (waits_for_quota(sale)) {
        return false;
    }
    const bool awaits_offices = sale.options.updates.is_set && awaits_series_approval(sale);
    const bool has_arrived = sale.is_provided ? is_provision_complete(sale) : sale.way.on_sale;
    return sale.is_stuck() || (has_arrived && sale.draft.empty() && !awaits_offices);
}

// A plan that an earlier run could not list yet goes on beside the sale's own.
Sale pending_plan_of(const Sale& sale, const std::string& name) {
    Sale plan{sale.name, sale.file, {}};
    plan.options.plan.set(name);
    plan.packed_from = sale.packed_from;
    plan.inside.stays_unsigned = true;
    for (const auto option : {&SaleOptions::asset, &SaleOptions::api, &SaleOptions::not_personal}) {
        if ((sale.options.*option).is_stated) {
            plan.options.*option = sale.options.*option;
        }
    }
    return plan;
}

class SaleRun {
  public:
    SaleRun(Session& session, Ledger& ledger, SaleListener& listener, SaleRequest& request,
            TimeSource& time)
        : session_(session), ledger_(ledger), listener_(listener), request_(request), time_(time) {}

    // Whether the user agreed.
    Result<bool> run() {
        SANQUAN_TRY(prepare());
        SANQUAN_TRY(selling_.look(sales_));
        SANQUAN_TRY(refuse_endless_terms());
        for (Sale& sale : sales_) {
            if (sales_.size() <= kSalesComparedMax || !sale.file.salt.empty()) {
                find_original(session_, party_, ledger_, sale);
            }
            if (states_lower_level(sale)) {
                listener_.on_level_kept(sale);
            }
            if (request_.probes && sale.is_api() && !sale.failure &&
                (request_.is_dry_run || states_served_api(sale) ||
                 !routes_for_review(party_, sale).empty())) {
                probe_routes(session_, party_, sale);
            }
        }
        SANQUAN_TRY(foresee_quotas(session_, party_, ledger_, sales_));
        if (request_.is_dry_run) {
            note_coming_failures();
            show();
            return false;
        }
        if (will_sign()) {
            show();
            if (!listener_.agrees()) {
                return false;
            }
            note_promises();
        }
        SANQUAN_TRY(sign());
        SANQUAN_TRY(request_.waits ? wait() : Status());
        return true;
    }

  private:
    Status prepare() {
        if (std::ranges::any_of(sales_,
                                [](const Sale& sale) { return !sale.file.store.empty(); })) {
            SANQUAN_TRY_ASSIGN(const auto list, seller::load_served_files(party_.folder));
            party_.stores = list.stores;
        }
        const LostFiles lost = load_lost_files(party_);
        std::vector<Sale> plans;
        for (Sale& sale : sales_) {
            SANQUAN_TRY(prepare_one(lost, sale));
            if (!sale.moved_from.empty()) {
                listener_.on_file_moved(sale);
            }
            for (const std::string& name : sale.pending_plans) {
                SANQUAN_TRY(prepare_one(lost, plans.emplace_back(pending_plan_of(sale, name))));
            }
        }
        std::ranges::move(plans, std::back_inserter(sales_));
        return {};
    }

    Status prepare_one(const LostFiles& lost, Sale& sale) {
        if (const Status prepared = prepare_sale(session_, ledger_, party_, lost, sale);
            !prepared) {
            return fail(prepared.error().code,
                        (sale.table_row.empty() ? sale.name : sale.table_row) + ": " +
                            prepared.error().context);
        }
        sale.chosen.keeps_to_own = party_.again || states_listing_terms(sale);
        return {};
    }

    // The node judges a term only once the asset exists, which is too late for a dry run and wastes the offices' work.
    Status refuse_endless_terms() {
        const auto is_new = [](const Sale& sale) {
            return (!sale.failure || waits_for_quota(sale)) && sale.file.asset.empty();
        };
        if (std::ranges::none_of(sales_, is_new)) {
            return {};
        }
        SANQUAN_TRY_ASSIGN(const std::uint64_t longest_ms, load_longest_grant_ms(ledger_));
        const std::uint64_t now_ms = ledger_.time().value;
        // As the node does, it leaves an hour for the first order.
        const std::uint64_t spare_ms = std::min(longest_ms / 2, kSaleDayMs / 24);
        for (Sale& sale : sales_) {
            const std::uint64_t offered_ms =
                std::max(sale.terms.until_ms, now_ms + spare_ms) - now_ms;
            if (is_new(sale) && longest_ms != 0 &&
                sale.terms.term_ms >= longest_ms - std::min(longest_ms, offered_ms)) {
                sale.latest_grant_end_ms = now_ms + longest_ms;
                sale.stop_at({SaleConflict::Kind::kTermTooLong});
            }
        }
        return {};
    }

    void note_promises() {
        for (Sale& sale : sales_) {
            if (listener_.promises_columns() && could_promise_columns(party_, sale)) {
                sale.options.promise_columns.set("yes");
                sale.options.promise_columns.is_stated = true;
            }
        }
    }

    void note_coming_failures() {
        for (Sale& sale : sales_) {
            const auto moves =
                sale.failure ? Result<SaleMoves>() : next_moves(session_, party_, sale);
            if (!moves) {
                sale.failure = moves.error();
            } else if (const auto& conflict = moves->conflict) {
                sale.stop_at(*conflict);
            }
        }
    }

    [[nodiscard]] bool will_sign() const {
        return std::ranges::any_of(sales_, [&](const Sale& sale) {
            if (sale.failure) {
                return request_.waits && waits_for_quota(sale);
            }
            const auto moves = next_moves(session_, party_, sale);
            return moves && !moves->conflict &&
                   (!moves->operations.empty() ||
                    (request_.waits && !sale.listed && !sale.provision.is_in_force) ||
                    (request_.waits && has_waiting_terms(sale)) ||
                    (is_pending_plan(sale) && states_an_offer(sale)));
        });
    }

    void show() {
        for (Sale& sale : sales_) {
            sale.chosen.shown = sale.present_listing();
        }
        has_shown_ = true;
        listener_.on_planned(sales_);
    }

    Status save() {
        std::vector<const Sale*> changed;
        for (const Sale& sale : sales_) {
            // A file that waits for a quota keeps its terms, so that the next run needs no options.
            // A further plan that has failed is forgotten, or it would fail every later run.
            const bool is_kept =
                !sale.failure || waits_for_quota(sale) ||
                (sale.is_further_plan && !sale.file.asset.empty() && !sale.is_changed);
            const std::string state = sale.file.asset + (is_pending_plan(sale) ? "/plan" : "/") +
                                      (has_waiting_terms(sale) ? "/terms" : "/");
            if (is_kept && std::exchange(saved_[&sale], state) != state) {
                changed.push_back(&sale);
            }
        }
        return save_sales(session_, party_, changed);
    }

    Status sign() {
        // ORDER: the note comes first, because a fingerprint whose salt was lost could never be delivered.
        SANQUAN_TRY(save());
        Status advanced = selling_.advance(sales_);
        SANQUAN_TRY(save());
        return advanced;
    }

    // One dry run finds out how many of the sales that a quota has held back fit now.
    Status retry_held_sales() {
        std::size_t count = 0;
        for (Sale& sale : sales_) {
            if (waits_for_quota(sale) && count < kSalesRetriedMax) {
                ++count;
                sale.failure.reset();
                sale.conflict.reset();
            }
        }
        return count == 0 ? Status() : foresee_quotas(session_, party_, ledger_, sales_);
    }

    Status look_and_sign() {
        SANQUAN_TRY(retry_held_sales());
        // Asking again about every open listing would make a large folder cost the square of its size.
        SANQUAN_TRY(selling_.look(sales_, needs_no_waiting));
        if (!has_shown_ && will_sign()) {
            show();
        }
        return sign();
    }

    Status wait() {
        // From here on, what others decide or change stands.
        party_.again = false;
        for (Sale& sale : sales_) {
            const bool holds_change = (sale.listed || sale.is_provided) && waits_for_quota(sale);
            if (sale.draft.empty() && !has_waiting_terms(sale) && !holds_change) {
                for (const auto option : kSaleOptions) {
                    (sale.options.*option).is_stated = false;
                }
            }
        }
        const Poll poll(time_, Poll::kForever, kSalePauseMin, kSalePauseMax);
        Status contact;
        while (!std::ranges::all_of(sales_, needs_no_waiting)) {
            listener_.on_waiting(sales_, contact);
            time_.let_pass(poll.pause_after(poll.waited()));
            contact = look_and_sign();
            if (!contact && contact.error().code != Code::kUnreachable &&
                contact.error().code != Code::kTimeout) {
                return contact;
            }
        }
        return {};
    }

    Session& session_;
    Ledger& ledger_;
    SaleListener& listener_;
    SaleRequest& request_;
    TimeSource& time_;
    SellingParty& party_ = request_.party;
    std::vector<Sale>& sales_ = request_.sales;
    Selling selling_{session_, party_, ledger_, time_};
    bool has_shown_ = false;
    std::map<const Sale*, std::string>
        saved_;  // what each note says of the things that change in a run
};

}  // namespace

Result<SaleOutcome> run_sales(Session& session, Ledger& ledger, SaleListener& listener,
                              SaleRequest request, TimeSource& time) {
    SANQUAN_TRY_ASSIGN(const bool is_agreed,
                       SaleRun(session, ledger, listener, request, time).run());
    return SaleOutcome{std::move(request.sales), is_agreed};
}

}  // namespace sanquan::trade
