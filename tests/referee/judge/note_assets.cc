// Enters in the minutes who owns what, who serves it, its editions, and what its owners were promised.
#include <algorithm>
#include <utility>

#include "ledger/crypto/digest.h"
#include "tests/referee/judge/minutes.h"

namespace sanquan::referee {
namespace {

Asset& enter_asset(Minutes& minutes, const Event& event, const wire::RegisterAsset& entry) {
    Asset& asset = minutes.assets[event.receipt.subject];
    asset.content = entry.content();
    asset.sector = entry.sector();
    asset.frequency = read_frequency(entry.dataset().accrual_periodicity());
    for (const auto& owner : entry.owners()) {
        asset.owners[owner.organisation()] = static_cast<int>(owner.basis_points());
    }
    asset.editions[1] = {event.time, event.time, 1};
    return asset;
}

void enter_edition(Asset& asset, const Event& event, const wire::EditionNote& note) {
    const std::string stated = fact_in(event.receipt, "edition");
    if (stated.empty()) {
        return;
    }
    const auto number = static_cast<std::uint32_t>(std::stoul(stated));
    Edition edition{read_date(note.date(), event.time), kNever, number, asset.former_owners};
    edition.lacking.erase(event.act.sender);
    edition.is_processed = event.act.operation.has_process_asset();
    edition.content =
        edition.is_processed ? asset.content : event.act.operation.record_collection().content();
    edition.recorded = event.time;
    edition.is_waiting = fact_in(event.receipt, "status") == "EDITION_WAITING";
    for (const char* empty : {"[]", "{}", "null"}) {
        edition.is_trivial |= edition.content == hash(HashAlgorithm::kSha256, {empty}).bytes();
    }
    if (fact_in(event.receipt, "status") == "EDITION_PUBLISHED") {
        edition.appeared = event.time;
    }
    // Content that was processed without a note gets its number only when it is corrected.
    if (number > 1 &&
        asset.editions.emplace(number - 1, Edition{asset.processed, kNever, number - 1}).second) {
        asset.content_edition = number - 1;
        asset.editions.at(number - 1).appeared = event.time;
    }
    const auto corrected =
        asset.editions.find(edition.is_processed ? asset.content_edition : note.replaces());
    if (edition.content == asset.content) {
        asset.content_edition = number;
    }
    if (corrected != asset.editions.end()) {
        corrected->second.is_recalled = true;
        edition.original = corrected->second.original;
        edition.dated = corrected->second.dated;
    }
    if (!asset.editions.emplace(number, edition).second && asset.editions.size() == 1) {
        asset.editions[1] = edition;  // it describes the registered content
    }
}

void enter_processing(Asset& asset, const Event& event) {
    const auto& work = event.act.operation.process_asset();
    asset.content = work.steps().rbegin()->output();
    enter_edition(asset, event, work.edition());
    asset.processed = event.time;
    // Until an act names an edition, the first one is the present content, and is as old as that.
    if (Edition& first = asset.editions.at(1);
        asset.editions.size() == 1 && first.content.empty() && !first.is_recalled) {
        first.dated = first.recorded = event.time;
    }
}

void enter_edition_change(Minutes& minutes, const Event& event) {
    const auto& change = event.act.operation.change_edition();
    Edition& edition = minutes.assets[change.asset()].editions[change.edition()];
    if (std::exchange(edition.may_wait, false) && change.change() == wire::APPROVE_EDITION) {
        edition.appeared = kNever;
    }
    // An edition waits again when its stop is lifted and another office has yet to approve it.
    edition.is_waiting = change.change() != wire::WITHDRAW_EDITION && edition.withdrawn == kNever &&
                         fact_in(event.receipt, "status") == "EDITION_WAITING";
    if (change.change() == wire::WITHDRAW_EDITION) {
        edition.withdrawn = event.time;
    }
    if (change.change() != wire::APPROVE_EDITION) {
        edition.is_recalled = true;
        minutes.assets[change.asset()].had_edition_stopped |= change.change() == wire::STOP_EDITION;
    } else if (fact_in(event.receipt, "status") == "EDITION_PUBLISHED") {
        edition.appeared = std::min(edition.appeared, event.time);
    }
}

// An edition that an office stopped while it waited appears when that stop is overturned.
void enter_overturned_stop(Minutes& minutes, const std::string& subject, Ms time) {
    std::erase_if(minutes.revoked, [&](const std::string& grant) {
        return subject.starts_with("revocation/grant/" + grant);
    });
    for (auto& [code, asset] : minutes.assets) {
        if (const std::string reviews = "review/" + code + "/"; subject.starts_with(reviews)) {
            asset.failed_reviews.erase(subject.substr(reviews.size()));
        }
        for (auto& [number, edition] : asset.editions) {
            if (subject == "edition/" + code + "/" + std::to_string(number)) {
                edition.may_wait = edition.appeared == kNever;
                edition.appeared = std::min(edition.appeared, time);
            }
        }
    }
}

// Owners keep what a running grant to the same holder promises, unless they sign for less.
void enter_promise(Minutes& minutes, const Event& event) {
    const auto& grant = event.act.operation.grant_right();
    Promise promise{static_cast<int>(grant.owners_basis_points()), fen_in(grant.price_min())};
    bool is_first = true;
    Promise lowest;
    Names& held = minutes.assets[grant.asset()].grants[grant.holder()];
    for (const std::string& id : held) {
        const Promise& earlier = minutes.promises.at(id);
        const auto& other = minutes.origin(id).grant_right();
        if (other.right() == grant.right() && other.parent().empty() && !grant.lowers_terms() &&
            !minutes.revoked.contains(id) && event.time < static_cast<Ms>(other.valid_until_ms())) {
            lowest = is_first ? earlier
                              : Promise{std::min(lowest.basis_points, earlier.basis_points),
                                        std::min(lowest.minimum_price, earlier.minimum_price)};
            is_first = false;
        }
    }
    if (!minutes.assets[grant.asset()].owners.contains(grant.holder())) {
        promise = {std::max(promise.basis_points, lowest.basis_points),
                   std::max(promise.minimum_price, lowest.minimum_price)};
    }
    for (const auto& [tender, franchise] : minutes.franchises) {
        if (franchise.platform == grant.holder() && franchise.from <= event.time &&
            event.time < franchise.until &&
            franchise.sector == minutes.assets[grant.asset()].sector) {
            promise.franchise = tender;
        }
    }
    promise.counts_once = minutes.assets[grant.asset()].entrusted.contains(grant.holder());
    held.insert(event.receipt.subject);
    minutes.promises[event.receipt.subject] =
        grant.parent().empty() ? promise : minutes.promises[grant.parent()];
}

void enter_holidays(Minutes& minutes, const wire::SetHolidays& year) {
    constexpr std::size_t kDateLength = 10;
    for (const std::string& span : year.holidays()) {
        const Ms last = read_date(span.substr(span.size() - kDateLength), 0);
        for (Ms day = read_date(span.substr(0, kDateLength), 0); day <= last; day += kOneDay) {
            minutes.holidays.days_off.insert(day);
        }
    }
    for (const std::string& day : year.workdays()) {
        minutes.holidays.workdays.insert(read_date(day, 0));
    }
    for (auto& [id, deal] : minutes.deals) {
        if (deal.held() != 0) {
            deal.frequency.holidays = minutes.holidays;
        }
    }
}

void enter_entrusting(Minutes& minutes, const wire::MakeStatement& statement) {
    for (const auto& value : statement.values()) {
        if ((statement.form() == "provision" && value.name() == "platform") ||
            statement.form() == "single-share") {
            const std::string code = statement.subject().substr(statement.subject().find('/') + 1);
            minutes.assets[code].entrusted.insert(value.value());
        }
    }
}

// Beside a franchise that is not exclusive, anybody may operate. The players' proposals pass at once.
void enter_franchises(Minutes& minutes, const Event& event) {
    const wire::Operation& operation = event.act.operation;
    const auto& award = operation.award_tender();
    if (const auto& tender = minutes.origin(award.tender()).open_tender(); tender.exclusive()) {
        const Ms until = read_date(fact_in(event.receipt, "until"), 0);
        minutes.franchises[award.tender()] = {tender.sector(), award.winner(),
                                              until - static_cast<Ms>(tender.franchise_term_ms()),
                                              until};
    }
    const auto& ended = operation.has_revoke_role() ? operation.revoke_role()
                                                    : operation.submit_proposal().revoke_role();
    for (auto& [tender, franchise] : minutes.franchises) {
        if (ended.role() != wire::PLATFORM_COMPANY || ended.sector() != franchise.sector) {
            continue;
        }
        if (ended.organisation() == franchise.platform) {
            franchise.until = std::min(franchise.until, event.time);
        } else if (event.time < franchise.from) {  // the successor begins at once
            franchise.until -= franchise.from - event.time;
            franchise.from = event.time;
        }
    }
}

void enter_bars(Minutes& minutes, const Event& event) {
    const Act& act = event.act;
    const wire::Operation& operation = act.operation;
    minutes.expiries.insert(static_cast<Ms>(
        std::max({operation.freeze().expires_ms(), operation.ratify_freeze().expires_ms(),
                  operation.decide_stop().until_ms()})));
    minutes.expiries.insert(read_date(fact_in(event.receipt, "ratify_until"), 0));
    if (const auto& review = operation.record_review(); minutes.assets.contains(review.asset())) {
        Names& failed = minutes.assets.at(review.asset()).failed_reviews;
        failed.erase(wire::ReviewKind_Name(review.kind()));
        if (!review.passed()) {
            failed.insert(wire::ReviewKind_Name(review.kind()));
        }
    }
    if (const auto& report = operation.report_delivery(); !report.asset().empty()) {
        Names& marked = minutes.assets[report.asset()].undeliverable;
        const std::string& seller = report.seller().empty() ? act.sender : report.seller();
        marked.erase(seller);
        if (report.failing()) {
            marked.insert(seller);
        }
    }
}

void pass_shares(Asset& asset, const std::string& seller, const std::string& buyer, int part) {
    asset.has_changed_hands = true;
    asset.owners[buyer] += part;
    asset.former_owners.erase(buyer);
    asset.owners[seller] -= part;
    if (asset.owners[seller] == 0) {
        asset.owners.erase(seller);
        asset.grants.erase(seller);
        asset.former_owners.insert(seller);
    }
}

void enter_withdrawals(Minutes& minutes, const Event& event) {
    const Act& act = event.act;
    if (act.operation.has_host_asset()) {
        minutes.withdrawn.erase(act.sender);
    } else if (!act.operation.publish_service().address().empty()) {
        minutes.serving.insert(act.sender);
        minutes.withdrawn.erase(act.sender);
    } else if (act.operation.has_publish_service() && minutes.serving.erase(act.sender) != 0) {
        minutes.withdrawn[act.sender] = event.time;
    } else if (act.operation.has_claim_organisation()) {
        minutes.serving.erase(act.operation.claim_organisation().id());
    }
}

void enter_servers(Minutes& minutes, const Act& act) {
    const auto& ending = act.operation.end_hosting();
    const std::string& seller = ending.seller().empty() ? act.sender : ending.seller();
    for (auto& [code, asset] : minutes.assets) {
        if (act.operation.host_asset().asset() == code) {
            // Naming the same host again changes nothing, so its mark stays.
            const std::string& host = act.operation.host_asset().host();
            if (std::exchange(asset.servers[seller], host) != host) {
                asset.undeliverable.erase(seller);
            }
        } else if (!act.operation.publish_service().address().empty()) {
            asset.servers.erase(seller);
        } else if (act.operation.has_end_hosting() && asset.servers.contains(seller) &&
                   (ending.asset().empty() || ending.asset() == code)) {
            if (!std::exchange(asset.servers[seller], "").empty()) {
                asset.undeliverable.insert(seller);
            }
        }
    }
}

}  // namespace

void pass_title(Asset& asset, const std::string& buyer) {
    for (const auto& [owner, part] : std::map(asset.owners)) {
        pass_shares(asset, owner, buyer, part);
    }
}

void note_assets(Minutes& minutes, const Event& event) {
    const wire::Operation& operation = event.act.operation;
    auto& assets = minutes.assets;
    enter_franchises(minutes, event);
    enter_entrusting(minutes, operation.make_statement());
    enter_bars(minutes, event);
    if (operation.has_register_asset()) {
        enter_asset(minutes, event, operation.register_asset());
    } else if (operation.has_aggregate_assets()) {
        Asset& product = enter_asset(minutes, event, operation.aggregate_assets().output());
        for (const auto& input : operation.aggregate_assets().inputs()) {
            product.sources[input.asset()] = input.grant();
        }
    } else if (const auto& amended = operation.amend_asset(); amended.has_source()) {
        assets[amended.asset()].sources[amended.source().asset()] = amended.source().grant();
    } else if (const auto& revision = operation.revise_dataset();
               !revision.dataset().accrual_periodicity().empty()) {
        assets[revision.asset()].frequency =
            read_frequency(revision.dataset().accrual_periodicity());
    } else if (const auto& batch = operation.record_collection(); !batch.asset().empty()) {
        enter_edition(assets[batch.asset()], event, batch.edition());
    } else if (const auto& work = operation.process_asset(); !work.steps().empty()) {
        enter_processing(assets[work.asset()], event);
    } else if (operation.has_change_edition()) {
        enter_edition_change(minutes, event);
    } else if (operation.has_grant_right()) {
        enter_promise(minutes, event);
    } else if (operation.has_revoke_right()) {
        minutes.revoked.insert(operation.revoke_right().grant());
    } else if (const auto& decision = operation.decide_stop();
               operation.has_decide_stop() && !decision.uphold()) {
        enter_overturned_stop(minutes, decision.subject(), event.time);
    } else if (const auto& sale = operation.trade_ownership(); !sale.asset().empty()) {
        pass_title(assets[sale.asset()], sale.buyer());
    } else if (const auto& moved = operation.separate_asset(); !moved.asset().empty()) {
        pass_title(assets[moved.asset()], moved.owner());
    } else if (const auto& part = operation.transfer_shares(); !part.asset().empty()) {
        pass_shares(assets[part.asset()], part.seller(), part.buyer(),
                    static_cast<int>(part.basis_points()));
    } else if (operation.has_submit_proposal()) {
        enter_holidays(minutes, operation.submit_proposal().set_holidays());
    } else {
        enter_withdrawals(minutes, event);
        enter_servers(minutes, event.act);
    }
}

}  // namespace sanquan::referee
