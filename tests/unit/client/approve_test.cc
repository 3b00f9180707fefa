// Goal: an application survives the mail but no change, and a decision signs what was shown. Method: round trips and tables.
#include <cstdint>
#include <string>
#include <utility>

#include "client/cli/approve/application.h"
#include "client/cli/approve/decisions.h"
#include "client/support/aliases.h"
#include "ledger/model/asset_as_seen.h"
#include "tests/support/catch.h"

namespace sanquan::cli {
namespace {

std::string everywhere(std::string text, const std::string& from, const std::string& to) {
    for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size())) {
        text.replace(at, from.size(), to);
    }
    return text;
}

std::string lake_application(const Chain& chain) {
    Application application{"lake-weather", {}};
    application.organisation.set_id("X-LAKE-WEATHER");
    application.organisation.mutable_name()->set_en("Lake Weather");
    application.organisation.mutable_name()->set_zh("湖区气象");
    application.organisation.set_kind(wire::ENTERPRISE);
    application.organisation.set_region("530000");
    return signed_application(chain, application, SigningKey::generate()).value();
}

OfficeCase registration_case() {
    OfficeCase one;
    one.code = one.subject = "530000S0100000001S";
    one.asset.set_level(wire::IMPORTANT);
    one.needs_grading = one.needs_certificate = true;
    return one;
}

TEST_CASE("an application is read after a mail program has handled it", "[cli][approve]") {
    const Context context;
    const Chain chain;
    const std::string file = lake_application(chain);
    std::string wrapped = file;
    wrapped.insert(file.size() - 40, "\r\n");
    for (const std::string& mailed :
         {file, "\xEF\xBB\xBF" + everywhere(file, "\n", "\r\n"), wrapped,
          "Dear office,\n> " + everywhere(file, "\n", "\n> ") + "\nRegards {Li}\n",
          everywhere(file, "  ", "\u00A0 "), everywhere(file, "\"", "”"),
          everywhere(file, "Lake Weather", "Lake\nWeather"),
          everywhere(file, "湖区气象", "\xBA\xFE\xC7\xF8\xC6\xF8\xCF\xF3")}) {
        CAPTURE(mailed);
        const auto read = parse_application(context, chain, mailed);
        REQUIRE(read.has_value());
        CHECK(read->organisation.name().zh() == "湖区气象");
        CHECK(read->organisation.name().en() == "Lake Weather");
    }
}

TEST_CASE("an application that was changed is refused, with the cause", "[cli][approve]") {
    const Context context;
    const Chain chain;
    Chain other;
    other.id.octets[0] = 1;
    const std::string file = lake_application(chain);
    for (const auto& [text, cause] :
         {std::pair{everywhere(file, "Lake Weather", "Lake Bank"), "changed"},
          {everywhere(file, "lake-weather", "lake-bank"), "changed"},
          {everywhere(file, "ENTERPRISE", "GOVERNMENT_BODY"), "changed"},
          {lake_application(other), "another network"},
          {file.substr(0, file.size() / 2), "not a whole application"},
          {"", "not a whole application"},
          {"-----BEGIN ENCRYPTED PRIVATE KEY-----", "private key"}}) {
        const auto read = parse_application(context, chain, text);
        REQUIRE_FALSE(read.has_value());
        CHECK(read.error().code == Code::kBadApplication);
        CHECK_THAT(read.error().context, Catch::Contains(cause));
    }
}

TEST_CASE("an alias is one word that cannot be taken for an id or a path", "[cli][approve]") {
    CHECK(alias_for_name(" Lake Weather Co., Ltd. ") == "lake-weather-co-ltd");
    CHECK(alias_for_name("湖区气象") == "湖区气象");
    CHECK(alias_for_name("../--as $(x)") == "as-x");
    CHECK(alias_for_name("915300000000000051").empty());
    CHECK(alias_for_name("lake\u200Bweather").empty());
}

