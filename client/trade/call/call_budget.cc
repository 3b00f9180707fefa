#include "client/trade/call/call_budget.h"

#include <boost/json/serialize.hpp>
#include <cstddef>
#include <system_error>

#include "client/api/buyer_files.h"
#include "client/lib/download_request.h"
#include "client/support/open_file.h"
#include "client/support/read_file.h"
#include "client/support/visible.h"
#include "client/support/write_file.h"
#include "ledger/codec/strict_json.h"
#include "ledger/crypto/derived_key.h"
#include "ledger/crypto/digest.h"
#include "ledger/crypto/random.h"
#include "ledger/model/references.h"
#include "ledger/model/suite.h"

namespace sanquan::trade {
namespace {

constexpr const char* kBudgetName = "books.json";
constexpr std::size_t kBudgetBytesMax = 4U << 20U;
constexpr std::size_t kSecretBytes = 32;
constexpr std::size_t kReferenceDigits = 24;

Bytes derive(HashAlgorithm algorithm, const CallBudget& budget, ByteView what,
             std::uint64_t which) {
    return hash(algorithm, {budget.secret, what, std::to_string(which)}).bytes();
}

Result<CallBudget> parse_budget(const Bytes& text) {
    SANQUAN_TRY_ASSIGN(const auto value, parse_strict_json(text, kBudgetBytesMax));
    SANQUAN_TRY_ASSIGN(
        const auto saved,
        api::SavedBudget::read(value.is_object() ? value.get_object() : boost::json::object()));
    CallBudget budget;
    SANQUAN_TRY_ASSIGN(budget.secret, from_hex(saved.secret()));
    SANQUAN_TRY_ASSIGN(budget.limit, Amount::parse(saved.limit()));
    SANQUAN_TRY_ASSIGN(budget.spent, Amount::parse(saved.spent()));
    for (const std::string& reference : saved.licences().keys()) {
        SANQUAN_TRY_ASSIGN(budget.licences[reference],
                           Amount::parse(saved.licences().of(reference)));
    }
    budget.currency = saved.currency();
    budget.reference = saved.reference();
    budget.number = saved.number();
    budget.meter = saved.meter();
    budget.meter_order_reference = saved.meter_order_reference();
    budget.previous_claimed = saved.previous_claimed();
    if (budget.secret.size() != kSecretBytes) {
        return fail(Code::kIo);
    }
    return budget;
}

}  // namespace

Result<Amount> CallBudget::committed() const {
    Amount sum = spent;
    for (const auto& licence : licences) {
        SANQUAN_TRY_ASSIGN(sum, sum.plus(licence.second));
    }
    return sum;
}

Amount CallBudget::left_after(Amount more) const {
    const Amount left = limit.minus(committed().value_or(limit)).value_or(Amount());
    return left.minus(more).value_or(Amount());
}

std::string CallBudget::reference_of_meter(std::uint64_t which) const {
    return references::budget_meter(
        to_hex(derive(HashAlgorithm::kSha256, *this, "reference", which))
            .substr(0, kReferenceDigits));
}

Result<SigningKey> CallBudget::key_of_meter(const Chain& chain, std::uint64_t which) const {
    return derive_key(key_algorithm(chain.suite),
                      derive(chain.content_hash(), *this, "key", which));
}

std::filesystem::path calls_folder(const Session& session, const std::string& buyer) {
    return session.profile_dir / "calls" / client::encode_segment(buyer);
}

Result<std::filesystem::path> budget_folder(const Session& session, const std::string& buyer,
                                            const std::string& listing) {
    if (!listing.starts_with("L-")) {
        return fail(Code::kBadRequest,
                    session.say("{0} is not a listing's id", "{0} 不是挂牌编号", visible(listing)));
    }
    return calls_folder(session, buyer) / client::encode_segment(listing);
}

Result<CallBudget> load_budget(const Buyer& buyer, const std::filesystem::path& folder) {
    const std::filesystem::path file = folder / kBudgetName;
    if (std::error_code error; !std::filesystem::exists(file, error) && !error) {
        CallBudget budget;
        budget.secret = random_bytes(kSecretBytes);
        return budget;
    }
    SANQUAN_TRY_ASSIGN(const Bytes text, read_whole_file(file, kBudgetBytesMax));
    auto budget = parse_budget(text);
    if (!budget) {
        return buyer.stop(Code::kIo, CallObstacle::kBudgetDamaged, {file.string()});
    }
    return budget;
}

Status save_budget(const std::filesystem::path& folder, const CallBudget& budget) {
    boost::json::object licences;
    for (const auto& [reference, price] : budget.licences) {
        licences[reference] = price.to_string();
    }
    const boost::json::object object{{"secret", to_hex(budget.secret)},
                                     {"currency", budget.currency},
                                     {"limit", budget.limit.to_string()},
                                     {"reference", budget.reference},
                                     {"licences", licences},
                                     {"number", std::to_string(budget.number)},
                                     {"meter", budget.meter},
                                     {"meter_order_reference", budget.meter_order_reference},
                                     {"spent", budget.spent.to_string()},
                                     {"previous_claimed", std::to_string(budget.previous_claimed)}};
    const std::filesystem::path file = folder / kBudgetName;
    const std::filesystem::path beside = file.string() + ".new";
    std::error_code error;
    std::filesystem::remove(beside, error);
    SANQUAN_TRY(write_file(beside, boost::json::serialize(object) + '\n', /*owner_only=*/true));
    std::filesystem::rename(beside, file, error);
    // ORDER: the budget must outlast a power cut before money moves, or the limit would be spent again.
    sync_folder_of(file);
    return error ? fail(Code::kIo, "cannot write " + file.string() + ": " + error.message())
                 : Status();
}

}  // namespace sanquan::trade
