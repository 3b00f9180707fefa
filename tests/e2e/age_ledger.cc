// Gives a stopped validator the blocks of a quiet ledger, without waiting for their heartbeats. aged_network.py runs it.
//
// The blocks are ten seconds apart, and every hundredth holds an issue of money. The validators' own keys certify them.
#include <cstdio>
#include <cstdlib>
#include <future>

#include "consensus/leader_schedule.h"
#include "consensus/quorum.h"
#include "contracts/genesis_state.h"
#include "ledger/base/amount.h"
#include "ledger/codec/canonical.h"
#include "ledger/crypto/key_address.h"
#include "ledger/crypto/random.h"
#include "node/base/node_key.h"
#include "node/base/wall_clock.h"
#include "node/first_state.h"
#include "node/node.h"

namespace sanquan::node {
namespace {

constexpr std::uint64_t kBlockEveryMs = 10'000;
constexpr std::uint64_t kBlocksPerPayment = 100;
constexpr std::size_t kBlocksPerCertificate = 16;

Bytes make_payment(const Chain& chain, const BlockHeader& header, const SigningKey& bank) {
    wire::TransactionBody body;
    body.set_chain_id(chain.id.bytes());
    body.set_sender("X-SETTLEMENT-BANK");
    body.set_nonce(random_bytes(16));
    body.set_valid_until_ms(header.time.value + kBlockEveryMs);
    body.set_mode(wire::ATOMIC);
    auto& issue = *body.add_operations()->mutable_issue_money();
    issue.set_to("X-DATA-EXCHANGE");
    issue.mutable_money()->set_currency("CNY");
    issue.mutable_money()->set_amount(Amount(1).encode());
    issue.set_reference("aged-" + std::to_string(header.height.value));
    wire::SignedTransaction envelope;
    envelope.set_body(encode(body));
    auto& signature = *envelope.add_signatures();
    signature.set_key_id(bank.id().bytes());
    signature.set_signature(bank.sign(transaction_message(chain, envelope.body())));
    return encode(envelope);
}

struct BlockMaker {
    Chain chain;
    SigningKey bank;
    std::vector<SigningKey> voters;  // in the order of the validator set

    [[nodiscard]] std::uint16_t count() const { return static_cast<std::uint16_t>(voters.size()); }

    [[nodiscard]] SharedBlock make_child(const ExecutedBlock& parent) const {
        Block block;
        BlockHeader& header = block.header;
        header = child_header(chain, parent, parent.header.view.next());
        header.proposer = consensus::leader_of(header.epoch, header.view, count());
        header.time = TimeMs{parent.time().value + kBlockEveryMs};
        if (header.height.value % kBlocksPerPayment == 1) {
            block.transactions.push_back(make_payment(chain, header, bank));
        }
        header.transactions_root = transactions_root(chain.hash, block.transactions);
        block.header_bytes = encode_header(header);
        block.digest = block_digest(chain, block.header_bytes);
        block.raw = encode_block(block.header_bytes, block.transactions);
        return std::make_shared<const Block>(std::move(block));
    }

    [[nodiscard]] Bytes certify(const Block& block) const {
        consensus::Certificate certificate{
            {block.header.epoch, block.header.view, consensus::VoteKind::kFinalize, block.digest},
            {}};
        for (std::uint16_t i = 0; i < consensus::quorum_size(count()); ++i) {
            certificate.signatures.emplace_back(
                ReplicaIndex{i}, voters[i].sign(signed_bytes(chain, certificate.subject)));
        }
        return encode_certificate(certificate);
    }

    // The executor's strand is idle whenever this thread executes.
    Status extend(Executor& executor, Height last) const {
        for (SharedExecution tip = executor.head(); tip->height() < last;) {
            std::vector<SharedBlock> run;
            while (run.size() < kBlocksPerCertificate && tip->height() < last) {
                run.push_back(make_child(*tip));
                SANQUAN_TRY_ASSIGN(const auto executed, executor.execute_above_head(run));
                tip = executed.back();
            }
            const auto stored = std::make_shared<std::promise<Status>>();
            auto answer = stored->get_future();
            executor.append_certified(run, certify(*run.back()), [stored](const Status& status) {
                stored->set_value(status);
            });
            SANQUAN_TRY(answer.get());
        }
        return {};
    }
};

Status age_ledger(const std::filesystem::path& folder, Height last, const std::string& bank_key,
                  const std::string& passphrase_file) {
    SANQUAN_TRY_ASSIGN(const NodeConfig config, load_config(folder / "node.toml"));
    SANQUAN_TRY_ASSIGN(const Genesis genesis, load_genesis(config));
    SANQUAN_TRY_ASSIGN(SigningKey bank, open_key(bank_key, passphrase_file));
    BlockMaker maker{genesis.chain, std::move(bank), {}};
    const ValidatorSet founders = genesis_validators(genesis);
    for (const Validator& validator : founders.validators) {
        SANQUAN_TRY_ASSIGN(const NodeConfig other,
                           load_config(folder.parent_path() / validator.name / "node.toml"));
        SANQUAN_TRY_ASSIGN(SigningKey key, open_node_key(other, other.keys.vote_key));
        maker.voters.push_back(std::move(key));
    }
    SANQUAN_TRY_ASSIGN(const auto state, StateStore::open(posix_env(), config.data_dir / "state",
                                                          state_options(genesis)));
    SANQUAN_TRY_ASSIGN(auto kv, open_leveldb(config.data_dir / "blocks"));
    SANQUAN_TRY_ASSIGN(const auto blocks, BlockStore::open(std::move(kv), genesis.chain.hash));
    TxPool pool{{}};
    WorkerPool workers{1, {}};
    const auto ignore = [](const auto&...) {};
    Executor executor(
        {genesis.chain, *state, *blocks, pool, workers, was_verified, {}, {}, wall_clock},
        {ignore, ignore, ignore, ignore});
    SANQUAN_TRY_ASSIGN(auto writes, contracts::genesis_state(genesis));
    SANQUAN_TRY(executor.recover({genesis.bytes, genesis_header(genesis), std::move(writes)}));
    executor.start();
    SANQUAN_TRY(maker.extend(executor, last));
    executor.stop();
    return state->checkpoint();
}

}  // namespace
}  // namespace sanquan::node

int main(int argc, char** argv) {
    if (argc != 5) {
        std::fputs("usage: age_ledger NODE_FOLDER HEIGHT BANK_KEY PASSPHRASE_FILE\n", stderr);
        return 2;
    }
    const sanquan::Height last{std::strtoull(argv[2], nullptr, 10)};
    const auto status = sanquan::node::age_ledger(argv[1], last, argv[3], argv[4]);
    if (!status) {
        std::fprintf(stderr, "age_ledger: %s\n", to_string(status.error()).c_str());
    }
    return status ? 0 : 1;
}
