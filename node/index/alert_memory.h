// What the alert rules remember, in the database of the alerts. One thread at a time.
#pragma once

#include "node/index/index_store.h"
#include "node/reports/alerts/detector.h"

namespace sanquan::node {

class AlertMemory final : public alerts::SavedMemory {
  public:
    explicit AlertMemory(const IndexStore& store) : store_(store) {}

    Bytes get(ByteView key) override;
    void scan(ByteView prefix, const alerts::EntryVisitor& visit) override;
    void report_damage() override { status_ = tl::unexpected(store_.report_damage()); }

    // Whether every read so far has succeeded.
    [[nodiscard]] Status status() const { return status_; }
    static void add_changes(alerts::Detector& detector, KvBatch& batch);

  private:
    const IndexStore& store_;
    Status status_;
};

}  // namespace sanquan::node
