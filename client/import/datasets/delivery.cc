#include "client/import/datasets/delivery.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>
#include <fstream>
#include <functional>
#include <map>
#include <tuple>
#include <utility>
#include <vector>

#include "client/api/answers.h"
#include "client/import/datasets/normalise.h"
#include "client/support/batcher.h"
#include "client/support/patience.h"
#include "client/support/progress.h"
#include "client/support/quota_dry_run.h"
#include "client/support/signing_keys.h"
#include "ledger/base/amount.h"
#include "ledger/codec/json_format.h"

namespace sanquan::imports {
namespace {

namespace json = boost::json;

constexpr std::size_t kSentBatch = 500;
constexpr std::size_t kWrittenBatch = 100;

using OnResult = std::function<void(Delivery, const api::OperationResult& result)>;
using Batch = OperationBatch<OnResult>;

wire::Operation owner_operation(const CatalogueImport& job, const Publisher& publisher) {
    wire::Operation operation;
    auto& organisation = *operation.mutable_register_organisation();
    organisation.set_id(publisher.owner);
    organisation.mutable_name()->set_zh(publisher.name.zh);
    organisation.mutable_name()->set_en(publisher.name.en);
    const bool needs_kind =
        !job.ledger.has_revisions() && publisher.kind == wire::ORGANISATION_KIND_UNSPECIFIED;
    organisation.set_kind(needs_kind ? wire::GOVERNMENT_BODY : publisher.kind);
    organisation.set_region(job.flags.region);
    // Whoever judges a claim must see which of two namesakes this is.
    organisation.set_source(publisher.has_parent
                                ? released_name(job.catalogue.name + ": " + publisher.path)
                                : job.catalogue.name);
    return operation;
}

wire::Operation asset_operation(const CatalogueImport& job, const CatalogueRecord& record) {
    wire::Operation operation;
    auto& asset = *operation.mutable_register_asset();
    asset = record.unpack();
    asset.mutable_dataset()->set_catalogue(job.catalogue.name);
    auto& owner = *asset.add_owners();
    owner.set_organisation(record.publisher->owner);
    owner.set_basis_points(kBasisPointsWhole);
    asset.set_sector(record.sector);
    asset.set_region(job.flags.region);
    asset.set_level(wire::GENERAL);  // unreviewed: not tradable before a grading review
    return operation;
}

wire::Operation empty_revision(const CatalogueImport& job, const CatalogueRecord& record) {
    wire::Operation operation;
    operation.mutable_revise_dataset()->set_asset(record.asset);
    operation.mutable_revise_dataset()->set_reason(
        job.flags.reason.empty() ? job.session.say("the catalogue has changed", "目录已更新")
                                 : job.flags.reason);
    return operation;
}

wire::Operation revision_operation(const CatalogueImport& job, const CatalogueRecord& record) {
    wire::Operation operation = empty_revision(job, record);
    auto& revision = *operation.mutable_revise_dataset();
    if (record.difference == Difference::kGone) {
        revision.set_gone(true);
        return operation;
    }
    wire::RegisterAsset fields = record.unpack();
    revision.mutable_dataset()->Swap(fields.mutable_dataset());
    revision.mutable_details()->Swap(fields.mutable_details());
    revision.set_source_class(fields.source_class());
    revision.set_replace(true);
    return operation;
}

// A refusal that the import words itself may have a code and nothing else.
api::OperationResult own_refusal(json::object refusal) {
    return api::OperationResult(api::Part::unchecked(std::move(refusal)));
}

OnResult note_in(CatalogueRecord& record) {
    return [&record](Delivery delivery, const api::OperationResult& result) {
        record.delivery = delivery;
        if (delivery == Delivery::kDone) {
            record.asset = result.subject();
        } else {
            record.refusal = result.json();
        }
    };
}

Status deliver_owners(const CatalogueImport& job, Batcher<OnResult>& batcher) {
    for (auto& entry : job.catalogue.publishers) {
        Publisher& publisher = entry.second;
        const auto note = [&publisher](Delivery delivery, const api::OperationResult& result) {
            publisher.is_registered = delivery == Delivery::kDone;
            if (delivery == Delivery::kRefused &&
                result.code() != text(Code::kOrganisationExists)) {
                publisher.refusal = result.json();
            }
        };
        if (publisher.is_needed) {
            SANQUAN_TRY(batcher.add(owner_operation(job, publisher), note));
        }
    }
    return batcher.flush();
}

Status deliver_revisions(const CatalogueImport& job, Batcher<OnResult>& batcher) {
    for (CatalogueRecord& record : job.catalogue.records) {
        if (record.is_outdated()) {
            SANQUAN_TRY(batcher.add(revision_operation(job, record), note_in(record)));
        }
    }
    SANQUAN_TRY(batcher.flush());
    // SECURITY: narrower access must not wait for the rest of a refused revision.
    for (CatalogueRecord& record : job.catalogue.records) {
        if (record.difference != Difference::kChanged || record.delivery != Delivery::kRefused) {
            continue;
        }
        if (const auto access = record.unpack().dataset().access(); access > record.held->access) {
            wire::Operation operation = empty_revision(job, record);
            operation.mutable_revise_dataset()->mutable_dataset()->set_access(access);
            const auto note = [&job, &record](Delivery delivery, const api::OperationResult&) {
                record.is_narrowed = delivery == Delivery::kDone;
                if (record.is_narrowed) {
                    job.warn("the revision was refused, but its narrower access took effect",
                             "修订被拒绝，但收紧开放范围已生效");
                }
            };
            SANQUAN_TRY(batcher.add(std::move(operation), note));
        }
    }
    return batcher.flush();
}

Status deliver_all(const CatalogueImport& job, std::size_t usual_batch,
                   std::function<Status(Batch)> deliver) {
    Batcher<OnResult> batcher(job.flags.batch == 0 ? usual_batch : job.flags.batch,
                              std::move(deliver));
    SANQUAN_TRY(deliver_owners(job, batcher));
    if (job.flags.update && job.ledger.has_revisions()) {
        SANQUAN_TRY(deliver_revisions(job, batcher));
    }
    for (CatalogueRecord& record : job.catalogue.records) {
        if (record.difference == Difference::kNew && record.publisher->refusal.empty()) {
            SANQUAN_TRY(batcher.add(asset_operation(job, record), note_in(record)));
        } else if (record.difference == Difference::kNew) {
            note_in(record)(Delivery::kRefused, own_refusal(record.publisher->refusal));
        }
    }
    return batcher.flush();
}

// The results of the transaction's operations.
Result<std::vector<api::OperationResult>> submit_batch(client::LedgerClient& ledger,
                                                       const client::SignedTransaction& transaction,
                                                       std::size_t count) {
    const auto send = [&] { return ledger.submit(transaction, client::Stage::kFinal); };
    SANQUAN_TRY_ASSIGN(const auto answer, ask_patiently(send));
    SANQUAN_TRY_ASSIGN(const auto outcome, api::Outcome::read(answer.body));
    const api::Receipt receipt = outcome.receipt();
    const auto results = receipt.results();
    return receipt.code() == "OK" ? std::vector(results.begin(), results.end())
                                  : std::vector(count, own_refusal({{"code", receipt.code()}}));
}

Status note_results(const Batch& batch, const Result<std::vector<api::OperationResult>>& results) {
    if (results && results->size() == batch.items.size()) {
        for (std::size_t i = 0; i < batch.items.size(); ++i) {
            const api::OperationResult& result = (*results)[i];
            batch.items[i](result.code() == "OK" ? Delivery::kDone : Delivery::kRefused, result);
        }
        return {};
    }
    const Code code = results ? Code::kBadAnswer : results.error().code;
    const bool is_open = info(code).group == CodeGroup::kOperating;
    for (const OnResult& on_result : batch.items) {
        on_result(is_open ? Delivery::kUnanswered : Delivery::kRefused,
                  own_refusal({{"code", text(code)}}));
    }
    return fail(code, results ? "the receipt lacks results" : results.error().context);
}

// Leaves out what a quota would refuse, and notes that refusal as if the ledger had given it.
class QuotaFilter {
  public:
    explicit QuotaFilter(const CatalogueImport& job) : job_(job) {}

