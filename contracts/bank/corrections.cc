#include "contracts/bank/corrections.h"

#include "contracts/bank/custody.h"
#include "contracts/bank/custody_book.h"
#include "contracts/bank/debts.h"
#include "contracts/core/records.h"
#include "contracts/money/supply.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/bank_keys.h"

namespace sanquan::contracts {

wire::CreditRecord credit_named(const ReadView& view, const std::string& bank,
                                const wire::CorrectCredit& terms) {
    if (terms.line() != 0) {
        const Bytes key = keys::bank_line(terms.money().currency(), bank, terms.line());
        return or_blank(peek<wire::BankLineRecord>(view, key))->credit();
    }
    if (!terms.payout().empty()) {
        const auto payout = peek<tables::Payout>(view, terms.payout());
        return payout && payout->bank() == bank ? payout->credit() : wire::CreditRecord();
    }
    return *or_blank(peek<tables::Credit>(view, bank, terms.reference()));
}

wire::CreditRecord credit_drafted(const ReadView& view, TimeMs now, const std::string& submitter,
                                  const wire::CorrectCredit& terms) {
    const std::string bank = bank_meant(terms, submitter);
    return bank == submitter || succeeds_bank(view, now, submitter, bank)
               ? credit_named(view, bank, terms)
               : wire::CreditRecord();
}

std::vector<Bytes> corrections_of(const ReadView& view, ByteView member) {
    constexpr std::size_t kListedMax = 256;  // BOUND: older ones are still found by their names
    std::vector<Bytes> found;
    std::string id = or_blank(peek<tables::CorrectionLast>(view, member))->subject();
    while (!id.empty() && found.size() < kListedMax) {
        found.push_back(keys::correction(id));
        id = peek_existing<wire::CorrectionRecord>(view, found.back())->previous();
    }
    return found;
}

std::string corrected_member(const ReadView& view, ByteView key) {
    return peek_existing<wire::CorrectionRecord>(view, key)->member();
}

Verdict check_overruled_correction(const ReadView& view, ByteView key) {
    const auto correction = peek_existing<wire::CorrectionRecord>(view, key);
    return correction->terms().reference().empty()
               ? require_custody(view, correction->taken().currency(), correction->bank())
               : kPass;
}

void overrule_correction(Overlay& overlay, const Context& context, ByteView key) {
    auto correction = load_existing<wire::CorrectionRecord>(overlay, key);
    correction.set_overruled_ms(context.time.value);
    store(overlay, key, correction);
    note_debt(overlay, std::string(key.substr(key.find('/') + 1)), correction);
    if (!correction.terms().reference().empty()) {
        issue_to(overlay, correction.member(), correction.taken(), context.time);
        return;
    }
    CustodyBook book(overlay, context, correction.taken().currency(), correction.bank());
    std::int64_t loss = bank_sum(correction.taken());
    book.give(correction.member(), loss);
    wire::BankLineRecord line = book.line(correction.terms().line());
    if (line.entry().meaning().kind() == wire::LINE_WAITING &&
        keys::correction(line.credit().correction()) == key) {
        loss -= line.open();
        line.set_open(bank_sum(line.credit().money()));
        restate(line, wire::LINE_DEPOSIT).set_member(correction.member());
        book.put(line);
    }
    book.head().set_unrecovered(book.head().unrecovered() + loss);
    book.close({});
}

}  // namespace sanquan::contracts
