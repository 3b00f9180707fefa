// Goal: a seller's file records exactly the invoices that it names, once, or nothing at all.
// Method: CSV texts and written workbooks are read and planned against a small answer of a node.
#include "client/books/invoice_file.h"

#include <algorithm>
#include <boost/json/parse.hpp>
#include <fstream>

#include "client/books/invoice_values.h"
#include "client/books/report_tables.h"
#include "client/books/workbook_writer.h"
#include "ledger/base/amount.h"
#include "tests/support/catch.h"
#include "tests/support/fake_answer.h"
#include "tests/support/path_in_tree.h"

namespace sanquan::books {
namespace {

api::Tables invoices_answer() {
    auto answer = boost::json::parse(
        R"({"currencies": {"CNY": 2}, "names": {"X-A": {"zh": "轮渡（大理）"}}, "tables": [
        {"name": "to_issue", "zh": "应开发票", "columns": [{"name": "month", "zh": "所属月份"},
            {"name": "customer", "zh": "购买方", "type": "party"}, {"name": "missing", "zh": "待开票金额", "type": "money"}],
         "rows": [{"missing": "150000"}, {"missing": "5300", "document": "credit-note"},
                  {"missing": "100", "customer": "X-B"}, {"missing": "200", "customer": "X-B", "month": "2026-11"}]},
        {"name": "items", "rows": [{"sale": "O-1", "missing": "50000"}, {"sale": "O-2", "missing": "100000"}]},
        {"name": "prepaid", "rows": [{"sale": "prepaid:O-3", "missing": "240000", "customer": "X-P", "vat_rate": "6%"},
                                     {"sale": "prepaid:O-5", "missing": "40000"}, {"sale": "prepaid:O-4", "missing": "700", "customer": "X-B"}]},
        {"name": "recorded", "rows": [{"number": "77", "total": "900", "status": "valid"}, {"number": "88", "total": "1", "status": "void"},
            {"number": "00000066", "total": "8000", "status": "valid"}, {"number": "00000055", "total": "7000", "status": "reversed"},
            {"number": "00000056", "total": "7000", "status": "valid", "document": "credit-note", "sales": ["reverses:00000055"]}]}]})");
    for (auto& table : answer.at("tables").as_array()) {
        for (auto& row : table.at("rows").as_array()) {
            row.as_object().insert({{"issuer", "X-ME"},
                                    {"customer", "X-A"},
                                    {"month", "2026-12"},
                                    {"currency", "CNY"},
                                    {"status", "missing"},
                                    {"document", "invoice"}});
        }
    }
    return api::fake<api::Tables>(answer.as_object());
}

// The new invoices in short, or the refusal.
std::string planned_invoices(const std::string& bytes, bool allows_excess = false,
                             const std::vector<std::string>& columns = {}) {
    auto sheets = imports::read_sheets(bytes, "", {});
    REQUIRE(sheets);
    const auto file = read_invoice_file(*sheets, "", columns, {});
    if (!file) {
        return file.error().context;
    }
    const auto plan = plan_invoices(file->invoices, invoices_answer(), "X-ME", allows_excess, {});
    if (!plan) {
        return plan.error().context;
    }
    std::string text;
    for (const auto& one : plan->fresh) {
        text += fmt::format("{} {} {} {}{};", one.number(), one.customer(), one.month(),
                            one.credit_note() ? "-" : "",
                            Amount::decode(one.total().amount())->to_string());
        for (const std::string& sale : one.sales()) {
            text += sale.starts_with("O-") ? "" : sale + ';';
        }
    }
    for (const std::string& number : plan->to_void) {
        text += "void " + number + ';';
    }
    for (const std::string& name : plan->outsiders) {
        text += "outside " + name + ';';
    }
    for (const std::string& warning : plan->warnings) {
        text += warning;
    }
    return text;
}

constexpr const char* kInvoiceHeader = "Invoice number,Customer,Total,Month,Sale\n";

TEST_CASE("rows become invoices", "[invoices]") {
    const auto plan = [](const std::string& rows) {
        return planned_invoices(kInvoiceHeader + rows);
    };
    CHECK(plan("No. ００１ 2,轮渡(大理)\n,X-B\n合计,,1500") == "0012 X-A 2026-12 150000;");
    CHECK(plan("1,X-A,\"¥1,000.50\"\n2,X-A") == "1 X-A 2026-12 100050;2 X-A 2026-12 49950;");
    CHECK(plan("1,X-A,(53.00)") == "1 X-A 2026-12 -5300;");
    CHECK(plan("1,X-A,-53") == "1 X-A 2026-12 -5300;");
    CHECK(plan("1,X-B,,2026-11\n1,X-B,,2026-12") == "1 X-B 2026-11 200;1 X-B 2026-12 100;");
    CHECK(plan("1,,,,O-1\n1,,,,O-2") == "1 X-A 2026-12 150000;");
    CHECK(plan("77,X-A,9.00\n88,X-A,1") == "88 X-A 2026-12 100;");
    CHECK(planned_invoices("number,customer,total\n1,X-A,2000", true) == "1 X-A 2026-12 200000;");
    CHECK(planned_invoices("发票号码,数电票号码,购方识别号,金额,价税合计,发票状态\n"
                           "--,26532000000012345678,X-A,100,106,正常\n00123456,,X-A,50,53,正常\n"
                           "00123457,,X-A,50,53,已作废\n") ==
          "00123456 X-A 2026-12 5300;26532000000012345678 X-A 2026-12 10600;");
}

