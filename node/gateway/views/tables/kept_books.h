// Keeps a party's matched invoices from one page to the next, because matching reads the whole period. Thread-safe.
#pragma once

#include <cstddef>
#include <deque>
#include <memory>
#include <mutex>
#include <string>
#include <utility>

#include "node/reports/books/books.h"

namespace sanquan::node {

class KeptBooks {
  public:
    // Null if they are not kept. The key names all that they were made from, and their reader.
    accounting::MatchedPtr take(const std::string& key) {
        const std::lock_guard lock(mutex_);
        for (auto kept = kept_.begin(); kept != kept_.end(); ++kept) {
            if (kept->first == key) {
                accounting::MatchedPtr books = std::move(kept->second);
                kept_.erase(kept);
                return books;
            }
        }
        return nullptr;
    }

    void keep(std::string key, accounting::MatchedPtr books) {
        const std::lock_guard lock(mutex_);
        std::erase_if(kept_, [&](const auto& one) { return one.first == key; });
        kept_.emplace_front(std::move(key), std::move(books));
        std::size_t items = 0;
        std::size_t count = 0;
        for (; count < kept_.size() && count < kBooksMax; ++count) {
            items += kept_[count].second->invoicing.items();
            if (items > accounting::kInvoiceItemsMax) {
                break;
            }
        }
        kept_.resize(count);
    }

  private:
    // BOUND: together they hold no more items than one period may.
    static constexpr std::size_t kBooksMax = 16;

    std::mutex mutex_;
    std::deque<std::pair<std::string, accounting::MatchedPtr>> kept_;  // the newest first
};

}  // namespace sanquan::node
