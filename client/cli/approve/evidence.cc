#include "client/cli/approve/evidence.h"

#include <fstream>
#include <system_error>
#include <utility>

#include "client/support/file_digest.h"
#include "client/support/write_file.h"
#include "ledger/crypto/digest.h"
#include "ledger/crypto/random.h"

namespace sanquan::cli {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kScratchNameBytes = 8;

tl::unexpected<Error> evidence_not_kept(const Context& context, const fs::path& folder,
                                        const std::string& why) {
    return fail(
        Code::kIo,
        context.say("cannot keep the evidence in {0} ({1}); name a folder with --keep-in",
                    "无法将依据保存到 {0}（{1}）；请用 --keep-in 指定目录", folder.string(), why));
}

}  // namespace

Result<EvidenceKeeper> EvidenceKeeper::open(Context& context, EvidenceFlags flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    if (flags.folder.empty()) {
        flags.folder = (profile->keys_dir / ".." / "evidence").lexically_normal();
    }
    std::error_code ignored;
    if (!flags.file.empty() &&
        !(fs::is_regular_file(flags.file, ignored) && std::ifstream(flags.file))) {
        return fail(Code::kIo, context.say("--evidence: cannot read the file {0}",
                                           "--evidence：无法读取文件 {0}", flags.file.string()));
    }
    return EvidenceKeeper(context, std::move(flags));
}

Result<Bytes> EvidenceKeeper::keep(const std::string& shown) {
    if (!common_.empty()) {
        return common_;
    }
    std::error_code error;
    if (fs::create_directories(flags_.folder, error)) {
        fs::permissions(flags_.folder, fs::perms::owner_all, error);
    }
    if (error) {
        return evidence_not_kept(*context_, flags_.folder, error.message());
    }
    if (flags_.file.empty() && flags_.note.empty()) {
        return keep_text(shown);
    }
    SANQUAN_TRY_ASSIGN(common_, flags_.file.empty() ? keep_text(flags_.note) : keep_file());
    return common_;
}

// The copy is hashed, and not the original, which somebody may still be editing.
Result<Bytes> EvidenceKeeper::keep_file() {
    const fs::path copy = flags_.folder / (to_hex(random_bytes(kScratchNameBytes)) + ".tmp");
    std::error_code error;
    fs::copy_file(flags_.file, copy, error);
    if (!error) {
        SANQUAN_TRY_ASSIGN(const std::string digest, load_file_digest(*context_, copy.string()));
        last_file_ = flags_.folder / (digest + flags_.file.extension().string());
        fs::rename(copy, last_file_, error);
        if (!error) {
            return from_hex(digest);
        }
    }
    const std::string why = error.message();
    fs::remove(copy, error);
    return evidence_not_kept(*context_, flags_.folder, why);
}

Result<Bytes> EvidenceKeeper::keep_text(const std::string& text) {
    SANQUAN_TRY_ASSIGN(const Chain chain, context_->chain());
    const Digest digest = hash(chain.content_hash(), {text});
    last_file_ = flags_.folder / (digest.hex() + ".txt");
    if (const Status kept = replace_file(last_file_, text); !kept) {
        return evidence_not_kept(*context_, flags_.folder, kept.error().context);
    }
    return Bytes(digest.view());
}

}  // namespace sanquan::cli
