// Goal: a party book always answers as a fresh read of the state does, and spares repeated reads.
// Method: seeded writes, deletions and rollbacks of every type of record that it keeps.
#include "contracts/core/party_records.h"

#include <random>

#include "contracts/core/records.h"
#include "ledger/model/state_keys.h"
#include "tests/support/catch.h"
#include "tests/unit/contracts/signed_transaction.h"

namespace sanquan::contracts {
namespace {

std::string all_that_is_known(PartyRecords& party, const std::string& broker) {
    const auto shown = [](const auto* record) {
        return record == nullptr ? "absent " : to_hex(encode(*record)) + " ";
    };
    std::string known = shown(party.organisation()) + shown(party.freeze()) +
                        shown(party.role(wire::EXCHANGE)) + shown(party.role(wire::AUDITOR)) +
                        (party.is_unconfirmed() ? "unconfirmed " : "confirmed ");
    const auto* index = party.mandates(broker);
    known += shown(index);
    for (int i = 0; index != nullptr && i < index->mandates_size(); ++i) {
        known += shown(party.mandate(i).get());
    }
    return known;
}

void edit_a_party(Overlay& overlay, const std::string& id, const std::string& broker,
                  std::mt19937_64& random) {
    wire::OrganisationRecord organisation;
    organisation.set_claimed_ms(random());
    wire::FreezeRecord freeze;
    freeze.set_expires_ms(random());
    wire::RoleRecord role;
    role.set_valid_until_ms(random());
    wire::MandateIndexRecord index;
    index.add_mandates(random() % 2 == 0 ? "M-1" : "M-2");
    const std::vector<std::pair<Bytes, Bytes>> edits{
        {keys::organisation(id), encode(organisation)},
        {keys::freeze(keys::organisation(id)), encode(freeze)},
        {keys::role(id, wire::EXCHANGE), encode(role)},
        {keys::role(id, wire::AUDITOR), encode(role)},
        {keys::unconfirmed(id), ""},
        {keys::mandates(id, broker), encode(index)}};
    if (const std::size_t choice = random() % (edits.size() + 1); choice == edits.size()) {
        wire::MandateRecord mandate;
        mandate.set_granted_ms(random());
        store(overlay, keys::mandate(index.mandates(0)), mandate);
    } else if (random() % 3 == 0) {
        overlay.erase(edits[choice].first);
    } else {
        overlay.put(edits[choice].first, edits[choice].second);
    }
}

TEST_CASE("a party book follows every write and rollback", "[contracts][party_book]") {
    std::mt19937_64 random(GENERATE(1U, 2U));
    const sanquan::testing::MapView parent(
        {{keys::mandate("M-1"), ""}, {keys::mandate("M-2"), ""}});
    Overlay overlay(parent);
    PartyBook book(overlay);
    const auto any = [&](const char* first, const char* second) {
        return std::string(random() % 2 == 0 ? first : second);
    };
    for (int step = 0; step < 3'000; ++step) {
        const std::uint64_t choice = random() % 6;
        if (choice == 0) {
            overlay.begin();
        } else if (choice == 1 && overlay.depth() > 0) {
            overlay.rollback();
        } else if (choice == 2 && overlay.depth() > 0) {
            overlay.commit();
        } else if (choice == 3) {
            const std::string id = any("X-A", "X-B");
            edit_a_party(overlay, id, any("X-C", "X-D"), random);
        }
        const std::string id = any("X-A", "X-B");
        const std::string broker = any("X-C", "X-D");
        PartyRecords fresh(overlay, id);
        REQUIRE(all_that_is_known(*book.find(overlay, id), broker) ==
                all_that_is_known(fresh, broker));
    }
}

TEST_CASE("a party book serves only its own overlay, and is bounded", "[contracts][party_book]") {
    const sanquan::testing::MapView parent({{keys::organisation("X-A"), ""}});
    Overlay overlay(parent);
    PartyBook book(overlay);
    // The parent parses anew for each read, so a second read would give another address.
    const auto* first = book.find(overlay, "X-A")->organisation();
    overlay.put(keys::balance("X-A", "CNY"), "");
    overlay.put(keys::mandate_totals("X-A", "X-B"), "");
    CHECK(overlay.watched_edits() == 0);
    CHECK(book.find(overlay, "X-A")->organisation() == first);
    CHECK(book.find(parent, "X-A") == nullptr);
    CHECK(book.find(overlay, std::string(65, 'X')) == nullptr);
    std::size_t kept = 1;
    while (kept < 10'000 && book.find(overlay, std::to_string(kept)) != nullptr) {
        ++kept;
    }
    CHECK(kept == 2'048);
    CHECK(book.find(overlay, "X-A") != nullptr);
}

}  // namespace
}  // namespace sanquan::contracts
