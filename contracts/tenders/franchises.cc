#include "contracts/tenders/franchises.h"

#include <algorithm>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

std::vector<Franchise> running_franchises(const ReadView& view, const Context& context,
                                          ByteView sector) {
    std::vector<Franchise> running;
    const auto record = peek<tables::Sector>(view, sector);
    if (!record) {
        return running;
    }
    for (const auto& id : record->franchises()) {
        auto franchise = load_existing<wire::FranchiseRecord>(view, keys::franchise(id));
        if (franchise.valid_from_ms() <= context.time.value &&
            context.time.value < franchise.valid_until_ms()) {
            running.push_back({id, std::move(franchise)});
        }
    }
    return running;
}

std::optional<Franchise> running_franchise_of(const ReadView& view, const Context& context,
                                              ByteView sector, ByteView platform) {
    for (auto& franchise : running_franchises(view, context, sector)) {
        if (franchise.record.platform() == platform) {
            return std::move(franchise);
        }
    }
    return std::nullopt;
}

std::optional<Franchise> exclusive_franchise(const ReadView& view, const Context& context,
                                             ByteView sector) {
    const auto record = peek<tables::Sector>(view, sector);
    if (!record || record->franchises().empty()) {
        return std::nullopt;
    }
    // BOUND: two records, not all of the sector's. An exclusive franchise runs alone (invariant exclusive_franchises), so
    // only its successor is listed after it. One that was given up before it began has an empty term.
    for (auto id = record->franchises().rbegin(); id != record->franchises().rend(); ++id) {
        const auto last = peek_existing<tables::Franchise>(view, *id);
        if (last->valid_from_ms() <= context.time.value &&
            last->valid_from_ms() < last->valid_until_ms()) {
            return last->exclusive() && context.time.value < last->valid_until_ms()
                       ? std::optional(Franchise{*id, *last})
                       : std::nullopt;
        }
    }
    return std::nullopt;
}

std::optional<Franchise> next_franchise(const ReadView& view, const Context& context,
                                        ByteView sector) {
    const auto record =
        context.has(Change::kFranchisesSucceed) ? peek<tables::Sector>(view, sector) : nullptr;
    if (!record || record->franchises().empty()) {
        return std::nullopt;
    }
    const std::string& id = *record->franchises().rbegin();
    const auto last = peek_existing<tables::Franchise>(view, id);
    return context.time.value < last->valid_from_ms() ? std::optional(Franchise{id, *last})
                                                      : std::nullopt;
}

void schedule_franchise(Overlay& overlay, const Context& context, Franchise& franchise,
                        std::uint64_t term_ms) {
    wire::FranchiseRecord& record = franchise.record;
    std::uint64_t from = context.time.value;
    for (const Franchise& running : running_franchises(overlay, context, record.sector())) {
        if (running.record.exclusive() || record.exclusive()) {
            from = std::max(from, running.record.valid_until_ms());
        }
    }
    record.set_valid_from_ms(from);
    record.set_valid_until_ms(from + term_ms);
    store(overlay, keys::franchise(franchise.id), record);

    // The role lasts as long as the longest franchise that it follows from. A platform that succeeds itself keeps it.
    const bool is_platform =
        holds_role(overlay, context, record.platform(), wire::PLATFORM_COMPANY, record.sector());
    const Bytes key = keys::role(record.platform(), wire::PLATFORM_COMPANY, record.sector());
    auto role = load<wire::RoleRecord>(overlay, key).value_or(wire::RoleRecord());
    role.set_granted_by(franchise.id);
    role.set_granted_ms(is_platform ? context.time.value : from);
    role.set_valid_until_ms(std::max(is_platform && !record.exclusive() ? role.valid_until_ms() : 0,
                                     record.valid_until_ms()));
    store(overlay, key, role);
}

}  // namespace sanquan::contracts