TEST_CASE("a list is taken as the tax system issued it", "[invoices]") {
    std::ifstream cases(path_in_tree("tests/unit/bank/invoice_lists.tsv"));
    REQUIRE(cases.is_open());
    std::string header;
    for (std::string line; std::getline(cases, line);) {
        const std::size_t tab = line.find('\t');
        if (tab == std::string::npos) {
            if (!line.starts_with('#')) {
                header = line + '\n';
            }
            continue;
        }
        std::ranges::replace(line, '|', '\n');
        const std::string said = planned_invoices(header + line.substr(0, tab));
        const std::string wanted = line.substr(tab + 1);
        INFO(line << ": " << said);
        CHECK((wanted.starts_with('!') ? said.find(wanted.substr(1)) != std::string::npos
                                       : '=' + said == wanted));
    }
}

TEST_CASE("a doubtful row stops the whole file", "[invoices]") {
    const std::pair<std::string, const char*> faults[] = {
        {"2.6532E+19,X-A", "lost digits"},
        {"26532000000012300000,X-A", "lost digits"},
        {"26532000000012345678 26532000000012345679,X-A", "one invoice"},
        {"#N/A,X-A", "formula"},
        {"1,X-A,N/A", "row 2"},
        {"1,X-C", "nothing to invoice"},
        {"1,X-B", "--month"},
        {"1,,5", "customer is missing"},
        {"1,X-A,1500.01", "--allow-excess"},
        {"1,X-A\n2,,,,O-1", "row 3"},
        {"1,X-A\n2,X-A", "nothing is left"},
        {"1,X-A,5\n1,X-A,5", "earlier row"},
        {"1,X-A\n1,X-B,,2026-11", "earlier row"},
        {"77,X-A,10", "invoices void 77"},
        {"77,X-B", "invoices void 77"},
        {",X-A", "no row has"}};
    for (const auto& [rows, cause] : faults) {
        const std::string said = planned_invoices(kInvoiceHeader + rows);
        INFO(rows << ": " << said);
        CHECK(said.find(cause) != std::string::npos);
    }
}

TEST_CASE("no total is guessed beside money that was not read", "[invoices]") {
    struct Listed {
        std::string headings;
        std::string cells;
        std::string outcome;
        std::vector<std::string> columns = {};
    };
    const Listed lists[] = {
        {"Invoice total", "212.00", " 21200;"},
        {"Total amount", "212", " 21200;"},
        {"发票金额", "-21.20", " -2120;"},
        {"Net,VAT", "1000.5,60.03", " 106053;"},
        {"金额（不含税）,税额", "-20,-1.2", " -2120;"},
        {"金额（含税）,税额", "212,12", " 21200;"},
        {"金额,税额,数量,Paid", "212,0.00,3,212", " 21200;"},
        {"序号,Issued,Note", "4,20261203,room 12", " 150000;"},
        {"金额,税额", "200,12", "net=金额"},
        {"金额,税额", "200,12", " 21200;", {"net=金额"}},
        {"金额,税额", "212,12", " 21200;", {"total=金额"}},
        {"Billed", "212", "'Billed' was not read"},
        {"Billed", "212", " 21200;", {"total=Billed"}},
        {"Billed", "212", " 150000;", {"total="}},
        {"Note", "(¥21.20)", "'Note' was not read"},
        {"大写", "贰佰元整", "'大写' was not read"},
        {"", "212.00", "'#3' was not read"},
        {"价税合计,金额", ",200", "'金额' was not read"},
        {"Total (excl. VAT)", "200", "give both"},
        {"Net,VAT (%)", "200,6", "give both"},
        {"本月开票数", "212.00", "was not read"},
        {"本月开票数", "212", "was not read"},
        {"Billed to date", "212.00", "was not read"},
        {"Billed", "212.00 THB", "was not read"},
        {"Billed", "212 kyat", "was not read"},
        {"Note", "12月开票212元", "was not read"},
        {"大写", "贰佰壹拾贰元伍角", "was not read"},
        {"金额,大写", "200,贰佰壹拾贰元整", "may not be the total"},
        {"金额,大写", "212.50,贰佰壹拾贰元伍角", " 21250;"},
        {"金额,税率", "200,6%", "may not be the total"},
        {"Amount,VAT rate", "200,0.06", "may not be the total"},
        {"金额,税率,单价,Paid", "200,0%,12.50,200.00", " 20000;"},
        {"年,税率,地址,开票人,Ref,Issued", "2026,6%,2单元,陆元,PO-12,2026.12.03", " 150000;"},
        {"Total (USD)", "212", "nothing to invoice"},
        {"金额（美元）", "212", "nothing to invoice"},
        {"Total (RMB)", "212", " 21200;"},
        {"Total (USD),Currency", "212,CNY", "two currencies"},
        {"Net,VAT", "-20,1.2", "same sign"}};
    for (const Listed& list : lists) {
        const std::string said = planned_invoices(
            "Invoice,Customer," + list.headings + "\n1,X-A," + list.cells, false, list.columns);
        INFO(list.headings << ": " << said);
        CHECK(said.find(list.outcome) != std::string::npos);
    }
}

