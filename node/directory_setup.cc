#include "node/directory_setup.h"

#include <algorithm>

#include "node/base/node_key.h"
#include "node/base/wall_clock.h"
#include "node/node.h"

namespace sanquan::node {
namespace {

// A validator of the genesis file, by name and vote key.
bool is_founder(const Genesis& genesis, const std::string& name, const PublicKey& vote_key) {
    const auto founders = genesis_validators(genesis).validators;
    return std::any_of(founders.begin(), founders.end(), [&](const Validator& founder) {
        return founder.name == name && founder.vote_key == vote_key;
    });
}

}  // namespace

DirectoryIdentity identity_of(const Genesis& genesis, const std::string& name) {
    return {genesis.chain.id, hash(HashAlgorithm::kSha256, {name})};
}

Status initialise(const NodeConfig& config, Beginning beginning) {
    SANQUAN_TRY_ASSIGN(const Genesis genesis, load_genesis(config));
    SANQUAN_TRY(open_tls_key(config, config.keys.tls_key));
    Env& env = posix_env();
    const std::string directory = config.data_dir.string();
    if (config.role == NodeRole::kValidator) {
        SANQUAN_TRY_ASSIGN(const SigningKey vote_key, open_node_key(config, config.keys.vote_key));
        const bool founder = is_founder(genesis, config.name, vote_key.public_key());
        if (beginning == Beginning::kNew && !founder) {
            return fail(
                Code::kNodeNotListed,
                "no validator of the genesis file is named " + config.name +
                    " and has keys.vote_key; one that joins a running ledger, or has a fresh "
                    "vote key: add --joining");
        }
        // SECURITY: such a key may have voted, and its log may be lost.
        if (beginning == Beginning::kJoining && founder) {
            return fail(Code::kNodeNotListed,
                        config.name +
                            " has voted from genesis on, if it ever ran: --after-loss when "
                            "its directory is lost, nothing when it is new");
        }
    }
    SANQUAN_TRY(DataDirectory::create(env, directory, identity_of(genesis, config.name)));
    if (config.role == NodeRole::kAudit) {
        return {};
    }
    const std::string votes = directory + "/votes";
    SANQUAN_TRY(env.make_directory(votes));
    if (beginning == Beginning::kAfterLoss) {
        // ORDER: the mark is durable before a log exists that could be taken for a complete one.
        SANQUAN_TRY(write_file_atomically(env, votes, VoteRecorder::kLossMark, "1"));
        return VoteLog::create(env, votes);
    }
    if (beginning == Beginning::kJoining) {
        SANQUAN_TRY(VoteMarks(env, votes).mark_joined(wall_clock()));
    }
    SANQUAN_TRY(VoteLog::create(env, votes));
    SANQUAN_TRY_ASSIGN(const auto log, VoteLog::open(env, votes));
    SANQUAN_TRY(log->append({{kConsensusVoteRecord, encode_record(consensus::InitRecord{})}}));
    return log->sync();
}

}  // namespace sanquan::node
