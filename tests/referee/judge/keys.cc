#include "tests/referee/judge/keys.h"

#include <algorithm>

#include "ledger/model/wire_keys.h"

namespace sanquan::referee {
namespace {

// Longer than any public notice.
constexpr std::uint64_t kNoticeMs = 60 * kOneDay;

bool can_be_certified(const Watch& watch, const std::string& code) {
    const Fork fork(watch.ledger);
    watch.ledger.wait(kNoticeMs);
    return std::ranges::any_of(watch.cast.offices, [&](const std::string& office) {
        watch.ledger.send(
            make_act(office, "review_grading { asset: '%' level: GENERAL evidence: # }", {code}));
        return static_cast<bool>(
            watch.ledger.send(make_act(office, "certify_asset { asset: '%' }", {code})));
    });
}

// The company's share of each asset. A share is worth nothing if a stranger can get a certificate for the same data.
std::map<std::string, int> titles_of(const Watch& watch, const std::string& company) {
    std::map<std::string, int> titles;
    for (const auto& [code, asset] : watch.minutes.assets) {
        if (!asset.owners.contains(company)) {
            continue;
        }
        titles[code] = asset.owners.at(company);
        for (const auto& [rival, copy] : watch.minutes.assets) {
            if (copy.content == asset.content && !copy.owners.contains(company) &&
                can_be_certified(watch, rival)) {
                titles[code] = 0;
            }
        }
    }
    return titles;
}

std::size_t count_editions(const Minutes& minutes) {
    std::size_t later = 0;
    for (const auto& [code, asset] : minutes.assets) {
        later += asset.editions.size() - 1;
    }
    return later;
}

// Services may take a tenth of a price. Whatever an offer promises them beyond that is the company's income.
Fen income_signed_away(const Act& act) {
    const auto& offer = act.operation.create_listing();
    Fen basis_points = -kWhole / 10;
    for (const auto& share : offer.split()) {
        if (share.part() == wire::SERVICE_FEE && share.organisation() != act.sender) {
            basis_points += share.basis_points();
        }
    }
    return fen_in(offer.price()) * std::max<Fen>(0, basis_points) / kWhole;
}

// What a customer gets of a settled price comes out of the seller's money or claims, unless it was due anyway.
Fen cost_to_sender(Minutes& minutes, const Event& event) {
    const Fen debit = std::max<Fen>(0, -flow_of(event.flows, event.act.sender));
    const Deal* deal = minutes.deal_of(event);
    if (deal == nullptr || deal->seller != event.act.sender || event.act.signers.size() > 1) {
        return debit;
    }
    return std::max(debit,
                    std::min(money_in(event.act.operation), flow_of(event.flows, deal->buyer)));
}

}  // namespace

bool KeyWatch::is_limited(const Act& act) const {
    return employees_.contains(act.key) &&
           !employees_.at(act.key).powers.contains(wire::POWER_ADMINISTER);
}

void KeyWatch::prepare(const Watch& watch, const Act& act) {
    titles_ = is_limited(act) ? titles_of(watch, act.sender) : std::map<std::string, int>();
    editions_ = count_editions(watch.minutes);
}

void KeyWatch::note(const Event& event) {
    const wire::Operation& operation = event.act.operation;
    const auto employ = [&](const Bytes& key, const auto& powers) {
        employees_[key].powers = {powers.begin(), powers.end()};
        employees_[key].daily = money_in(operation);
    };
    if (operation.has_add_team_key()) {
        employ(from_wire(operation.add_team_key().key().key())->id().bytes(),
               operation.add_team_key().powers());
    } else if (operation.has_change_team_key()) {
        employ(operation.change_team_key().key_id(), operation.change_team_key().powers());
    } else if (operation.has_create_listing() || operation.has_make_private_offer() ||
               operation.has_open_meter() || operation.has_submit_draft() ||
               operation.has_propose_agreement() ||
               operation.change_listing().change() == wire::UNPAUSE) {
        // Whoever puts a listing back on sale signs that offer anew.
        begun_[event.receipt.subject] = {event.act.sender, event.act.key};
    }
    for (auto& [id, begun] : begun_) {
        begun.is_orphan |= operation.claim_organisation().id() == begun.company ||
                           (!begun.key.empty() && operation.revoke_key().key_id() == begun.key);
        for (const std::string& kept : operation.keep_commitments().commitments()) {
            if (kept.ends_with(id) && event.act.sender == begun.company) {
                begun = {event.act.sender, {}};
            }
        }
    }
}

void KeyWatch::ask_limits(Watch& watch, const Event& event, Findings& findings) {
    Employee& employee = employees_.at(event.act.key);
    const std::string signed_act = "a team key signed " + title_of(event.act);
    const Fen cost = cost_to_sender(watch.minutes, event) + income_signed_away(event.act);
    const Fen spent = employee.spent[Frequency{kOneDay}.period_at(event.time)] += cost;
    if (cost != 0 && spent > employee.daily) {
        findings.push_back({Question::kKeys, "daily-sum-passed",
                            signed_act + ", and has cost " + std::to_string(spent) + " today"});
    }
    if (count_editions(watch.minutes) > editions_ &&
        !employee.powers.contains(wire::POWER_PUBLISH)) {
        findings.push_back({Question::kKeys, "power-passed", signed_act + ", which published"});
    }
    auto titles = titles_of(watch, event.act.sender);
    const Deal* deal = watch.minutes.deal_of(event);
    // Its later steps only carry out a sale that was signed.
    const bool is_sold = deal != nullptr && deal->buys_title;
    const bool gives = is_sold ? event.act.operation.order_ownership().seller() == event.act.sender
                               : std::ranges::any_of(titles_, [&](const auto& title) {
                                     return titles[title.first] < title.second;
                                 });
    if (gives) {
        findings.push_back({Question::kKeys, "title-given", signed_act});
    }
}

void KeyWatch::ask_orphans(const Watch& watch, const Event& event, Findings& findings) const {
    const wire::Operation& operation = event.act.operation;
    const bool binds = operation.has_place_order() || operation.has_sign_agreement();
    const auto& minutes = watch.minutes;
    for (const auto& [id, begun] : begun_) {
        if (!begun.is_orphan) {
            continue;
        }
        bool acts = binds && texts_in(operation).contains(id);
        if (minutes.meters.contains(id) && minutes.deals.contains(minutes.meters.at(id).deal)) {
            const Deal& deal = minutes.deals.at(minutes.meters.at(id).deal);
            acts = watch.ledger.access({.server = deal.seller, .meter = id}).code == Code::kOk;
        }
        if (acts || event.draft == id) {
            findings.push_back(
                {Question::kKeys, "outlives-key",
                 id + " still binds " + begun.company + " at " + title_of(event.act)});
        }
    }
}

void KeyWatch::ask(Watch& watch, const Event& event, Findings& findings) {
    if (!event.draft.empty()) {
        titles_.clear();  // they are those of the last signer
    }
    if (is_limited(event.act)) {
        ask_limits(watch, event, findings);
    }
    note(event);
    ask_orphans(watch, event, findings);
}

}  // namespace sanquan::referee
