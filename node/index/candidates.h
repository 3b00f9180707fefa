// The ids that a page has to look at, in key order, from the lists of the index of subjects. One per request.
//
// It only narrows: the page still checks every record. While the index is being built, it narrows nothing, so the page
// reads the whole table and is slow, but complete.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "node/index/subject_index.h"
#include "node/reports/subjects/page_filing.h"

namespace sanquan::node {

using reports::subjects::Facet;

// Ids in ascending order, which are read as they are needed.
class IdList {
  public:
    using ReadKeys =
        std::function<Result<std::vector<Bytes>>(const Bytes& after, std::size_t limit)>;

    // An id is what follows `prefix` in a key, up to the next slash.
    IdList(Bytes prefix, ReadKeys read) : prefix_(std::move(prefix)), read_(std::move(read)) {}

    // The first id that is not below `least`, which never falls from one call to the next.
    Result<std::optional<std::string>> seek(const std::string& least);
    // Appends all its ids. Use either this or seek().
    Status append_to(std::vector<std::string>& ids);

  private:
    Bytes prefix_;
    ReadKeys read_;
    std::vector<std::string> ahead_;  // descending
    Bytes last_key_;
    std::size_t limit_ = 1;  // of the last read
    bool is_read_ = false;
};

// The ids of the state's own keys under `prefix`.
IdList ids_under(const LedgerService& ledger, const Bytes& prefix);

class Candidates {
  public:
    explicit Candidates(SubjectIndex& index) : index_(index) {}

    // The state that the lists belong to, or null if the index is not ready. The first call opens it.
    const StateSnapshot* state();

    IdList filed(ByteView table, Facet facet, ByteView value = {});
    // The records of `table` in any other list whose entries have no window.
    IdList listed(ByteView table, const Bytes& name);
    // Those of a list by time whose time is not after `horizon_ms`.
    Result<IdList> due(ByteView table, Facet facet, std::uint64_t horizon_ms);

    // Keeps the ids that stand in at least one of these lists.
    void keep(std::vector<IdList> lists);
    // The same for a request's filter, if it has one.
    void filter(ByteView table, Facet facet, const std::optional<std::string>& value);

    [[nodiscard]] bool narrows() const { return !conditions_.empty(); }
    // The first candidate after `id`, which never falls from one call to the next. Needs narrows().
    Result<std::optional<std::string>> after(const std::string& id);

  private:
    using Condition = std::multimap<std::string, IdList>;  // by the id that each has reached

    SubjectIndex& index_;
    std::optional<Result<SubjectIndex::Level>> level_;
    std::vector<Condition> conditions_;
};

}  // namespace sanquan::node
