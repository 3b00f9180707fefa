// A case as one HTML file: its account, its rows as a workbook, their proofs and a supervisor's signature. No I/O.
//
// The last line holds the voucher of a `case-file` statement, whose evidence is the digest of every byte before that line.
// docs/reference/cases.md has the format, and the console's case-file.ts is its second reader.
#pragma once

#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/api/reports.h"
#include "client/cli/shell/command.h"
#include "ledger/proof/trade_voucher.h"

namespace sanquan::cli {

constexpr std::size_t kCaseFileBytesMax = 128U << 20U;
constexpr const char* kCaseFileForm = "case-file";

struct CaseContent {
    api::Tables answer;  // of /v1/alert-cases/ID
    std::vector<Bytes> receipts = {};
    std::vector<Bytes> trades = {};
    Bytes signer = {};  // the voucher of its organisation, for its name
};

struct VerifiedCase {
    boost::json::object json;
    std::string text;
    VerifiedFact basis;
};

// The rows of one table of a case, or none.
api::ListOfView case_rows(const api::Tables& answer, const std::string& table);
// What was found and who decided what, in sentences that are safe to print.
std::vector<std::string> case_account(const Context& context, const api::Tables& answer);
// Whether the voucher shows the row's asset, parties and amount.
bool shows_row(const VerifiedTrade& trade, const api::CitedRow& row);

// The page without its last line. kProofInvalid if the rows contradict their proofs, so that nobody signs those.
Result<std::string> make_case_page(Context& context, const CaseContent& content,
                                   const VoucherCheck& check);
Bytes case_digest(const Chain& chain, ByteView page);
std::string case_seal_line(ByteView voucher);

bool is_case_file(ByteView file);
// The errors of verify_voucher; kProofInvalid for any change after signing.
Result<VerifiedCase> verify_case_file(const Context& context, ByteView file,
                                      const VoucherCheck& check);

}  // namespace sanquan::cli
