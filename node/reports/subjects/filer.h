// Collects the entries of one record, for the functions that file each table. Pure.
#pragma once

#include <cstdint>
#include <string>

#include "ledger/codec/state_policy.pb.h"
#include "ledger/model/chain.h"
#include "ledger/state/read_view.h"
#include "node/reports/subjects/lists.h"
#include "node/reports/task_query.h"

namespace sanquan::reports::subjects {

inline Window around(std::uint64_t time_ms) { return {Window::Kind::kAround, time_ms}; }
inline Window from(std::uint64_t time_ms) { return {Window::Kind::kFrom, time_ms}; }
inline Window once_past(std::uint64_t time_ms) { return {Window::Kind::kSince, time_ms}; }
inline Window until(std::uint64_t time_ms) { return {Window::Kind::kUntil, time_ms}; }
inline Window while_news(std::uint64_t since_ms) { return until(since_ms + kNewsMs); }

inline Bytes record_at(ByteView key) { return list(ListKind::kRecord, key); }

struct Filer {
    const ReadView& state;
    const Chain& chain;
    std::string id;  // the record's key without its table
    Entries entries = {};

    // Whoever reads the list within the window also reads this record, and all that `leads` names.
    void add(const Bytes& name, Window window = {}, const Bytes& leads = {}) {
        if (Bytes& known = entries[place_in(name, window)]; known != leads) {
            known += leads;
        }
    }
    void tell(ByteView party, Window window = {}, const Bytes& leads = {}) {
        if (!party.empty()) {
            add(list(ListKind::kParty, party), window, leads);
        }
    }

    // The two parts of an id such as ASSET/PARTY.
    [[nodiscard]] std::string first() const { return id.substr(0, id.find('/')); }
    [[nodiscard]] std::string second() const { return id.substr(id.find('/') + 1); }
};

void file_statement(Filer& filer, const wire::StatementRecord& statement);

}  // namespace sanquan::reports::subjects
