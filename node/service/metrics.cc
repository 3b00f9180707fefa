// Prometheus text of the node: gauges and counters filled from the parts when asked, nothing on the hot path.
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <prometheus/counter.h>
#include <prometheus/gauge.h>
#include <prometheus/histogram.h>
#include <prometheus/registry.h>
#include <prometheus/text_serializer.h>
#include <unistd.h>

#include <ctime>
#include <filesystem>
#include <fstream>
#include <memory>

#include "ledger/store/check_report.h"
#include "ledger/store/storage_faults.h"
#include "node/service/ledger_service_impl.h"

namespace sanquan::node {
namespace {

// One sample set, gathered afresh: the parts keep the figures, Prometheus only spells them.
class Sheet {
  public:
    void gauge(const std::string& name, const std::string& help, double value,
               const std::map<std::string, std::string>& labels = {}) {
        prometheus::BuildGauge().Name(name).Help(help).Register(registry_).Add(labels).Set(value);
    }
    void counter(const std::string& name, const std::string& help, double value,
                 const std::map<std::string, std::string>& labels = {}) {
        prometheus::BuildCounter().Name(name).Help(help).Register(registry_).Add(labels).Increment(
            value);
    }
    void histogram(const std::string& name, const std::string& help,
                   const std::vector<double>& bounds, const std::vector<double>& counts,
                   double sum) {
        prometheus::BuildHistogram()
            .Name(name)
            .Help(help)
            .Register(registry_)
            .Add({}, bounds)
            .ObserveMultiple(counts, sum);
    }
    [[nodiscard]] std::string text() const {
        return prometheus::TextSerializer().Serialize(registry_.Collect());
    }

