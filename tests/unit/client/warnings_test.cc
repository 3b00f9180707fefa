// Goal: refusals and offers say what their reader must know. Method: made-up answers of a node.
#include <boost/json/array.hpp>
#include <string>

#include "client/cli/buy/offer_text.h"
#include "client/cli/queries/steps_text.h"
#include "tests/support/catch.h"
#include "tests/support/fake_answer.h"

namespace sanquan::cli {

TEST_CASE("a company abroad is not told to use its own region", "[cli][warnings]") {
    Context context;
    const auto says = [&](const char* region, const char* words) {
        boost::json::array wanted;
        wanted.emplace_back(boost::json::object{{"name", "region"}, {"value", region}});
        return step_refusal_text(context, {{"code", "REGION_MISMATCH"}, {"would_pass", wanted}})
                   .find(words) != std::string::npos;
    };
    CHECK(says("VN", "needs a Chinese region"));
    CHECK_FALSE(says("VN", "would pass"));
    CHECK(says("530000", "would pass"));
    context.chinese = true;
    CHECK(says("VN", "境外机构不能登记资产"));
}

TEST_CASE("the offer of an overdue series warns its buyer", "[cli][warnings]") {
    const Context context;
    for (const bool is_overdue : {false, true}) {
        trade::Offer offer;
        offer.is_series = true;
        boost::json::object about;
        about["series"] = {{"live", true}, {"overdue", is_overdue}, {"due_ms", "5000"}};
        offer.about = api::fake<decltype(offer.about)>(about);
        CHECK((buy::offer_text(context, offer).find("overdue since") != std::string::npos) ==
              is_overdue);
    }
}

TEST_CASE("an offer shows no term that its listing lacks", "[cli][warnings]") {
    const Context context;
    for (const char* field : buy::kLicenceFields) {
        CHECK(buy::term_text(context, trade::Offer(), field).empty());
    }
}

}  // namespace sanquan::cli
