#include "node/reports/subjects/selection.h"

#include <algorithm>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/rights/content_ties.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/state_keys.h"
#include "node/reports/erasure.h"
#include "node/reports/subjects/filing.h"
#include "node/reports/task_query.h"

namespace sanquan::reports::subjects {
namespace {

using SelectedKeys = std::set<Bytes>;

class Selection {
  public:
    Selection(const Source& whole, const Options& options, const ReadEntries& read)
        : whole_(whole),
          party_(options.party),
          read_(read),
          outlook_{whole.context.time.value,
                   task_horizon_ms(whole.context.time.value, options.within_days)} {}

    Result<SelectedKeys> gather() && {
        note(list(Shelf::kEverybody));
        note(party_.empty() ? list(Shelf::kDue)
                            : list(Shelf::kParty, party_) + list(Shelf::kStock, party_));
        if (party_.empty() || governs()) {
            note(list(Shelf::kOffices) + list(Shelf::kAllSectors));
        }
        SANQUAN_TRY(follow());
        if (lists_.contains(list(Shelf::kOffices))) {
            note_security_reviews();
        }
        SANQUAN_TRY_ASSIGN(const bool has_withdrawal, note_a_withdrawal());
        SANQUAN_TRY(has_withdrawal ? note_copies() : Status());
        SANQUAN_TRY(follow());
        return std::move(keys_);
    }

  private:
    [[nodiscard]] bool governs() const {
        const auto governance =
            contracts::peek_existing<wire::GovernanceRecord>(whole_.state, keys::governance());
        return party_ == governance->informatisation_authority() ||
               std::ranges::count(governance->members(), party_) > 0;
    }

    void note(ByteView leads) {
        for (auto end = leads.find('\0'); end != ByteView::npos; end = leads.find('\0')) {
            const auto shelf = static_cast<Shelf>(leads.front());
            const ByteView name = leads.substr(1, end - 1);
            if (shelf == Shelf::kRecord) {
                keys_.emplace(name);
            } else if (const auto [known, is_new] = lists_.insert(list(shelf, name)); is_new) {
                unread_.push_back(&*known);
                if (shelf == Shelf::kOwners) {
                    owned_.emplace_back(name);
                }
            }
            leads.remove_prefix(end + 1);
        }
    }

    Status follow() {
        while (!unread_.empty()) {
            const Bytes& name = *unread_.back();
            unread_.pop_back();
            SANQUAN_TRY(visit_current(read_, name, outlook_, [&](ByteView record, ByteView leads) {
                keys_.emplace(record);
                note(leads);
            }));
        }
        return {};
    }

    void note_security_reviews() {
        for (std::uint64_t level = contracts::parameter(whole_.state, whole_.context,
                                                        contracts::Parameter::kSecurityReviewLevel);
             level < static_cast<std::uint64_t>(wire::CORE); ++level) {
            note(list(Shelf::kUnreviewed, std::to_string(level)));
        }
    }

    // The duties look for copies to delete once they have met any withdrawal that stands.
    Result<bool> note_a_withdrawal() {
        for (Bytes key;;) {
            SANQUAN_TRY_ASSIGN(const auto next, keys_in(read_, list(Shelf::kWithdrawals), key, 1));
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
                note(list(Shelf::kLicences, code) + list(Shelf::kDeliveries, code) +
                     list(Shelf::kUsers, code));
            }
        };
        if (party_.empty()) {
            return whole_.scan("asset/", [&](const Bytes& key, const Bytes& /*value*/) {
                consider(Bytes(split_key(key).id));
            });
        }
        note(list(Shelf::kPurchases, party_));
        std::ranges::for_each(owned_, consider);
        return {};
    }

    const Source& whole_;
    const std::string& party_;
    const ReadEntries& read_;
    Outlook outlook_;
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

Result<Source> narrow(const Source& whole, const Options& options, const ReadEntries& read) {
    SANQUAN_TRY_ASSIGN(SelectedKeys gathered, Selection(whole, options, read).gather());
    return with_only(whole, std::move(gathered));
}

Result<Source> narrow_to_holders(const Source& whole, const std::vector<std::string>& assets,
                                 const ReadEntries& read) {
    SelectedKeys gathered;
    const auto keep = [&](ByteView record, ByteView /*leads*/) { gathered.emplace(record); };
    for (const std::string& code : assets) {
        for (const Shelf shelf : {Shelf::kLicences, Shelf::kDeliveries}) {
            SANQUAN_TRY(visit_current(read, list(shelf, code), {}, keep));
        }
    }
    return with_only(whole, std::move(gathered));
}

}  // namespace sanquan::reports::subjects