TEST_CASE("a list's void rows and unused columns are named", "[invoices]") {
    const auto sheets = imports::read_sheets(
        "发票号码,客户,金额,价税合计,作废标志\n1,X-A,50,53,是\n2,X-A,50,53,否\n", "", {});
    REQUIRE(sheets);
    const auto file = read_invoice_file(*sheets, "", {}, {});
    REQUIRE(file);
    CHECK(file->invoices.at(0).state == InvoiceState::kVoid);
    CHECK(file->invoices.at(1).state == InvoiceState::kValid);
    CHECK(file->columns.unused == std::vector<std::string>{"金额"});
}

TEST_CASE("a month is read as people and spreadsheets write it", "[invoices]") {
    for (const char* typed : {"2026-03", "2026/3", "2026.03", "202603", "2026年3月", "Mar-26",
                              "March 2026", "2026/3/1"}) {
        CHECK(read_month(typed, {}).value_or(typed) == "2026-03");
    }
    for (const char* typed : {"2026-13", "2026.1", "3", "soon", ""}) {
        CHECK(read_month(typed, {}).value_or("refused") == "refused");
    }
    CHECK(month_before("2027-01") == "2026-12");
    CHECK(month_before("2026-10") == "2026-09");
}

TEST_CASE("the filled-in workbook is read in both languages", "[invoices]") {
    const Language language{GENERATE(false, true)};
    auto sheets = make_sheets(invoices_answer(), language, {});
    sheets.resize(1);
    add_invoice_columns(sheets, language);
    sheets[0].rows[0].cells[0] = {"26532000000012345678"};
    CHECK(planned_invoices(*make_workbook(sheets)) == "26532000000012345678 X-A 2026-12 150000;");
    sheets[0].rows[0].cells[0] = {"00123456", CellKind::kNumber};
    CHECK(planned_invoices(*make_workbook(sheets)).find("lost digits") != std::string::npos);
}

TEST_CASE("a workbook changes no text and rounds no sum", "[workbook]") {
    const Cell cell = GENERATE(Cell{"=1+1"}, Cell{"007"}, Cell{"_x0041_x0042_"}, Cell{"<r>a&b</r>"},
                               Cell{"12,345,678,901,234.56", CellKind::kMoney});
    const auto read =
        imports::read_sheets(*make_workbook({{"one", "a/b", {{"a", "A"}}, {{{cell}}}}}), "", {});
    REQUIRE(read);
    CHECK(read->at(0).rows.at(1).cells.at(0).text == cell.text);
    CHECK_FALSE(read->at(0).rows.at(1).cells.at(0).is_number);
}

TEST_CASE("pages join table by table", "[workbook]") {
    const auto answer = join_pages({invoices_answer(), invoices_answer()});
    CHECK(table_rows(answer, "to_issue").value().size() == 8);
    CHECK(table_rows(answer, "items").value().size() == 4);
}

TEST_CASE("nothing is planned from an answer that lacks a table or a sum", "[invoices]") {
    const std::vector<TypedInvoice> typed{{.number = "1", .customer = "X-A"}};
    boost::json::object answer = invoices_answer().json();
    REQUIRE(plan_invoices(typed, invoices_answer(), "X-ME", false, {}));
    SECTION("the recorded invoices") { answer.at("tables").as_array().pop_back(); }
    SECTION("the missing sum") {
        answer.at("tables").at(0).at("rows").at(0).as_object().erase("missing");
    }
    const auto plan = plan_invoices(typed, api::fake<api::Tables>(answer), "X-ME", false, {});
    REQUIRE_FALSE(plan);
    CHECK(plan.error().code == Code::kBadAnswer);
}

}  // namespace
}  // namespace sanquan::books
