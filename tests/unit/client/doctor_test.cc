// Goal: the doctor names what is wrong on this machine, what to do, and finds nothing in order that is not. Method: a
// network that is not running, with one fault after the other.
#include <boost/json/parse.hpp>
#include <fstream>

#include "client/cli/founding/holiday_reach.h"
#include "client/cli/founding/network_files.h"
#include "client/cli/health/machine_jobs.h"
#include "tests/support/catch.h"
#include "tests/unit/client/run_program.h"
#include "tests/unit/client/temporary_folder.h"

namespace sanquan::cli {
namespace {

// Every finding as "subject: sentence".
std::string findings(const fs::path& directory) {
    const Said said = run({"--json", "--profile", directory, "doctor"});
    INFO(said.out << said.err);
    CHECK(said.code == 1);
    std::string text;
    const auto answer = boost::json::parse(said.out).as_object();
    CHECK_FALSE(answer.at("well").as_bool());
    for (const auto& value : answer.at("findings").as_array()) {
        const auto& one = value.as_object();
        CHECK_FALSE(one.at("zh").as_string().empty());
        CHECK_FALSE(one.at("action_en").as_string().empty());
        text += std::string(one.at("subject").as_string()) + ": " +
                std::string(one.at("en").as_string()) + '\n';
    }
    return text;
}

TEST_CASE("the doctor finds what is wrong with a folder", "[cli][doctor]") {
    const TemporaryFolder folder;
    NetworkOptions options;
    options.directory = folder.path / "net";
    options.network_name = "sanquan";
    REQUIRE(create_network(options));
    const std::string still = findings(options.directory);
    INFO(still);
    CHECK(still.find("data-exchange: is not running") != std::string::npos);
    CHECK(still.find("can read it") == std::string::npos);
    CHECK(still.find("genesis") == std::string::npos);
    CHECK(still.find("certificate") == std::string::npos);

    const auto node = options.directory / "nodes" / "data-exchange";
    fs::permissions(node / "vote.pem", fs::perms::group_read, fs::perm_options::add);
    fs::remove(node / "tls.pem");
    std::ofstream(node / "tls.crt", std::ios::trunc) << "nothing";
    std::ofstream(node / "node.toml", std::ios::app)
        << "\n[[peers]]\nname = \"stranger\"\naddress = \"127.0.0.1:1\"\n";
    std::ofstream(options.directory / "genesis.bin", std::ios::trunc) << "nothing";
    std::ofstream(options.directory / "nodes" / "platform-company" / "node.toml", std::ios::trunc)
        << "[[[";
    const std::string broken = findings(options.directory);
    INFO(broken);
    CHECK(broken.find("vote.pem: other users on this machine can read it") != std::string::npos);
    CHECK(broken.find("tls.pem: is missing") != std::string::npos);
    CHECK(broken.find("tls.crt: is not a certificate") != std::string::npos);
    CHECK(broken.find("genesis.bin: cannot be used") != std::string::npos);
    CHECK(broken.find("platform-company: BAD_CONFIG") != std::string::npos);
    fs::remove(options.directory / "keys" / "passphrase");
    CHECK(findings(options.directory).find("passphrase: is missing") != std::string::npos);
}

TEST_CASE("an unknown peer is noted", "[cli][doctor]") {
    const TemporaryFolder folder;
    NetworkOptions options;
    options.directory = folder.path / "net";
    options.network_name = "sanquan";
    REQUIRE(create_network(options));
    std::ofstream(options.directory / "nodes" / "data-exchange" / "node.toml", std::ios::app)
        << "\n[[peers]]\nname = \"stranger\"\naddress = \"127.0.0.1:1\"\n";
    CHECK(findings(options.directory)
              .find("'stranger', which is ignored because the ledger does not list") !=
          std::string::npos);
}

TEST_CASE("asking the audit nodes where there are none is no success", "[cli][audit]") {
    const TemporaryFolder folder;
    NetworkOptions options;
    options.directory = folder.path / "net";
    options.network_name = "sanquan";
    options.validators = 1;
    REQUIRE(create_network(options));
    const Said said = run({"--profile", options.directory, "audit", "status"});
    CHECK(said.code == 1);
    CHECK(said.out.find("nothing was checked") != std::string::npos);
}

TEST_CASE("a machine with a node owes a recent backup, unless the timer is masked",
          "[cli][doctor]") {
    const TemporaryFolder folder;
    const fs::path units = folder.path / "etc/systemd/system";
    CHECK(load_machine_jobs(folder.path).empty());
    fs::create_directories(units / "multi-user.target.wants/sanquan-node@one.service");
    const MachineJob never = load_machine_jobs(folder.path).at(0);
    CHECK_THAT(job_metrics({never}, {}),
               Catch::Contains("timestamp_seconds{name=\"sanquan-backup\"} 0\n"));
    fs::create_directories(folder.path / "var/cache/sanquan-backup/last-success");
    const MachineJob job = load_machine_jobs(folder.path).at(0);
    const auto hours_later = [&](std::uint64_t hours) {
        return TimeMs{(static_cast<std::uint64_t>(job.last_success.count()) * 1'000) +
                      (hours * 3'600'000)};
    };
    CHECK(never.is_overdue(hours_later(0)));
    CHECK_FALSE(job.is_overdue(hours_later(25)));
    CHECK(job.is_overdue(hours_later(31)));
    fs::create_symlink("/dev/null", units / "sanquan-backup.timer");
    CHECK(load_machine_jobs(folder.path).empty());
}

TEST_CASE("a calendar needs the long holidays that are still to come", "[cli][doctor]") {
    const TimeMs january{1'800'000'000'000};
    const TimeMs may{1'810'000'000'000};
    const std::string spring = "2027-02-05..2027-02-12";
    const std::string autumn = "2027-09-30..2027-10-07";
    CHECK(year_without_holidays({"2027-01-01", autumn}, january) == "2027");
    CHECK(year_without_holidays({spring}, january) == "2027");
    CHECK(year_without_holidays({spring, autumn}, january).empty());
    CHECK(year_without_holidays({autumn}, may).empty());
}

}  // namespace
}  // namespace sanquan::cli
