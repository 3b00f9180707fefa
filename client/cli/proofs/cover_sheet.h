// Cover sheets: HTML pages that carry vouchers to a reader who has only a browser.
//
// Anybody can edit such a page, so it has no script and never claims to be verified. Verifiers read only its
// data-voucher="BASE64" attributes. The first is the subject, and the others prove the orders, names and titles behind its ids.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "ledger/display/paper.h"
#include "ledger/proof/trade_voucher.h"

namespace sanquan::cli {

constexpr std::size_t kEnclosuresMax = 32;

struct Enclosure {
    Bytes voucher;
    VerifiedFact fact;
};

// `subject`, followed by the records that it refers to. Reports on standard error what it has to leave out.
std::vector<Enclosure> gather_enclosures(
    const Context& context, Enclosure subject,
    const std::function<Result<Enclosure>(const std::string& key)>& fetch);

// The page, in the context's language and zone.
std::string make_cover_sheet(const Context& context, const std::vector<Enclosure>& enclosures);

// The same for a trade's voucher, which needs no others.
std::string make_cover_sheet(const Context& context, const VerifiedTrade& trade, ByteView voucher);

// A paper that ends with how to verify the vouchers that the caller appends. `fact` is any of them.
std::string voucher_paper(const Context& context, Paper paper, const VerifiedFact& fact);

// The parts of a cover sheet, for other pages that enclose vouchers. `title` is escaped.
std::string page_opening(const Context& context, std::string_view title,
                         std::string_view styles = "");
std::string voucher_notice(const Context& context, const VerifiedFact& fact);
std::string enclosure_html(ByteView voucher);

// A line on what a reader might wrongly conclude from the fact. It may be empty.
std::string voucher_limits(const Context& context, const VerifiedFact& fact);

// Whether a file is HTML, which no voucher is.
bool is_cover_sheet(ByteView file);

// The vouchers in a page, still unverified; kBadEncoding when one is damaged, kTooLong.
Result<std::vector<Bytes>> enclosed_vouchers(ByteView page);

}  // namespace sanquan::cli
