// The records through which statements are found. Contracts cannot scan the state, so hooks read bounded lists of marks.
//
// Each form and subject has one list. A statement with a key, or an answer, also stands in a list of its own topic, so a
// subject can have any number of them.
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
