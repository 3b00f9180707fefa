// Members' papers on disk. It keeps nothing in memory, so any thread and several programs may share the folder.
//
// A paper is SENDER/KIND.SUBJECT/NAME.paper: one line of JSON, and then the content. A crash or a backup never parts the two.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "client/support/open_file.h"
#include "ledger/base/ids.h"

namespace sanquan::portal {

constexpr std::size_t kPaperBytesMax = 16U << 20U;

// SECURITY: each part becomes part of a path, so check it with is_paper_word.
struct PaperKey {
    std::string kind;
    std::string subject;
    std::string sender = {};
    std::string name = {};
};

bool is_paper_word(std::string_view word);

struct StoredPaper {
    boost::json::object entry;  // as Paper in client/api/papers.yaml; empty if there is no paper
    Bytes content;

    void erase_content();
};

// A paper that has just arrived. With `expires` 0 it is kept for good.
StoredPaper make_paper(const PaperKey& key, Bytes content, TimeMs expires);

class PaperStore {
  public:
    PaperStore(std::filesystem::path folder, std::uint64_t sender_bytes_max)
        : folder_(std::move(folder)), sender_bytes_max_(sender_bytes_max) {}

    // The entries of a topic, oldest first: those of its sender, or everybody's if it names none.
    [[nodiscard]] std::vector<boost::json::object> list(const PaperKey& topic) const;

    // Lets `edit` change, create or empty the paper under the folder's lock, and returns the result.
    // Only new content can fail with kQuotaExceeded. kIo.
    Result<StoredPaper> change(const PaperKey& key,
                               const std::function<void(StoredPaper&)>& edit) const;

    // Of a paper that was taken, the entry stays as its sender's receipt. Damaged files go too.
    void erase_expired(TimeMs now) const;

  private:
    [[nodiscard]] Result<OpenFile> lock() const;
    [[nodiscard]] Status check_room(const std::filesystem::path& file, std::uint64_t bytes) const;

    std::filesystem::path folder_;
    std::uint64_t sender_bytes_max_;
};

}  // namespace sanquan::portal
