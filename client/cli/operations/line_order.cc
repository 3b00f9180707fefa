#include "client/cli/operations/line_order.h"

#include <initializer_list>
#include <utility>

namespace sanquan::cli {

Claims claims_of(const wire::TransactionBody& body) {
    const std::string whole_ledger = "*";
    Claims claims = {{whole_ledger, false}, {body.sender(), false}};
    const auto changes = [&](std::initializer_list<std::string> names) {
        for (const std::string& name : names) {
            claims[name] = true;
        }
    };
    const auto reference = [&](const std::string& text) { return body.sender() + "/" + text; };
    for (const std::string& cosigner : body.cosigners()) {
        changes({cosigner});  // a co-owner who signs a sale is paid
    }
    for (const wire::Operation& operation : body.operations()) {
        if (operation.has_trade_ownership()) {
            const auto& sale = operation.trade_ownership();
            changes(
                {sale.asset(), sale.seller(), sale.buyer(), reference(sale.client_reference())});
        } else if (operation.has_issue_money()) {
            changes({operation.issue_money().to(), reference(operation.issue_money().reference())});
        } else if (operation.has_redeem_money()) {
            changes(
                {operation.redeem_money().from(), reference(operation.redeem_money().reference())});
        } else if (operation.has_register_organisation()) {
            changes({operation.register_organisation().id()});
        } else if (operation.has_grant_mandate()) {
            changes({body.sender()});
            claims.try_emplace(operation.grant_mandate().broker(), false);
            for (const std::string& asset : operation.grant_mandate().assets()) {
                claims.try_emplace(asset, false);
            }
        } else {
            return {{whole_ledger, true}};
        }
    }
    return claims;
}

void LineOrder::add(std::uint64_t line, Claims claims) {
    std::set<std::uint64_t> awaited;
    for (const auto& [name, changes] : claims) {
        Claimants& claimants = claimants_[name];
        if (claimants.writer) {
            awaited.insert(*claimants.writer);
        }
        if (changes) {
            awaited.merge(claimants.readers);
            claimants = {line, {}};
        } else {
            claimants.readers.insert(line);
        }
    }
    for (const std::uint64_t earlier : awaited) {
        lines_.at(earlier).followers.push_back(line);
        saw_conflict_ = true;
    }
    if (awaited.empty()) {
        ready_.insert(line);
    }
    lines_[line] = {std::move(claims), awaited.size(), {}};
}

std::optional<LineOrder::Turn> LineOrder::take() {
    if (ready_.empty()) {
        return std::nullopt;
    }
    const std::uint64_t line = *ready_.begin();
    ready_.erase(line);
    for (const auto& [name, changes] : lines_.at(line).claims) {
        const auto& conflicting = changes ? open_claims_ : open_changes_;
        if (const auto found = conflicting.find(name); found != conflicting.end()) {
            return Turn{line, found->second};
        }
    }
    return Turn{line, std::nullopt};
}

void LineOrder::finish(std::uint64_t line, bool is_open) {
    const Line& finished = lines_.at(line);
    for (const auto& [name, changes] : finished.claims) {
        Claimants& claimants = claimants_[name];
        claimants.readers.erase(line);
        if (claimants.writer == line) {
            claimants.writer.reset();
        }
        if (!claimants.writer && claimants.readers.empty()) {
            claimants_.erase(name);
        }
        if (is_open) {
            open_claims_.try_emplace(name, line);
        }
        if (is_open && changes) {
            open_changes_.try_emplace(name, line);
        }
    }
    for (const std::uint64_t follower : finished.followers) {
        if (--lines_.at(follower).awaited == 0) {
            ready_.insert(follower);
        }
    }
    lines_.erase(line);
}

}  // namespace sanquan::cli
