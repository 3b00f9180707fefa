// The words of guarantees/servers.table.
#include "contracts/access/access.h"
#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "ledger/codec/delivery.pb.h"
#include "ledger/model/hosting_keys.h"
#include "tests/support/sample_genesis.h"
#include "tests/unit/contracts/words.h"

namespace sanquan::contracts::testing {
namespace {

Access ask_access(const World& world, const std::vector<std::string>& arguments) {
    std::map<std::string, std::string> named;
    for (const std::string& argument : arguments) {
        const auto equals = argument.find('=');
        named[argument.substr(0, equals)] = argument.substr(equals + 1);
    }
    AccessQuestion question{arguments.at(0), /*only_delivers=*/false, named["asset"],
                            named["order"],  named["grant"],          named["use"],
                            std::nullopt};
    question.is_sample = named.contains("sample");
    question.is_sealed = named.contains("sealed");
    question.is_for_calls = named.contains("calls");
    question.hosted_for = named["hosted_for"];
    question.meter = named["meter"];
    if (named.contains("edition")) {
        question.edition = named["edition"] == "newest"
                               ? kNewestEdition
                               : static_cast<std::uint32_t>(std::stoul(named["edition"]));
    }
    if (named.contains("key")) {
        question.key = sanquan::testing::key_of(named["key"]).id().bytes();
    }
    return decide_access(world.state(), world.context().block(), question);
}

std::string access_terms_text(const AccessTerms& terms) {
    const std::map<AccessBasis, std::string> bases = {
        {AccessBasis::kOrder, "ORDER"},  {AccessBasis::kGrant, "GRANT"},
        {AccessBasis::kOpen, "OPEN"},    {AccessBasis::kOwner, "OWNER"},
        {AccessBasis::kMeter, "METER"},  {AccessBasis::kSample, "SAMPLE"},
        {AccessBasis::kReview, "REVIEW"}};
    return bases.at(terms.basis) + ":" + terms.fingerprint.substr(0, 1) +
           (terms.must_deliver ? ":deliver" : "") + (terms.is_metered ? ":metered" : "") +
           (terms.is_paid_by_use ? ":paid" : "") +
           (terms.uses_left ? ":" + std::to_string(*terms.uses_left) : "");
}

}  // namespace

Vocabulary server_words() {
    Vocabulary words;
    words.questions["access"] = [](const World& world, const std::vector<std::string>& arguments) {
        return std::string(text(ask_access(world, arguments).code));
    };
    words.questions["terms"] = [](const World& world, const std::vector<std::string>& arguments) {
        const Access access = ask_access(world, arguments);
        return access.terms ? access_terms_text(*access.terms) : "none";
    };
    words.questions["server"] = [](const World& world, const std::vector<std::string>& arguments) {
        const Access access = ask_access(world, arguments);
        return access.terms ? access.terms->seller : "none";
    };
    words.questions["service"] = [](const World& world, const std::vector<std::string>& arguments) {
        const auto service = service_of(world.state(), world.context(), arguments.at(0));
        return service ? service->address() : "none";
    };
    // hosted_assets SELLER HOST COUNT
    words.commands["hosted_assets"] = [](World& world, const std::vector<std::string>& arguments) {
        wire::HostRecord chosen;
        chosen.set_host(arguments.at(1));
        for (int i = std::stoi(arguments.at(2)); i > 0; --i) {
            chosen.add_assets(std::to_string(i));
        }
        store(world.state(), keys::host_of(arguments.at(0)), chosen);
    };
    return words;
}

}  // namespace sanquan::contracts::testing
