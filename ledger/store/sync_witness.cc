#include "ledger/store/sync_witness.h"

#include <filesystem>
#include <system_error>

#include "ledger/base/checksum.h"
#include "ledger/proof/big_endian.h"

namespace sanquan {
namespace {

constexpr std::size_t kWitnessBytes = 20;

Bytes encode_witness(const ConfirmedLog& confirmed) {
    Bytes out;
    append_u64(out, confirmed.number);
    append_u64(out, confirmed.bytes);
    append_u32(out, crc32c(out));
    return out;
}

}  // namespace

SyncWitness::SyncWitness(const std::string& path, std::uint64_t number) : number_(number) {
    std::error_code error;
    std::filesystem::remove(path, error);  // it may be a link into a directory that is only read
    if (!error) {
        file_.open(path, std::ios::binary);
    }
}

void SyncWitness::confirm(std::uint64_t bytes) {
    file_.seekp(0) << encode_witness({number_, bytes}) << std::flush;
}

Result<ConfirmedLog> load_witness(Env& env, const std::string& path) {
    SANQUAN_TRY_ASSIGN(const bool is_there, is_present(env, path));
    if (!is_there) {
        return ConfirmedLog();
    }
    SANQUAN_TRY_ASSIGN(const auto file, env.open_random(path));
    SANQUAN_TRY_ASSIGN(const Bytes bytes, file->read(0, kWitnessBytes + 1));
    if (bytes.find_first_not_of('\0') == Bytes::npos) {
        return ConfirmedLog();  // a power cut came before it reached the disk
    }
    if (bytes.size() == kWitnessBytes) {
        const ConfirmedLog confirmed{load_u64(bytes), load_u64(ByteView(bytes).substr(8))};
        if (encode_witness(confirmed) == bytes) {
            return confirmed;
        }
    }
    return fail(Code::kCorrupt, path + " is damaged; remove this file and start again");
}

tl::unexpected<Error> lost_writes(const std::string& what) {
    return fail(Code::kCorrupt,
                what + ": the disk lost confirmed writes; see docs/operate/recover.md");
}

}  // namespace sanquan