    Batch sift(Batch batch) {
        Batch untried = without_spent(std::move(batch));
        // An office's quota is far beyond one batch, so its first refusal is early enough.
        if (job_.ledger.sender_registers_owners) {
            return untried;
        }
        DryRun dry_run;
        for (const wire::Operation& operation : untried.operations) {
            dry_run.add(operation);
        }
        const auto results = dry_run.run(job_.ledger.client.value(), job_.ledger.sender);
        Batch fitting;
        for (std::size_t i = 0; i < untried.items.size(); ++i) {
            if (i < results.size() && note(quota_need(untried.operations[i]), results[i])) {
                untried.items[i](Delivery::kRefused, results[i]);
            } else {
                fitting.operations.push_back(std::move(untried.operations[i]));
                fitting.items.push_back(std::move(untried.items[i]));
            }
        }
        return fitting;
    }

    // Whether a quota gave this result.
    bool note(const std::string& need, const api::OperationResult& result) {
        if (refusing_quota(result)) {
            spent_.emplace(need, result);
        }
        return refusing_quota(result).has_value();
    }

  private:
    [[nodiscard]] Batch without_spent(Batch batch) const {
        Batch rest;
        for (std::size_t i = 0; i < batch.items.size(); ++i) {
            if (const auto known = spent_.find(quota_need(batch.operations[i]));
                known != spent_.end()) {
                batch.items[i](Delivery::kRefused, known->second);
            } else {
                rest.operations.push_back(std::move(batch.operations[i]));
                rest.items.push_back(std::move(batch.items[i]));
            }
        }
        return rest;
    }

