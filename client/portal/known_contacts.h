// The contact that a company gave when it joined. The authority calls it before it replaces the company's keys. Any thread.
//
// It is kept only at the applicant's wish, as the paper contact/COMPANY. Each function takes an application's entry.
#pragma once

#include "client/portal/node_forwarder.h"
#include "client/portal/paper_store.h"

namespace sanquan::portal {

// SECURITY: only a company that is not yet registered can name a contact. Otherwise a thief could name itself.
bool is_newcomer(const boost::json::object& entry, NodeForwarder& nodes);

// Keeps it if the applicant wished so and its key is now the company's. kIo, and the nodes' failures.
Status keep_known_contact(const PaperStore& papers, const boost::json::object& entry,
                          NodeForwarder& nodes);

// Adds `known_contact` to an application for a new key. Only the authority may see the result.
void add_known_contact(const PaperStore& papers, boost::json::object& entry);

}  // namespace sanquan::portal
