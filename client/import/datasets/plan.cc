#include "client/import/datasets/plan.h"

#include "client/import/datasets/delivery.h"
#include "client/import/datasets/owners.h"

namespace sanquan::imports {

Status plan_import(const CatalogueImport& job) {
    SANQUAN_TRY(load_records(job));
    SANQUAN_TRY(assign_owners(job));
    SANQUAN_TRY(identify_catalogue(job));
    derive_owners(job);
    SANQUAN_TRY(compare_records(job));
    if (!job.flags.suggest_owners.empty()) {
        return write_owners_table(job);
    }
    if (!job.flags.is_check) {
        find_obstacles(job);
        SANQUAN_TRY(find_renumbering(job));
    }
    return job.flags.out.empty() ? Status() : write_differences(job);
}

}  // namespace sanquan::imports
