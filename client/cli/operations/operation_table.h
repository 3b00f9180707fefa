// Which flags fill which operation: the table behind `sanquan org | asset | right | market |
// trade`, the words of its help in English and 中文 side by side. Its rows are in table/.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace sanquan::cli {

enum class FieldKind {
    kText,
    kContent,       // a digest of data, which --file can compute instead
    kTexts,         // one or more
    kFlag,          // present: true
    kOrganisation,  // alias or id
    kRegisteredId,  // likewise, but examples show the id
    kSubject,       // a record's key, in which organisation/ may have an alias
    kSigners,       // one or more aliases or ids, in the order that the ledger asks for
    kSector,        // code or name
    kRegion,        // code or name
    kPlace,         // likewise, or a place that is not listed
    kMoney,         // 125.00:CNY, or 12500:CNY in minor units
    kTime,          // a date, RFC 3339, +30d, or milliseconds since the epoch
    kDuration,      // 30d, or milliseconds
    kShares,        // ORG:BASIS_POINTS, or PART:ORG:BASIS_POINTS
    kConstraints,   // OPERAND:OPERATOR:VALUE[,VALUE], payAmount with :CURRENCY (ODRL)
    kLegs,          // licence:LISTING[:DIGEST], money:LISTING:MONEY, revenue:LISTING:BASIS_POINTS
    kKeys,          // an organisation whose keys in the profile's folder are registered
    kOperations,    // a file of operations, as `sanquan submit` takes it
};

constexpr bool kMust = true;  // FieldFlag::required
constexpr bool kMay = false;

struct FieldFlag {
    std::string_view flag;  // without the dashes
    std::string_view path;  // of the field in the operation, dotted
    FieldKind kind = FieldKind::kText;
    bool required = false;
    const char* about = "";
    const char* about_zh = "";
    std::string_view otherwise = "";    // the value when the flag is not given
    bool positional = false;            // the value may also stand without its flag
    std::string_view former_flag = "";  // a released name that still works
};

struct OperationCommand {
    std::string_view group;
    std::string_view name;
    std::string_view operation;  // member of the oneof in transaction.proto
    const char* about = "";
    const char* about_zh = "";
    std::vector<FieldFlag> fields;
};

// What `sanquan submit --example` prints, and the source of the example in a command's help.
struct OperationSample {
    std::string_view operation;  // member of the oneof in transaction.proto
    std::string_view sender;     // organisation id
    std::string_view also;       // ids of cosigners, separated by blanks
    std::string_view fields;     // JSON; a time may be "+30d" from now; a placeholder for what
                                 // the reader has
};

// Everything that the CLI knows about one operation.
struct OperationEntry {
    OperationSample sample;
    std::string_view command = "";  // empty: its command is written by hand, or it needs a file
    const char* about = "";
    const char* about_zh = "";
    std::vector<FieldFlag> fields = {};
};

struct OperationGroup {
    std::string_view name;
    const char* about = "";
    const char* about_zh = "";
    std::vector<OperationEntry> entries;
};

const std::vector<OperationCommand>& operation_commands();
// In the order of the help.
const std::vector<OperationGroup>& operation_groups();

// Names of the enum that the field holds, without the unspecified one; empty for another type.
std::vector<std::string> choices_of(const OperationCommand& command, const FieldFlag& field);

// All operations, in the order of the help.
std::span<const OperationSample> operation_samples();

// The words in capitals that stand for an id, or for a part of a key, of the reader's own.
std::span<const std::string_view> placeholders();

// nullptr for an unknown operation.
const OperationSample* find_sample(std::string_view operation);

}  // namespace sanquan::cli
