// Operations written by people and scripts as JSON, turned into signed transactions.
//
// A document is one operation {"issue_money": {…}}, a list of them, or {"as", "also", "mode",
// "valid_ms", "valid_until_ms", "operations"}, whose members win over the flags.
#pragma once

#include <boost/json/array.hpp>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "client/cli/operations/document_aliases.h"
#include "client/cli/shell/command.h"
#include "client/lib/profile.h"
#include "client/lib/transaction_builder.h"
#include "client/support/signing_keys.h"
#include "ledger/base/result.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::cli {

// The operations of a document, without its other members; kBadRequest and the codes of strict JSON.
Result<boost::json::array> read_operations(const std::string& document);

struct SubmitDefaults {
    std::string sender;             // alias or id
    std::vector<std::string> also;  // aliases or ids
    std::string mode = "INDEPENDENT";
    std::uint64_t valid_ms = 300'000;
};

struct BuiltTransaction {
    client::UnsignedTransaction transaction;
    std::string sender;                // id
    std::vector<std::string> signers;  // ids, sender first
};

class OperationFile {
  public:
    // `valid_ms` counts from the clock, or from `ledger_time` while that is later.
    OperationFile(const client::Profile& profile, SigningKeysOf keys_of, SubmitDefaults defaults,
                  TimeMs ledger_time = {});

    // Makes paid uses carry a reference; see TransactionBuilder::rules().
    void follow_rules(client::RulesOf rules) { rules_ = std::move(rules); }

    // Lets cosigners and the fields of operations be aliases, also those that the profile lacks.
    void know_aliases(IdOfAlias id_of) { id_of_ = std::move(id_of); }

    // kBadRequest and the codes of strict JSON and of json_format, with the place in the document.
    Result<BuiltTransaction> build_line(const std::string& document);
    // As above, signed by the keys of every signer; kNoSigningKey.
    Result<client::SignedTransaction> sign_line(const std::string& document);
    // As build_line, with the file and line in every message.
    Result<BuiltTransaction> build_file(const std::string& file, const std::string& document);

  private:
    const client::Profile& profile_;
    SigningKeysOf keys_of_;
    SubmitDefaults defaults_;
    TimeMs ledger_time_;
    client::RulesOf rules_;
    IdOfAlias id_of_;
};

// Names every wrong date and media type: kBadFieldForm. `path` leads the message, as in "operations[0].".
Status check_field_forms(const wire::Operation& operation, const std::string& path = {});

// Puts "FILE:LINE: " before an error that names a byte or a field of `document`, and "FILE: " before any other.
Error in_file(Error error, const std::string& file, std::string_view document);

// --as, --also, --mode, --valid-ms, and the document as --file or alone.
void add_document_flags(Subcommand* command, const Context& context, SubmitDefaults& defaults,
                        std::string& file);

}  // namespace sanquan::cli
