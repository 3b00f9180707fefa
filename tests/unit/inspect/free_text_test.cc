// Goal: private text is found wherever an operation holds it, and sums and digests raise no alarm.
// Method: statements with one value, inside a draft.
#include "client/inspect/free_text.h"

#include <string>
#include <vector>

#include "ledger/codec/transaction.pb.h"
#include "tests/support/catch.h"

namespace sanquan::inspect {
namespace {

std::vector<PrivateText> found_in_draft(const std::string& form, const std::string& reason) {
    wire::TransactionBody body;
    auto& statement =
        *body.add_operations()->mutable_submit_draft()->add_operations()->mutable_make_statement();
    statement.set_form(form);
    auto& value = *statement.add_values();
    value.set_name("reason");
    value.set_value(reason);
    return find_private_texts(body.SerializeAsString());
}

}  // namespace

TEST_CASE("identifiers in free text are found before signing") {
    for (const char* text : {"请联系13912345678", "１３９１２３４５６７８", "ID 11010519491231002X",
                             "write to li@example.org"}) {
        CHECK(found_in_draft("finding", text).size() == 1);
    }
    for (const char* text : {"late again", "13912345678 CNY", "abcdefabcdefabcdefabc13912345678",
                             "812.0.17.0 813.0.1.0"}) {
        CHECK(found_in_draft("finding", text).empty());
    }
}

TEST_CASE("a case's reason is private unless it is a digest") {
    CHECK(found_in_draft("alert-closure", "no offence").at(0).is_case_reason);
    CHECK(found_in_draft("alert-closure", "salted-" + std::string(64, 'a')).empty());
}

}  // namespace sanquan::inspect
