#include "node/reports/subjects/selection.h"

#include <algorithm>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/rights/content/content_ties.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/escrow_keys.h"
#include "ledger/model/state_keys.h"
#include "node/reports/erasure.h"
#include "node/reports/subjects/filing.h"
#include "node/reports/subjects/kept_tasks.h"
#include "node/reports/subjects/page_filing.h"
#include "node/reports/task_query.h"

namespace sanquan::reports::subjects {
namespace {

using SelectedKeys = std::set<Bytes>;

// BOUND: closed orders count too, so a reader with more is served sooner from the open deals of everybody.
constexpr std::size_t kOwnDealsMax = 2'000;

class Selection {
  public:
    Selection(const Source& whole, const Options& options, const ReadEntries& read,
              const KeptTasks* kept)
        : whole_(whole),
          party_(options.party),
          read_(read),
          kept_(kept),
          range_{whole.context.time.value,
                 task_horizon_ms(whole.context.time.value, options.within_days)} {}

    Result<SelectedKeys> gather() && {
        const bool is_governor = governs(whole_.state, party_);
        if (party_.empty()) {
            // ORDER: first, while the lists are only those that the reader's own lead to.
            SANQUAN_TRY_ASSIGN(const bool has_own, note_readers_deals());
            note(has_own ? Bytes() : list(ListKind::kDeals));
        } else if (kept_ == nullptr) {
            note(list(ListKind::kVenue, party_) +
                 (is_governor ? list(ListKind::kComplaints) : Bytes()));
        }
        note(list(ListKind::kEverybody));
        note(party_.empty() ? list(ListKind::kDue)
                            : list(ListKind::kParty, party_) + list(ListKind::kStock, party_));
        if (party_.empty() || is_governor) {
            note(list(ListKind::kOffices) + list(ListKind::kAllSectors));
        }
        SANQUAN_TRY(follow());
        if (lists_.contains(list(ListKind::kOffices))) {
            for (const Bytes& name : security_review_lists(whole_)) {
                note(name);
            }
        }
        SANQUAN_TRY_ASSIGN(const bool has_withdrawal, note_a_withdrawal());
        SANQUAN_TRY(has_withdrawal ? note_copies() : Status());
        SANQUAN_TRY(follow());
        return std::move(keys_);
    }

  private:
    // Notes the deals that the reader may see. False if that is no shorter than reading all open ones.
    Result<bool> note_readers_deals() {
        const std::string& reader = whole_.reader.organisation;
        if (whole_.reader.sees_everything || governs(whole_.state, reader)) {
            return false;
        }
        std::vector<Bytes> orders;
        SANQUAN_TRY(append_listed(page_list("order/", Facet::kParty, reader), orders));
        SANQUAN_TRY(append_listed(page_list("dispute/", Facet::kParty, reader), orders));
        SANQUAN_TRY(append_listed(list(ListKind::kMentions, reader), orders));
        std::vector<Bytes> assets;
        SANQUAN_TRY(append_listed(page_list("asset/", Facet::kParty, reader), assets));
        Bytes leads = list(ListKind::kParty, reader) + list(ListKind::kMentions, reader);
        for (const Bytes& key : assets) {
            const ByteView code = split_key(key).id;
            SANQUAN_TRY(append_listed(page_list("order/", Facet::kAsset, code), orders));
            leads += list(ListKind::kLicences, code) + list(ListKind::kUsers, code) +
                     list(ListKind::kMeters, code);
        }
        if (orders.size() + assets.size() >= kOwnDealsMax) {
            return false;
        }
        note(leads);
        for (const Bytes& key : orders) {
            note_deal(Bytes(split_key(key).id));
        }
        SANQUAN_TRY(follow());
        // An authority sees all deals of its sector.
        return !lists_.contains(list(ListKind::kOffices));
    }

    Status append_listed(const Bytes& name, std::vector<Bytes>& found) const {
        if (found.size() < kOwnDealsMax) {
            SANQUAN_TRY_ASSIGN(const std::vector<Bytes> more,
                               keys_in(read_, name, {}, kOwnDealsMax - found.size()));
            found.insert(found.end(), more.begin(), more.end());
        }
        return {};
    }

    // The tasks about a holding rest on one of its orders, but are found through any of its licences.
    void note_deal(const std::string& id) {
        const auto order = contracts::peek<wire::OrderRecord>(whole_.state, keys::order(id));
        if (!order || !keys_.insert(keys::order(id)).second) {
            return;
        }
        keys_.insert(keys::deposit(id));
        note(list(ListKind::kUsers, order->asset()));
        if (const auto held = contracts::peek<wire::HolderRecord>(
                whole_.state, keys::right(order->asset(), order->buyer()))) {
            for (const std::string& grant : held->grants()) {
                keys_.insert(keys::grant(grant));
            }
        }
    }