  private:
    prometheus::Registry registry_{prometheus::Registry::InsertBehavior::Merge};
};

double number(std::uint64_t value) { return static_cast<double>(value); }

double processor_seconds() {
    timespec used{};
    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &used);
    return static_cast<double>(used.tv_sec) + static_cast<double>(used.tv_nsec) / 1e9;
}

void add_network(Sheet& sheet, const PeerCounters& net) {
    sheet.counter("sanquan_peer_bytes_total", "Bytes on the peer port.", number(net.bytes_in),
                  {{"direction", "in"}});
    sheet.counter("sanquan_peer_bytes_total", "Bytes on the peer port.", number(net.bytes_out),
                  {{"direction", "out"}});
    sheet.counter("sanquan_peer_frames_total", "Frames on the peer port.", number(net.frames_in),
                  {{"direction", "in"}});
    sheet.counter("sanquan_peer_frames_total", "Frames on the peer port.", number(net.frames_out),
                  {{"direction", "out"}});
    sheet.counter("sanquan_peer_frames_dropped_total", "Frames for which a queue had no room.",
                  number(net.frames_dropped));
    sheet.counter("sanquan_peer_handshakes_failed_total", "TLS handshakes that failed.",
                  number(net.handshakes_failed));
    sheet.counter("sanquan_peer_certificates_expired_total",
                  "Connections whose certificate was out of date; the pin decided.",
                  number(net.certificates_expired));
}

void add_state(Sheet& sheet, const StateStore::Figures& state) {
    sheet.gauge("sanquan_state_keys", "Keys of the state.", number(state.live_keys));
    sheet.gauge("sanquan_state_entries", "Entries ever appended.", number(state.entries));
    sheet.gauge("sanquan_state_log_bytes", "State log on disk.", number(state.log_bytes));
}

void add_storage_faults(Sheet& sheet) {
    auto faults = storage_faults();
    for (const char* store : {"blocks", "state", "tombstones", "index", "index-alerts",
                              "index-search", "index-subjects"}) {
        sheet.counter("sanquan_storage_faults_total",
                      "Reads and writes that failed or found damage.", number(faults[store]),
                      {{"store", store}});
    }
}

void add_data_check(Sheet& sheet) {
    const CheckReport report = check_report();
    sheet.gauge("sanquan_damaged_files", "Stored files that are damaged now.",
                number(report.damaged.size()));
    // The series exists on a healthy node too, so that an operator can see that its alert has data.
    constexpr const char* kHelp = "1 for each damaged file; 0 without a name.";
    sheet.gauge("sanquan_damaged_file", kHelp, 0, {{"file", ""}});
    for (const auto& [file, reason] : report.damaged) {
        sheet.gauge("sanquan_damaged_file", kHelp, 1, {{"file", file}});
    }
    sheet.counter("sanquan_repaired_files_total", "Damaged files that the node has repaired.",
                  number(report.repaired));
    sheet.gauge("sanquan_data_checked_seconds",
                "When the background check last ended a pass; 0 if never, or if it is off.",
                number(report.last_pass.value) / 1e3);
}

void add_full_check(Sheet& sheet, const FullCheck& check) {
    sheet.gauge("sanquan_whole_state_height",
                "Height of the last state in which every invariant held.", number(check.height()));
    sheet.gauge("sanquan_whole_state_seconds", "Time that the check of it took.",
                number(check.took_ms()) / 1e3);
}

void add_health(Sheet& sheet, const NodeHealth& health) {
    sheet.gauge("sanquan_signature_tables_in_use", "1 while frequent signers get tables.",
                health.signature_tables ? 1 : 0);
    sheet.gauge("sanquan_signature_table_alarm", "1 after a signature table was found wrong.",
                health.table_alarm.empty() ? 0 : 1);
    sheet.gauge("sanquan_ready", "1 while /readyz answers 200.", health.is_ready() ? 1 : 0);
    sheet.gauge("sanquan_votes", "1 while this node votes.", health.votes ? 1 : 0);
    sheet.gauge("sanquan_validators", "Validators of this epoch.", number(health.validators));
    sheet.gauge("sanquan_validators_connected", "Connected validators, including this node.",
                number(health.connected));
    sheet.gauge("sanquan_validators_needed", "Votes that a block needs.", number(health.needed));
    sheet.gauge("sanquan_quorum_margin",
                "Further failures that the ledger survives; negative without a quorum.",
                number(health.voting) - number(health.needed));
    sheet.gauge("sanquan_blocks_behind", "Blocks that this node has yet to fetch.",
                number(health.blocks_behind));
    for (const NodePresence& node : health.nodes) {
        if (node.validator) {
            sheet.gauge("sanquan_validator_voting",
                        "1 while that validator is connected and votes.", node.votes ? 1 : 0,
                        {{"validator", node.name}});
        }
        sheet.gauge("sanquan_key_used_twice", "1 while two processes seem to use that node's key.",
                    node.duplicated ? 1 : 0, {{"peer", node.name}});
    }
}

void add_evidence(Sheet& sheet, const std::vector<EvidenceEntry>& entries) {
    std::uint64_t total = 0;
    for (const EvidenceEntry& entry : entries) {
        total += entry.count;
        sheet.counter("sanquan_validator_evidence_total", "Proofs of misbehaviour, by signer.",
                      number(entry.count), {{"validator", entry.validator}, {"kind", entry.kind}});
    }
    sheet.counter("sanquan_evidence_total", "Proofs of misbehaviour seen.", number(total));
}

void add_outcomes(Sheet& sheet, const OutcomeTally::Figures& figures) {
    const auto& bounds = OutcomeTally::kBoundsSeconds;
    sheet.histogram("sanquan_submit_seconds",
                    "Time from a submission here to its final or sealed answer.",
                    {bounds.begin(), bounds.end()}, {figures.waits.begin(), figures.waits.end()},
                    figures.waited_seconds);
    for (const auto& [stage, counts] :
         {std::pair("submit", &figures.submissions), std::pair("rule", &figures.operations)}) {
        for (const auto& [code, count] : *counts) {
            sheet.counter("sanquan_refusals_total",
                          "Submissions that failed here, and operations that a rule refused.",
                          number(count), {{"stage", stage}, {"code", std::string(text(code))}});
        }
    }
}

void add_history(Sheet& sheet, const HistoryStatus& history) {
    sheet.gauge("sanquan_history_first_height", "The first block that this node keeps.",
                number(history.first.value));
    sheet.gauge("sanquan_history_archive", "1 while this node keeps every block for the others.",
                history.is_archive ? 1 : 0);
    sheet.gauge("sanquan_history_unconfirmed_blocks",
                "Old blocks that stay because no archive node has confirmed them.",
                number(history.unconfirmed));
    sheet.gauge("sanquan_history_problem",
                "1 while this node cannot prune, or cannot be the archive that it should be.",
                history.problem.empty() ? 0 : 1);
    sheet.gauge("sanquan_history_keep_seconds",
                "The period that this node keeps; 0 if it does not prune.",
                number(history.keep_hours * std::uint64_t{3'600}));
    sheet.gauge("sanquan_history_confirmations_needed",
                "Archive nodes that must confirm a block before this node prunes it.",
                number(history.confirmations));
    sheet.gauge("sanquan_history_confirming_archives",
                "Archive nodes that confirm blocks to this node, if it prunes.",
                number(history.confirming.size()));
    sheet.gauge("sanquan_history_lost_before",
                "The ledger records the blocks before this one as lost.",
                number(history.lost_before.value));
    if (history.last_backup) {
        sheet.gauge("sanquan_history_backup_seconds",
                    "Unix time of this archive node's last backup; 0 if none is recorded.",
                    number(history.last_backup->value / 1'000));
    }
}

// An unreadable certificate counts as expired, so that it raises the same alert.
void add_certificate(Sheet& sheet, const char* port, const std::filesystem::path& file) {
    const std::unique_ptr<BIO, decltype(&BIO_free)> source(BIO_new_file(file.c_str(), "re"),
                                                           &BIO_free);
    const std::unique_ptr<X509, decltype(&X509_free)> parsed(
        source ? PEM_read_bio_X509(source.get(), nullptr, nullptr, nullptr) : nullptr, &X509_free);
    std::tm end{};
    const bool is_read = parsed && ASN1_TIME_to_tm(X509_get0_notAfter(parsed.get()), &end) == 1;
    sheet.gauge("sanquan_certificate_end_seconds",
                "Unix time at which the certificate file expires.",
                is_read ? static_cast<double>(timegm(&end)) : 0, {{"port", port}});
}

void add_machine(Sheet& sheet, const NodeConfig& config, TimeMs started) {
    sheet.counter("process_cpu_seconds_total", "Processor time of this process, user and system.",
                  processor_seconds());
    sheet.gauge("process_start_time_seconds", "Unix time at which the node started.",
                number(started.value) / 1e3);
    double pages = 0;
    double resident = 0;
    if (std::ifstream("/proc/self/statm") >> pages >> resident) {
        sheet.gauge("process_resident_memory_bytes", "Resident memory.", resident * getpagesize());
    }
    std::error_code error;
    std::uint64_t files = 0;
    for (std::filesystem::directory_iterator file("/proc/self/fd", error), end;
         !error && file != end; file.increment(error)) {
        ++files;
    }
    sheet.gauge("process_open_fds", "Open files and sockets.", number(files));
    sheet.gauge("process_max_fds", "Limit of open files and sockets.", getdtablesize());
    if (const auto disk = std::filesystem::space(config.data_dir, error); !error) {
        sheet.gauge("sanquan_disk_free_bytes", "Space left for data_dir.", number(disk.available));
        sheet.gauge("sanquan_disk_size_bytes", "Size of the disk of data_dir.",
                    number(disk.capacity));
    }
    add_certificate(sheet, "peer", config.keys.tls_certificate);
    if (config.client.enabled) {
        add_certificate(sheet, "client", config.client.tls_certificate);
    }
}

void add_execution(Sheet& sheet, const Executor::Counters& executor) {
    sheet.counter("sanquan_blocks_executed_total", "Blocks executed, final or not.",
                  number(executor.executed));
    sheet.counter("sanquan_transactions_total", "Transactions executed.",
                  number(executor.transactions));
    sheet.counter("sanquan_operations_total", "Operations executed.", number(executor.operations));
    sheet.counter("sanquan_invariant_alarms_total", "Invariant breaches that were rolled back.",
                  number(executor.alarms));
    sheet.counter("sanquan_check_seconds_total", "Processor time spent validating blocks.",
                  number(executor.check_us) / 1e6);
    sheet.counter("sanquan_execute_seconds_total", "Processor time spent executing blocks.",
                  number(executor.execute_us) / 1e6);
    sheet.counter("sanquan_commit_seconds_total", "Time spent making blocks durable.",
                  number(executor.commit_us) / 1e6);
}

}  // namespace

std::string LedgerServiceImpl::metrics() const {
    const NodeStatus now = status();
    const EffectsRunner::Snapshot consensus = parts_.runner.snapshot();
    const VerdictMemory::Counters verdicts = parts_.verifier.counters();
    Sheet sheet;
    sheet.gauge("sanquan_info", "Constant 1, with the build and role.", 1,
                {{"build", now.build}, {"role", now.role}, {"node", now.name}});
    add_machine(sheet, parts_.config, started_);
    add_health(sheet, health());
    sheet.gauge("sanquan_height", "Height of the last finalized block.", number(now.height.value));
    sheet.gauge("sanquan_block_time_ms", "Time of the last finalized block.",
                number(now.time.value));
    sheet.gauge("sanquan_view", "Present view.", number(now.view.value));
    sheet.gauge("sanquan_epoch", "Present epoch.", number(now.epoch.value));
    sheet.counter("sanquan_views_failed_total", "Views that ended without a block.",
                  number(consensus.replica.views_failed));
    sheet.gauge("sanquan_view_timeout_ticks", "Present view timeout.",
                consensus.replica.timeout_ticks);
    sheet.gauge("sanquan_abstaining", "1 while the node may not vote after a lost vote log.",
                consensus.replica.abstaining ? 1 : 0);
    sheet.gauge("sanquan_vote_device_failing", "1 while the vote key's device does not sign.",
                now.device_fault.empty() ? 0 : 1);
    sheet.gauge("sanquan_halted", "1 after proof of more faulty validators than tolerated.",
                now.halted.empty() ? 0 : 1);
    sheet.gauge("sanquan_diverged",
                "1 when a certified block is not valid here or has another result.",
                now.diverged ? 1 : 0);
    add_evidence(sheet, evidence());
    add_outcomes(sheet, tally_.figures());
    for (const auto& [leader, ahead] : consensus.ahead_ms) {
        sheet.gauge("sanquan_clock_skew_ms",
                    "Time of the leader's last proposal less this node's clock when it came.",
                    static_cast<double>(ahead), {{"leader", leader}});
    }
    sheet.gauge("sanquan_peers", "Connected peers.", number(now.peers_connected));
    sheet.gauge("sanquan_pool_transactions", "Transactions waiting for a block.",
                number(now.pool_transactions));
    sheet.gauge("sanquan_pool_bytes", "Their bytes.", number(parts_.pool.bytes()));
    sheet.gauge("sanquan_waiters", "Clients waiting for an outcome.",
                number(parts_.waiters.size()));
    sheet.gauge("sanquan_worker_queue", "Tasks waiting for the workers.",
                number(parts_.workers.waiting()));
    sheet.gauge("sanquan_consensus_queue", "Events waiting for the consensus strand.",
                number(parts_.runner.waiting()));
    sheet.counter("sanquan_signature_checks_total", "Signature checks done.",
                  number(verdicts.misses), {{"answered", "computed"}});
    sheet.counter("sanquan_signature_checks_total", "Signature checks done.", number(verdicts.hits),
                  {{"answered", "remembered"}});
    add_execution(sheet, parts_.executor.counters());
    if (parts_.full_check != nullptr) {
        add_full_check(sheet, *parts_.full_check);
    }
    add_storage_faults(sheet);
    add_data_check(sheet);
    add_history(sheet, history());
    add_network(sheet, parts_.network.counters());
    add_state(sheet, parts_.state.figures());
    sheet.gauge("sanquan_vote_log_bytes", "Vote log on disk.", number(consensus.vote_log_bytes));
    return sheet.text();
}

}  // namespace sanquan::node
