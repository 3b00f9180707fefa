// What `sell` and `publish` share: the inspection of a seller's file, and its explanations of identifiers. Main thread.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "client/inspect/inspection.h"
#include "client/seller/storage/served_files.h"
#include "client/support/session.h"
#include "client/trade/signed_inspection.h"

namespace sanquan::trade {

// The service's `folder` remembers the result for a large file. kFileChanged if the file no longer has this fingerprint.
Result<inspect::Inspection> load_file_inspection(const Session& session,
                                                 const std::filesystem::path& folder,
                                                 const seller::ServedFile& file,
                                                 const std::string& fingerprint,
                                                 const inspect::Layout& layout = {});

// `typed` has one COLUMN=REASON on each line. kBadRequest.
Status check_explanations(const Language& language, const std::string& typed);
// Adds those that name a column of the file. A name without its sheet means that column in every sheet.
void add_explanations(const std::string& typed, const inspect::Inspection& file,
                      Explanations& explanations);

std::vector<inspect::Column> unexplained_columns(const inspect::Inspection& file,
                                                 const Explanations& explanations);
// What these columns hold, and the option that explains them. There is at least one.
std::string unexplained_text(const Language& language, const std::vector<inspect::Column>& columns);

// The columns without the names of their tables, each name once.
std::vector<inspect::Column> without_tables(const std::vector<inspect::Column>& columns);

// What a file of personal data is called on the ledger, as "data.csv". Its own name may be a person's.
std::string impersonal_file_name(const std::filesystem::path& file);

// The sale or the edition goes on without its inspection.
void warn_of_old_node(const Session& session);
void warn_of_unsigned_inspection(const Session& session, const std::string& name, Code refusal);

void warn_of_unread_parts(const Session& session, const std::filesystem::path& file,
                          const inspect::Inspection& result);

}  // namespace sanquan::trade
