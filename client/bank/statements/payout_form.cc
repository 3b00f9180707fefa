#include "client/bank/statements/payout_form.h"

#include <algorithm>
#include <map>
#include <utility>

#include "client/bank/statements/cells.h"
#include "client/bank/statements/headings.h"

namespace sanquan::bank::statements {
namespace {

// BOUND: a template's header is near its top, and every payout gets a row of its width.
constexpr std::size_t kFormRowsMax = 30;
constexpr std::size_t kFormColumnsMax = 100;

Slot slot_of(const std::string& heading) {
    static const std::map<Field, Slot> kSlots = {{Field::kPayeeAccount, Slot::kAccount},
                                                 {Field::kAccount, Slot::kAccount},
                                                 {Field::kPayeeName, Slot::kName},
                                                 {Field::kName, Slot::kName},
                                                 {Field::kPayeeBank, Slot::kBank},
                                                 {Field::kBank, Slot::kBank},
                                                 {Field::kAmount, Slot::kAmount},
                                                 {Field::kCredit, Slot::kAmount},
                                                 {Field::kDebit, Slot::kAmount},
                                                 {Field::kCurrency, Slot::kCurrency},
                                                 {Field::kRemark, Slot::kReference},
                                                 {Field::kSerial, Slot::kReference},
                                                 {Field::kPayerAccount, Slot::kPayerAccount},
                                                 {Field::kOwnAccount, Slot::kPayerAccount},
                                                 {Field::kPayerName, Slot::kPayerName}};
    // In a batch transfer, a bare 账号 is that of the payee.
    static const std::map<std::string_view, Slot> kBare = {
        {"序号", Slot::kNumber},      {"顺序号", Slot::kNumber},
        {"编号", Slot::kNumber},      {"number", Slot::kNumber},
        {"no", Slot::kNumber},        {"账号", Slot::kAccount},
        {"卡号", Slot::kAccount},     {"银行账号", Slot::kAccount},
        {"account", Slot::kAccount},  {"accountnumber", Slot::kAccount},
        {"iban", Slot::kAccount},     {"户名", Slot::kName},
        {"姓名", Slot::kName},        {"账户名称", Slot::kName},
        {"accountname", Slot::kName}, {"开户行", Slot::kBank},
        {"开户银行", Slot::kBank},    {"开户行名称", Slot::kBank},
        {"bank", Slot::kBank},        {"转账金额", Slot::kAmount},
        {"汇款金额", Slot::kAmount},  {"支付金额", Slot::kAmount}};
    const std::string key = word_key(heading.substr(0, heading.find('(', 1)));
    if ((key.ends_with("行号") && !key.starts_with("付")) || key == "bankcode") {
        return Slot::kBankCode;
    }
    Slot slot = Slot::kFixed;
    if (kBare.contains(key)) {
        slot = kBare.at(key);
    } else if (const auto match = match_heading(heading); match && kSlots.contains(match->field)) {
        slot = kSlots.at(match->field);
    }
    if (slot == Slot::kAmount && mentions(heading, {"万元", "千元", "大写"})) {
        return Slot::kFixed;
    }
    return slot == Slot::kAmount &&
                   mentions(heading, {"(分", ":分", "为分", "单位分", "以分", "fen", "cents"})
               ? Slot::kMinorUnits
               : slot;
}

std::size_t count_slots(const std::vector<FormColumn>& columns, Slot slot) {
    return static_cast<std::size_t>(std::ranges::count(columns, slot, &FormColumn::slot));
}

bool is_payout_header(const std::vector<FormColumn>& columns) {
    return count_slots(columns, Slot::kAccount) == 1 && count_slots(columns, Slot::kName) > 0 &&
           count_slots(columns, Slot::kReference) > 0 &&
           count_slots(columns, Slot::kAmount) + count_slots(columns, Slot::kMinorUnits) == 1;
}

Status fix_values(PayoutForm& form, const imports::SheetRow& below, const Language& language) {
    const auto account = std::ranges::find(form.columns, Slot::kAccount, &FormColumn::slot);
    const bool is_example =
        !value_at(below, static_cast<std::size_t>(account - form.columns.begin())).empty();
    for (std::size_t i = 0; i < form.columns.size(); ++i) {
        FormColumn& column = form.columns[i];
        const std::string value = is_example ? "" : value_at(below, i);
        const bool is_spare =
            column.slot == Slot::kReference && count_slots(form.columns, Slot::kReference) > 1;
        if (!value.empty() &&
            (column.slot == Slot::kFixed || column.slot == Slot::kCurrency || is_spare)) {
            column = {Slot::kFixed, value};
        }
        const std::string heading = imports::plain_cell(form.head.back()[i]);
        if (column.slot == Slot::kFixed && value.empty() &&
            (heading.starts_with('*') || heading.ends_with('*') || mentions(heading, {"(必填"}))) {
            return fail(Code::kBadRequest,
                        language.say(
                            "the template requires {0}; write its value into the row below the "
                            "header, and leave that row's payee empty",
                            "模板要求填写“{0}”；请在表头的下一行填入该值，并将该行的收款人信息留空",
                            excerpt(heading)));
        }
    }
    return {};
}

}  // namespace

PayoutForm plain_payout_form(const Language& language) {
    return {language.say("Payouts", "批量转账"),
            {{language.say("number", "序号"), language.say("account", "收款账号"),
              language.say("name", "收款户名"), language.say("bank", "收款开户行"),
              language.say("bank_code", "联行号"), language.say("amount", "金额"),
              language.say("currency", "币种"), language.say("reference", "附言")}},
            {{Slot::kNumber},
             {Slot::kAccount},
             {Slot::kName},
             {Slot::kBank},
             {Slot::kBankCode},
             {Slot::kAmount},
             {Slot::kCurrency},
             {Slot::kReference}}};
}

Result<PayoutForm> read_payout_form(std::string_view bytes, const Language& language) {
    SANQUAN_TRY_ASSIGN(const auto sheets, imports::read_sheets(bytes, "", language));
    for (const imports::Sheet& sheet : sheets) {
        PayoutForm form{sheet.name, {}, {}};
        for (auto row = sheet.rows.begin(); row != sheet.rows.end() && row->number <= kFormRowsMax;
             ++row) {
            form.head.resize(std::max(row->number, form.head.size() + 1));
            form.columns.clear();
            for (std::size_t i = 0; i < std::min(row->cells.size(), kFormColumnsMax); ++i) {
                form.head.back().push_back(row->cells[i].text);
                form.columns.push_back({slot_of(value_at(*row, i))});
            }
            if (is_payout_header(form.columns)) {
                SANQUAN_TRY(fix_values(
                    form, row + 1 == sheet.rows.end() ? imports::SheetRow() : row[1], language));
                return form;
            }
        }
    }
    return fail(
        Code::kBadRequest,
        language.say(
            "the template needs a header with the payee's account and name, one amount and a "
            "remark; correct it, or leave out --template",
            "模板的表头须包含收款账号、收款户名、一个金额列和附言；请修改模板，或去掉 --template"));
}

}  // namespace sanquan::bank::statements
