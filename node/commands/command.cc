#include "node/commands/command.h"

#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <iostream>
#include <map>
#include <string>

namespace sanquan::node {

int exit_code_of(const Error& error, bool running) {
    static const std::map<Code, int> kCodes = {
        {Code::kDirectoryMissing, kExitDirectory},   {Code::kDirectoryExists, kExitDirectory},
        {Code::kDirectoryLocked, kExitDirectory},    {Code::kWrongChainDirectory, kExitDirectory},
        {Code::kWrongNodeDirectory, kExitDirectory}, {Code::kVoteLogMissing, kExitDirectory},
        {Code::kVoteLogExists, kExitDirectory},      {Code::kCorrupt, kExitDamaged},
        {Code::kStateMismatch, kExitDamaged},        {Code::kCertificateInvalid, kExitDamaged},
        {Code::kBlockInvalid, kExitDamaged},         {Code::kInvariantBreach, kExitDamaged},
        {Code::kAddressInUse, kExitAddress},         {Code::kDiverged, kExitDiverged},
        {Code::kRulesUnknown, kExitConfig},          {Code::kInternal, kExitInternal},
        {Code::kSelfTestFailed, kExitInternal},      {Code::kSnapshotInvalid, kExitDamaged},
    };
    const auto found = kCodes.find(error.code);
    // A start without room needs what a node needs that ran out of it: room, and another start.
    const bool is_storage = running || error.context.ends_with(std::strerror(EIO)) ||
                            error.context.find(std::strerror(ENOSPC)) != std::string::npos;
    return found != kCodes.end() ? found->second : is_storage ? kExitStorage : kExitConfig;
}

std::string_view file_advice(const Error& error) {
    if (error.code == Code::kNotFound && error.context.ends_with(std::strerror(ENOENT))) {
        return "A file or folder is missing. Check the path and that its disk is mounted; if "
               "data was lost, see docs/operate/recover.md.";
    }
    if (error.code == Code::kCorrupt) {
        return "Stored data is damaged. Keep the directory, and run sanquan-node repair --config "
               "FILE; see docs/operate/recover.md.";
    }
    return info(error.code).english;
}

int refuse(const Error& error, bool running) {
    std::cerr << "sanquan-node: " << to_string(error) << '\n' << "  " << file_advice(error) << '\n';
    return exit_code_of(error, running);
}

int refuse_with(const Error& error, std::string_view advice, bool json) {
    if (!json) {
        std::cerr << "sanquan-node: " << to_string(error) << "\n  " << advice << '\n';
        return exit_code_of(error, /*running=*/false);
    }
    std::cout << boost::json::serialize(boost::json::object{
                     {"error",
                      boost::json::object{{"code", std::string(text(error.code))},
                                          {"number", static_cast<std::uint32_t>(error.code)},
                                          {"en", std::string(advice)},
                                          {"detail", error.context}}}})
              << '\n';
    return exit_code_of(error, /*running=*/false);
}

Result<Bytes> read_text(const std::filesystem::path& path) {
    constexpr std::size_t kTextBytesMax = 4U << 20U;
    std::ifstream stream(path, std::ios::binary);
    Bytes text(kTextBytesMax + 1, '\0');
    stream.read(text.data(), static_cast<std::streamsize>(text.size()));
    text.resize(static_cast<std::size_t>(stream.gcount()));
    if (!stream.is_open() || stream.bad() || text.size() > kTextBytesMax) {
        return fail(Code::kIo, path.string() + ": cannot be read, or has more than 4 MiB");
    }
    return text;
}

}  // namespace sanquan::node
