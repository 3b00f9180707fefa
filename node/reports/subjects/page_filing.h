// The lists from which the API's pages start: the records of one table that have a party, an asset, a status or the like. Pure.
#pragma once

#include "node/reports/subjects/filer.h"

namespace sanquan::reports::subjects {

// The letters are stored.
enum class Facet : char {
    kParty = 'p',
    kAsset = 'a',
    kSector = 's',
    kRegion = 'r',
    kStatus = 't',   // by its number; settled orders are left out, because most orders are
    kContent = 'c',  // by its digest in hexadecimal
    kForm = 'f',
    kCatalogue = 'g',
    kLacksSecurityReview = 'v',  // by the asset's level
    // These have no value.
    kOpen = 'o',  // public assets, deposits with money, and drafts and series that await somebody
    kLive = 'l',
    kUnprocessedProduct = 'u',
    kLacksApproval = 'n',
    kApprovalEnds = 'e',  // by time
};

// `table` is a prefix, such as "order/".
Bytes page_list(ByteView table, Facet facet, ByteView value = {});

// The records right/<asset>/<holder> with a licence that `seller` gave or sold.
Bytes customer_list(ByteView asset, ByteView seller);

// Adds the entries of a record of `table`, which must be one of filed_prefixes().
void file_for_pages(Filer& filer, ByteView table, const Bytes& value);

}  // namespace sanquan::reports::subjects