    const CatalogueImport& job_;
    std::map<std::string, api::OperationResult> spent_;  // the refusal, by need
};

}  // namespace

void warn_of_quota(const CatalogueImport& job) {
    if (!job.ledger.client || job.ledger.sender.empty() || job.ledger.sender_registers_owners) {
        return;
    }
    DryRun dry_run;
    // The failure only ends the walk when the dry run is full.
    std::ignore = deliver_all(job, kSentBatch, [&](const Batch& batch) -> Status {
        const bool fits = std::ranges::all_of(
            batch.operations,
            [&](const wire::Operation& operation) { return dry_run.add(operation); });
        return fits ? Status() : fail(Code::kTooLong);
    });
    const auto results = dry_run.run(*job.ledger.client, job.ledger.sender);
    const auto first = std::ranges::find_if(results, [](const api::OperationResult& result) {
        return refusing_quota(result).has_value();
    });
    if (first != results.end()) {
        job.session.warn(job.session.say(
            "warning: a quota has room for only {0} of these changes, and the "
            "others stay unsent. {1}",
            "警告：额度仅够提交其中 {0} 项，其余不予提交。{1}",
            std::distance(results.begin(), first), quota_advice(job.session, *first)));
    }
}

Status write_differences(const CatalogueImport& job) {
    std::ofstream stream(job.flags.out);
    const auto write = [&](const Batch& batch) -> Status {
        json::object line;
        if (!job.flags.as.empty()) {
            line["as"] = job.flags.as;
        }
        json::array& operations = line["operations"].emplace_array();
        for (const wire::Operation& operation : batch.operations) {
            operations.push_back(to_json(operation));
        }
        stream << json::serialize(line) << '\n';
        return {};
    };
    SANQUAN_TRY(deliver_all(job, kWrittenBatch, write));
    return stream.flush() ? Status() : fail(Code::kIo, "cannot write " + job.flags.out);
}

Status send_differences(const CatalogueImport& job) {
    SANQUAN_TRY_ASSIGN(const auto* profile, job.session.profile());
    SANQUAN_TRY_ASSIGN(const auto keys, signing_keys(job.session)(job.ledger.sender));
    Progress progress(job.session, job.session.say("Sending", "正在提交"));
    std::size_t sent = 0;
    QuotaFilter sieve(job);
    return deliver_all(job, kSentBatch, [&](Batch whole) -> Status {
        const Batch batch = sieve.sift(std::move(whole));
        if (batch.items.empty()) {
            return {};
        }
        client::TransactionBuilder builder(profile->chain, job.ledger.sender);
        builder.ledger_time(job.session.ledger_time());
        for (const wire::Operation& operation : batch.operations) {
            builder.add(operation);
        }
        SANQUAN_TRY_ASSIGN(const auto body, builder.build());
        SANQUAN_TRY_ASSIGN(const auto transaction, client::sign_transaction(body, keys));
        sent += batch.items.size();
        progress.update(std::to_string(sent));
        const auto results = submit_batch(*job.ledger.client, transaction, batch.items.size());
        SANQUAN_TRY(note_results(batch, results));
        for (std::size_t i = 0; i < batch.items.size(); ++i) {
            sieve.note(quota_need(batch.operations[i]), (*results)[i]);
        }
        return {};
    });
}

}  // namespace sanquan::imports
