// Maintains the indexes through which rules find statements, because contracts cannot scan the
// state. An index is a bounded list of marks, and a mark is a short summary of one statement.
//
// There is one list for each pair of form and subject. An answer, or a statement with a key field,
// is also entered in a separate list for its topic. The bound on one list therefore does not limit
// how many such statements a subject can have.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

#include "contracts/policy/statements.h"

namespace sanquan::contracts {

// BOUND: a hook reads a whole list.
constexpr std::size_t kStatementMarksMax = 256;
constexpr std::size_t kMarksPerSignerMax = 64;

Bytes statement_index_key(const StatementQuery& query);
wire::StatementMark make_mark(const wire::StatementRecord& statement);

// The list from which the statement is never dropped while it is live.
StatementQuery home_list(const wire::StatementRecord& statement);

// The live statement that a new one replaces.
std::optional<wire::StatementRecord> find_predecessor(const ReadView& view, TimeMs now,
                                                      const wire::StatementRecord& statement);
// kStatementsFull.
Verdict require_statement_room(const ReadView& view, TimeMs now,
                               const wire::StatementRecord& statement);

// Stores a new statement and lists it.
void add_statement(Overlay& overlay, TimeMs now, const wire::StatementRecord& statement);
// Stores a statement that was just closed or ended, and takes it off its lists.
void close_statement(Overlay& overlay, const wire::StatementRecord& statement);
// Ends a statement in the sender's name. Without a reason, it counts as replaced by its successor.
void end_statement(Overlay& overlay, const Context& context, wire::StatementRecord statement,
                   std::string_view reason, std::string_view successor = {});

}  // namespace sanquan::contracts
