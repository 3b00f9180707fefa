// Result keeps the members and conversions of tl::expected, which programs written against libsanquan use.
// Each case uses them as such a program would, and counts the owners of a value to see that none leaks.
#include "ledger/base/result.h"

#include <memory>
#include <optional>
#include <vector>

#include "tests/support/catch.h"

namespace sanquan::result_test {

Result<int> halved(int number) {
    if (number % 2 != 0) {
        return fail(Code::kBadEncoding, "odd");
    }
    return number / 2;
}

tl::expected<int, Error> quartered(int number) {
    SANQUAN_TRY_ASSIGN(const int half, halved(number));
    return halved(half);
}

Status check_quarters(int number) {
    SANQUAN_TRY(quartered(number));
    return {};
}

TEST_CASE("a Result converts to and from tl::expected") {
    CHECK(*quartered(12) == 3);
    CHECK(check_quarters(8).has_value());
    CHECK(check_quarters(6).error().context == "odd");
    CHECK(check_quarters(5).error().code == Code::kBadEncoding);
    const Result<long> wider = quartered(8);
    CHECK((wider == 2 && 3 != wider));
    const Result<long>::Base base(wider);
    CHECK(*base == 2);
    const Status::Base status = check_quarters(5);
    CHECK(Status(status).error().context == "odd");
}

TEST_CASE("a failed Result never becomes a value") {
    const Result<bool> flag = halved(3);
    CHECK_FALSE(flag.has_value());
    const Result<std::optional<int>> optional = halved(3);
    CHECK_FALSE(optional.has_value());
    const tl::expected<bool, Error> copied = flag;
    CHECK_FALSE(copied.has_value());
    CHECK(halved(3).value_or(7) == 7);
    CHECK_THROWS_AS(halved(3).value(), tl::bad_expected_access<Error>);
    CHECK(Status(fail(Code::kIo, {})).error().context.empty());
}

TEST_CASE("a Result goes on with a function") {
    CHECK(*halved(8).and_then(halved) == 2);
    CHECK(halved(6).and_then(halved).error().context == "odd");
    CHECK(*halved(8).transform([](int half) { return std::to_string(half); }) == "4");
    CHECK(*check_quarters(8).map([] { return 1; }) == 1);
    CHECK(halved(3).map_error([](const Error& error) { return error.context; }).error() == "odd");
    CHECK(*halved(3).or_else([](const Error&) { return quartered(4); }) == 1);
    std::string seen;
    check_quarters(3).or_else([&seen](const Error& error) { seen = error.context; });
    CHECK(seen == "odd");
}

TEST_CASE("a Result owns its value through every assignment") {
    const auto value = std::make_shared<int>(5);
    Result<std::shared_ptr<int>> first = value;
    Result<std::shared_ptr<int>> second(tl::unexpect, Error{Code::kIo, "disk"});
    first.swap(second);
    CHECK(first.error().context == "disk");
    CHECK(value.use_count() == 2);
    first = second;
    first = *first;
    CHECK(value.use_count() == 3);
    second = tl::make_unexpected(Error{Code::kIo, ""});
    first.emplace();
    CHECK(value.use_count() == 1);
    CHECK(Result<std::vector<int>>(tl::in_place, {1, 2})->size() == 2);
    static_assert(!std::is_copy_constructible_v<Result<std::unique_ptr<int>>>);
}

}  // namespace sanquan::result_test
