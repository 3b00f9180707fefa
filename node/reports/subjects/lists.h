// The lists of the index of subjects, and the bytes of their entries. Pure.
//
// An entry's key is its list, its window and the key of the record that made it. Its value names the lists that it leads to.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <vector>

#include "ledger/base/bytes.h"
#include "ledger/base/result.h"

namespace sanquan::reports::subjects {

// The kinds of list. The letters are stored.
enum class ListKind : char {
    kEverybody = 'e',
    kOffices = 'f',
    kDue = 'd',         // what only the report about everybody needs
    kDeals = 'D',       // the same, where only the parties and overseers of a deal see the task
    kComplaints = 'C',  // disputed orders
    kAllSectors = 'a',
    kWithdrawals = 'w',
    kSector = 's',      // by sector: assets that may need an office
    kUnreviewed = 'v',  // by level: assets without a security review
    kRole = 'j',        // by role: questions to its holders
    kContent = 'c',     // by digest: assets without a certificate
    // By organisation.
    kParty = 'p',
    kVenue = 'V',     // an exchange's open orders, once they are delivered
    kMentions = 'M',  // deals that it may read because they name it
    kRights = 'h',
    kPurchases = 'b',  // delivered orders
    kStock = 'm',      // a seller's open listings, and the files that it cannot deliver
    // By asset.
    kOwners = 'o',
    kUsers = 'u',     // its open listings, operators and open statements
    kSources = 'g',   // what the owners of its sources hear of too
    kCopies = 'k',    // its contents and twins
    kLicences = 'l',  // all its grants
    kDeliveries = 'y',
    kMeters = 'E',  // the open ones
    kPages = 'P',   // see page_filing.h
    kRecord = 'r',  // no list: it leads to the one record with this key
};

// The list's name. Several names in a row are an entry's value.
Bytes list(ListKind list_kind, ByteView name = {});

// When an entry matters to a question that looks from now to a horizon.
struct Window {
    enum class Kind : char {
        kAround = 'a',  // its time lies between the two
        kFrom = 'f',    // its time is not after the horizon
        kSince = 's',   // its time has come
        kUntil = 'u',   // its time has not passed
    };
    Kind kind = Kind::kFrom;
    std::uint64_t time_ms = 0;
};

struct TimeRange {
    std::uint64_t now_ms = 0;
    std::uint64_t horizon_ms = 0;
};

using Entries = std::map<Bytes, Bytes>;
// The first `limit` entries with `prefix` whose keys follow `after`.
using ReadEntries =
    std::function<Result<Entries>(const Bytes& prefix, const Bytes& after, std::size_t limit)>;

// An entry's key without that of its record.
Bytes place_in(const Bytes& name, Window window);

// Visits the list's entries that matter, and skips the others without reading them all.
Status visit_current(const ReadEntries& read, const Bytes& name, TimeRange range,
                     const std::function<void(ByteView record, ByteView leads)>& visit);

// The keys of up to `limit` records after `after`, in their order, of a list whose entries have no window.
Result<std::vector<Bytes>> keys_in(const ReadEntries& read, const Bytes& name, const Bytes& after,
                                   std::size_t limit);

}  // namespace sanquan::reports::subjects