    void note(ByteView leads) {
        for (auto end = leads.find('\0'); end != ByteView::npos; end = leads.find('\0')) {
            const auto list_kind = static_cast<ListKind>(leads.front());
            const ByteView name = leads.substr(1, end - 1);
            if (list_kind == ListKind::kRecord) {
                keys_.emplace(name);
            } else if (const auto [known, is_new] = lists_.insert(list(list_kind, name)); is_new) {
                unread_.push_back(&*known);
                if (list_kind == ListKind::kOwners) {
                    owned_.emplace_back(name);
                }
            }
            leads.remove_prefix(end + 1);
        }
    }

    Status follow() {
        // Statements have duties of their own, which are not kept.
        const ReadEntries read = [&](const Bytes& name, const Bytes& after, std::size_t limit) {
            const bool is_kept = kept_ != nullptr && kept_->covers(name);
            return read_(is_kept ? place_in(name, {}) + "statement/" : name, after, limit);
        };
        while (!unread_.empty()) {
            const Bytes& name = *unread_.back();
            unread_.pop_back();
            SANQUAN_TRY(visit_current(read, name, range_, [&](ByteView record, ByteView leads) {
                keys_.emplace(record);
                note(leads);
            }));
        }
        return {};
    }

    // The duties look for copies to delete once they have met any withdrawal that stands.
    Result<bool> note_a_withdrawal() {
        for (Bytes key;;) {
            SANQUAN_TRY_ASSIGN(const auto next,
                               keys_in(read_, list(ListKind::kWithdrawals), key, 1));
            if (next.empty()) {
                return false;
            }
            key = next.front();
            const auto statement = contracts::peek<wire::StatementRecord>(whole_.state, key);
            if (statement && contracts::withdrawal_stands(whole_.state, *statement)) {
                keys_.insert(key);
                return true;
            }
        }
    }

    // A withdrawal follows the bytes into other assets, so each asset in question is asked.
    Status note_copies() {
        const auto consider = [&](const std::string& code) {
            if (contracts::exists(whole_.state, keys::asset(code)) &&
                latest_withdrawal(whole_.state, whole_.context, code)) {
                note(list(ListKind::kLicences, code) + list(ListKind::kDeliveries, code) +
                     list(ListKind::kUsers, code));
            }
        };
        if (party_.empty()) {
            return whole_.scan("asset/", [&](const Bytes& key, const Bytes& /*value*/) {
                consider(Bytes(split_key(key).id));
            });
        }
        note(list(ListKind::kPurchases, party_));
        std::ranges::for_each(owned_, consider);
        return {};
    }

    const Source& whole_;
    const std::string& party_;
    const ReadEntries& read_;
    const KeptTasks* kept_;
    TimeRange range_;
    SelectedKeys keys_;
    std::set<Bytes> lists_;
    std::vector<const Bytes*> unread_;  // among those lists
    std::vector<std::string> owned_;
};

Source with_only(const Source& whole, SelectedKeys gathered) {
    Source source = whole;
    source.scan = [selected = std::make_shared<const SelectedKeys>(std::move(gathered)),
                   state = &whole.state,
                   scan = whole.scan](ByteView prefix, const RecordVisitor& visit) {
        if (!is_narrowed(prefix)) {
            return scan(prefix, visit);
        }
        for (auto key = selected->lower_bound(Bytes(prefix));
             key != selected->end() && key->starts_with(prefix); ++key) {
            if (const auto value = state->get(*key)) {
                visit(*key, *value);
            }
        }
        return Status();
    };
    return source;
}

}  // namespace

std::set<Bytes> security_review_lists(const Source& source) {
    std::set<Bytes> names;
    for (std::uint64_t level = contracts::parameter(source.state, source.context,
                                                    contracts::Parameter::kSecurityReviewLevel);
         level < static_cast<std::uint64_t>(wire::CORE); ++level) {
        names.insert(list(ListKind::kUnreviewed, std::to_string(level)));
    }
    return names;
}

bool governs(const ReadView& state, const std::string& party) {
    const auto governance =
        contracts::peek_existing<wire::GovernanceRecord>(state, keys::governance());
    return party == governance->informatisation_authority() ||
           std::ranges::count(governance->members(), party) > 0;
}

Result<Source> narrow(const Source& whole, const Options& options, const ReadEntries& read,
                      const KeptTasks* kept) {
    SANQUAN_TRY_ASSIGN(SelectedKeys gathered, Selection(whole, options, read, kept).gather());
    return with_only(whole, std::move(gathered));
}

Result<Source> narrow_to_holders(const Source& whole, const std::vector<std::string>& assets,
                                 const ReadEntries& read) {
    SelectedKeys gathered;
    const auto keep = [&](ByteView record, ByteView /*leads*/) { gathered.emplace(record); };
    for (const std::string& code : assets) {
        for (const ListKind list_kind : {ListKind::kLicences, ListKind::kDeliveries}) {
            SANQUAN_TRY(visit_current(read, list(list_kind, code), {}, keep));
        }
    }
    return with_only(whole, std::move(gathered));
}

}  // namespace sanquan::reports::subjects
