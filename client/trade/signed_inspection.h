// Inspections and promises of columns as they stand on the ledger (docs/reference/forms.md#inspections), for sellers, offices and buyers. Any thread.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/inspect/inspection.h"
#include "client/support/language.h"
#include "client/trade/ledger.h"

namespace sanquan::trade {

// Why a column's identifiers are not personal, by Column::label().
using Explanations = std::map<std::string, std::string>;

struct SignedInspection {
    std::string statement;  // its id
    std::string signer;
    TimeMs made;
    inspect::Inspection result;
    std::uint64_t omitted_columns = 0;  // of a very wide file; `result` lacks them
    Explanations explanations;
    bool contradicts = false;  // an office found the seller's counts to be wrong
};

struct ColumnPromise {
    std::string statement;  // changes with the promise
    std::string signer;
    TimeMs made;
    std::vector<inspect::Column> columns;
    std::string note;  // for subscribers
};

// What the ledger says about one file of an asset.
struct FileInspections {
    bool is_supported = false;   // false before rules version 5, where nothing can be signed
    bool may_sign = false;       // the reader's organisation may sign an inspection
    bool knows_layouts = false;  // false at a node of release 0.4.0
    Bytes file;                  // the fingerprint
    std::optional<SignedInspection> seller;
    std::optional<SignedInspection> office;
    std::optional<ColumnPromise> promise;
    std::optional<SignedInspection> latest;  // the seller's newest, of any file; never in a listing
    std::optional<SignedInspection> before;  // of the file that was desensitised into this one
    boost::json::object json;                // as the node answered

    // An older node would show buyers the second form as the first, and they would reject an honest file.
    [[nodiscard]] bool can_carry(const inspect::Inspection& result) const;
    // An office's count outweighs the seller's. Null: not inspected.
    [[nodiscard]] const SignedInspection* counted() const {
        const auto& one = office ? office : seller;
        return one ? &*one : nullptr;
    }
};

using GetAnswer = std::function<Result<boost::json::object>(const std::string& target)>;

// `file` is a fingerprint as registered; empty means what a buyer would get now. An older node gives an empty result.
Result<FileInspections> load_inspections(const GetAnswer& get, const std::string& asset,
                                         ByteView file = {});
Result<FileInspections> load_inspections(Ledger& ledger, const std::string& asset,
                                         ByteView file = {});
// From that answer, or from a listing's `about`: any object that may have the member `inspections`.
Result<FileInspections> read_inspections(const boost::json::object& holder);

// Gives hidden columns and their explanations the names that `file` has in the same places.
SignedInspection with_names_of(const inspect::Inspection& file, SignedInspection stated);

// The asset must exist, but need not have this file yet. kTooLong if the explanations alone do not fit.
// An empty reason counts its column as explained, but is not written.
// It leaves out the names that the layout hides, so call inspect::choose_hidden_names first.
Result<wire::Operation> make_inspection(const std::string& asset, ByteView file,
                                        const inspect::Inspection& result,
                                        const Explanations& explanations);
// It takes the place of any earlier promise, and without columns it withdraws that; kTooLong.
Result<wire::Operation> make_promise(const std::string& asset,
                                     const std::vector<inspect::Column>& columns,
                                     const std::string& note = {});

// The size and the number of identifiers, without a line end.
std::string counts_text(const Language& language, const inspect::Inspection& result);
// One line for each.
std::string explanations_text(const Language& language, const Explanations& explanations);
// Whole lines: who counted, the table of columns, findings and explanations; or "not inspected".
std::string inspections_text(const Language& language, const FileInspections& inspections);

}  // namespace sanquan::trade