TEST_CASE("only a plain yes approves, and a refusal has its reason", "[cli][approve]") {
    const Context context;
    const OfficeCase one = registration_case();
    const auto fits = [&](const std::string& line) {
        const auto answer = parse_officer_answer(context, line);
        return answer && check_answer_fits(context, one, *answer);
    };
    for (const char* line :
         {"y", " YES\r", "同意", "n a copy", "拒绝　重复登记", "l core", "级别 一般 已脱敏"}) {
        CAPTURE(line);
        CHECK(fits(line));
    }
    for (const char* line :
         {"", "y if it is theirs", "yy", "n", "l general", "l secret", "n \x1b[2J"}) {
        CAPTURE(line);
        CHECK_FALSE(fits(line));
    }
}

TEST_CASE("a certificate names the level that the office has just set", "[cli][approve]") {
    OfficeCase one = registration_case();
    const std::string name = one.name();
    const auto operations = decision_operations(Chain(), one, {Choice::kApprove, wire::CORE},
                                                TimeMs{1}, /*names_seen=*/true);
    const auto seen = [&] {
        return Bytes(asset_as_seen(Chain(), one.asset, one.dataset, one.description).view());
    };
    REQUIRE(operations.size() == 2);
    CHECK(operations[0].review_grading().seen() == seen());
    one.asset.set_level(wire::CORE);
    CHECK(operations[1].certify_asset().seen() == seen());
    CHECK_FALSE(one.has_name(name));
    CHECK(one.has_name(one.subject));
}

TEST_CASE("an edition is a case of its own, and a refusal stops only that edition",
          "[cli][approve]") {
    const Context context;
    OfficeCase one;
    one.code = "530000S0100000001S";
    one.subject = one.code + "/12";
    one.edition.set_number(12);
    CHECK(subject_of_name(one.name()) == one.subject);
    for (const std::string& typed :
         {one.code + '/', one.code + "/twelve", std::string("rain/12")}) {
        CHECK(subject_of_name(typed).empty());
    }
    CHECK_FALSE(check_answer_fits(context, one, {Choice::kApprove, wire::CORE}));
    CHECK_FALSE(check_answer_fits(context, one, {Choice::kRefuse}));
    const OfficerAnswer refusal{Choice::kRefuse, wire::LEVEL_UNSPECIFIED, "it names a person"};
    CHECK(check_answer_fits(context, one, refusal));
    for (const auto& [answer, change] :
         {std::pair{refusal, wire::STOP_EDITION},
          {OfficerAnswer{Choice::kApprove}, wire::APPROVE_EDITION}}) {
        const auto operations =
            decision_operations(Chain(), one, answer, TimeMs{1}, /*names_seen=*/true);
        REQUIRE(operations.size() == 1);
        CHECK(operations[0].change_edition().edition() == 12);
        CHECK(operations[0].change_edition().change() == change);
    }
    // An approval that was meant for the review must not lift a stop that came meanwhile.
    const std::string as_listed = one.name();
    one.edition.set_status(wire::EDITION_STOPPED);
    CHECK(one.is_appeal());
    CHECK_FALSE(one.has_name(as_listed));
}

TEST_CASE("the exchange sees a listing's plan and what it replaces", "[cli][approve]") {
    const Context context;
    OfficeCase one;
    one.code = "530000S0100000001S";
    one.subject = "L-2";
    one.dataset.set_real_time(true);
    one.dataset.set_accrual_periodicity("R/P1D");
    one.plan.set_name("month\x1b[2J");
    one.plan.set_subscription(true);
    one.plan.set_history_ms(UINT64_MAX);
    one.plan.set_replaces("L-1");
    const std::string shown = case_lines(context, one, TimeMs{1});
    for (const char* words :
         {"daily", "month\\u{1b}[2J", "all earlier editions", "L-1", "delist"}) {
        CHECK_THAT(shown, Catch::Contains(words));
    }
}

}  // namespace
}  // namespace sanquan::cli
