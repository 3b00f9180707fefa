// The operations of `sanquan statements`. A statement's flags depend on its form, so `attest` lives in policy/.
#include "client/cli/operations/table/groups.h"

namespace sanquan::cli::groups {
namespace {

OperationEntry make_statement() {
    constexpr auto kExample = R"({
        "form": "key-enterprise", "subject": "organisation/X-DATA-EXCHANGE",
        "evidence": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"})";
    return {.sample = {"make_statement", kInformatisation, "", kExample}};
}

OperationEntry end_statement() {
    constexpr auto kExample = R"({"statement": "STATEMENT", "reason": "it no longer holds"})";
    return {.sample = {"end_statement", kInformatisation, "", kExample},
            .command = "end",
            .about = "End a statement before its term; it stays on record",
            .about_zh = "提前终止一份声明；其记录仍然保留",
            .fields = {{.flag = "statement",
                        .path = "statement",
                        .required = kMust,
                        .about = "Statement id",
                        .about_zh = "声明编号",
                        .positional = true},
                       kReason}};
}

}  // namespace

OperationGroup statements() {
    return {"statements",
            "Read, answer and end the statements that `attest` makes",
            "查阅、答复和终止由 `attest` 签署的声明",
            {make_statement(), end_statement()}};
}

}  // namespace sanquan::cli::groups
