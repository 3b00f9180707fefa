#include "client/cli/call/books.h"

#include <boost/json/serialize.hpp>
#include <cstddef>
#include <system_error>

#include "client/cli/buy/incoming_file.h"
#include "client/lib/download_request.h"
#include "client/support/answer.h"
#include "client/support/read_file.h"
#include "client/support/visible.h"
#include "client/support/write_file.h"
#include "ledger/codec/strict_json.h"
#include "ledger/crypto/derived_key.h"
#include "ledger/crypto/digest.h"
#include "ledger/crypto/random.h"
#include "ledger/model/suite.h"

namespace sanquan::cli::call {
namespace {

constexpr const char* kBooksName = "books.json";
constexpr std::size_t kBooksBytesMax = 4U << 20U;
constexpr std::size_t kSecretBytes = 32;
constexpr std::size_t kReferenceDigits = 24;

Bytes derive(HashAlgorithm algorithm, const Books& books, ByteView what, std::uint64_t which) {
    return hash(algorithm, {books.secret, what, std::to_string(which)}).bytes();
}

Result<Books> parse_books(const Bytes& text) {
    SANQUAN_TRY_ASSIGN(const auto value, parse_strict_json(text, kBooksBytesMax));
    const boost::json::object object =
        value.is_object() ? value.get_object() : boost::json::object();
    Books books;
    SANQUAN_TRY_ASSIGN(books.secret, from_hex(member_text(object, "secret")));
    SANQUAN_TRY_ASSIGN(books.limit, Amount::parse(member_text(object, "limit")));
    SANQUAN_TRY_ASSIGN(books.spent, Amount::parse(member_text(object, "spent")));
    const boost::json::object& licences = member_object(object, "licences");
    for (const auto& licence : licences) {
        SANQUAN_TRY_ASSIGN(books.licences[licence.key()],
                           Amount::parse(member_text(licences, licence.key())));
    }
    books.currency = member_text(object, "currency");
    books.reference = member_text(object, "reference");
    books.number = member_number(object, "number");
    books.meter = member_text(object, "meter");
    books.meter_order_reference = member_text(object, "meter_order_reference");
    books.previous_claimed = member_number(object, "previous_claimed");
    if (books.secret.size() != kSecretBytes) {
        return fail(Code::kIo);
    }
    return books;
}

}  // namespace

Result<Amount> Books::committed() const {
    Amount sum = spent;
    for (const auto& licence : licences) {
        SANQUAN_TRY_ASSIGN(sum, sum.plus(licence.second));
    }
    return sum;
}

Amount Books::left_after(Amount more) const {
    const Amount left = limit.minus(committed().value_or(limit)).value_or(Amount());
    return left.minus(more).value_or(Amount());
}

std::string Books::reference_of_meter(std::uint64_t which) const {
    return "call-" + to_hex(derive(HashAlgorithm::kSha256, *this, "reference", which))
                         .substr(0, kReferenceDigits);
}

Result<SigningKey> Books::key_of_meter(const Chain& chain, std::uint64_t which) const {
    return derive_key(key_algorithm(chain.suite),
                      derive(chain.content_hash(), *this, "key", which));
}

std::filesystem::path calls_folder(const Context& context, const std::string& buyer) {
    return context.profile_dir / "calls" / client::encode_segment(buyer);
}

Result<std::filesystem::path> books_folder(const Context& context, const std::string& buyer,
                                           const std::string& listing) {
    if (!listing.starts_with("L-")) {
        return fail(Code::kBadRequest,
                    context.say("{0} is not a listing's id", "{0} 不是挂牌编号", visible(listing)));
    }
    return calls_folder(context, buyer) / client::encode_segment(listing);
}

Result<Books> load_books(const std::filesystem::path& folder) {
    const std::filesystem::path file = folder / kBooksName;
    if (std::error_code error; !std::filesystem::exists(file, error) && !error) {
        Books books;
        books.secret = random_bytes(kSecretBytes);
        return books;
    }
    SANQUAN_TRY_ASSIGN(const Bytes text, read_whole_file(file, kBooksBytesMax));
    auto books = parse_books(text);
    if (!books) {
        return fail(Code::kIo, file.string() +
                                   " is damaged; run `sanquan meters close`, then remove its "
                                   "folder and give --limit again");
    }
    return books;
}

Status save_books(const std::filesystem::path& folder, const Books& books) {
    boost::json::object licences;
    for (const auto& [reference, price] : books.licences) {
        licences[reference] = price.to_string();
    }
    const boost::json::object object{{"secret", to_hex(books.secret)},
                                     {"currency", books.currency},
                                     {"limit", books.limit.to_string()},
                                     {"reference", books.reference},
                                     {"licences", licences},
                                     {"number", std::to_string(books.number)},
                                     {"meter", books.meter},
                                     {"meter_order_reference", books.meter_order_reference},
                                     {"spent", books.spent.to_string()},
                                     {"previous_claimed", std::to_string(books.previous_claimed)}};
    const std::filesystem::path file = folder / kBooksName;
    const std::filesystem::path beside = file.string() + ".new";
    std::error_code error;
    std::filesystem::remove(beside, error);
    SANQUAN_TRY(write_file(beside, boost::json::serialize(object) + '\n', /*owner_only=*/true));
    std::filesystem::rename(beside, file, error);
    // ORDER: the books must outlast a power cut before money moves, or the limit would be spent again.
    buy::sync_folder_of(file);
    return error ? fail(Code::kIo, "cannot write " + file.string() + ": " + error.message())
                 : Status();
}

}  // namespace sanquan::cli::call
