#include "client/trade/buy/data_package.h"

#include <fmt/core.h>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <system_error>
#include <utility>

#include "client/api/requests.h"
#include "client/inspect/scan/cell_type.h"
#include "client/support/answer.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"
#include "client/trade/buy/package_resource.h"
#include "client/trade/edition_rows.h"

namespace sanquan::trade {
namespace {

constexpr const char* kPackageName = "datapackage.json";
constexpr const char* kPackageCacheName = ".sanquan-package.json";
constexpr std::size_t kPackageBytesMax = 256U << 20U;

// Empty if the file is absent or damaged.
boost::json::object load_package_json(const std::filesystem::path& file) {
    boost::json::error_code ignored;
    auto parsed =
        boost::json::parse(read_whole_file(file, kPackageBytesMax).value_or(Bytes()), ignored);
    return parsed.is_object() ? std::move(parsed.get_object()) : boost::json::object();
}

std::string package_name_of(std::string asset) {
    for (char& c : asset) {
        const bool is_plain =
            inspect::is_ascii_letter(c) || inspect::is_ascii_digit(c) || c == '.' || c == '_';
        c = is_plain ? inspect::ascii_lower(c) : '-';
    }
    return asset;
}

class PackageUpdate {
  public:
    PackageUpdate(Buyer& buyer, const std::string& asset, const SeriesHead& series,
                  EditionFolder& folder)
        : buyer_(buyer), asset_(asset), series_(series), folder_(folder) {}

    Result<PackageReport> run() {
        report_.file = folder_.path() / kPackageName;
        const boost::json::object before = load_package_json(report_.file);
        std::error_code ignored;
        if (before.contains("sanquan")) {
            load_cache();
        } else if (std::filesystem::exists(report_.file, ignored)) {
            report_.is_foreign = true;
            return report_;
        }
        SANQUAN_TRY(list_editions());
        const auto package = make_package();
        SANQUAN_TRY(has_learned_ ? save_cache() : Status());
        SANQUAN_TRY(package);
        for (const auto& one : member_objects(before, "sanquan.left_out")) {
            report_.newly_left_out.erase(member_number(one, "edition"));
        }
        if (*package != before) {
            SANQUAN_TRY(replace_file(report_.file, boost::json::serialize(*package) + '\n'));
        }
        return report_;
    }

  private:
    void load_cache() {
        const auto cache = load_package_json(folder_.path() / kPackageCacheName);
        if (member_number(cache, "format") != 1 || member_text(cache, "asset") != asset_) {
            return;
        }
        for (auto& one : member_objects(cache, "editions")) {
            if (const auto number = member_number(one, "edition"); number <= series_.count) {
                known_[number] = std::move(one);
            }
        }
        if (member_number(cache, "revisions") == series_.revisions && !known_.empty()) {
            after_ = known_.rbegin()->first;
        }
    }

    Status save_cache() {
        boost::json::object cache{
            {"format", 1}, {"asset", asset_}, {"revisions", series_.revisions}};
        boost::json::array& editions = cache["editions"].emplace_array();
        for (const auto& entry : known_) {
            editions.emplace_back(entry.second);
        }
        return replace_file(folder_.path() / kPackageCacheName, boost::json::serialize(cache));
    }

    // Editions that the buyer does not hold count too, because others inherit their statement.
    Status list_editions() {
        while (after_ < series_.count) {
            SANQUAN_TRY_ASSIGN(
                const EditionPage page,
                load_editions(buyer_, api::ListEditions(asset_).after(after_).limit(200)));
            for (const Edition& edition : page.editions) {
                const wire::EditionRecord& record = edition.record;
                boost::json::object& one = known_[record.number()];
                one["edition"] = record.number();
                one["original"] = record.original();
                one["date"] = record.date();
                one["dated_ms"] = edition.dated_ms;
                one["name"] = record.name();
                one["content"] = to_hex(record.content());
                one["rows"] = rows_word(rows_in_note(record.note()));
                one["stopped"] = edition.is_stopped();
                one["withdrawn"] = record.withdrawn_ms() != 0;
            }
            has_learned_ = true;
            after_ = page.next > after_ ? page.next : series_.count;
        }
        return {};
    }

    [[nodiscard]] static Edition named_edition(const boost::json::object& one) {
        Edition edition;
        edition.record.set_number(static_cast<std::uint32_t>(member_number(one, "edition")));
        edition.record.set_original(static_cast<std::uint32_t>(member_number(one, "original")));
        edition.record.set_name(member_text(one, "name"));
        edition.record.set_date(member_text(one, "date"));
        return edition;
    }

    TableParts held_parts() {
        TableParts parts;
        for (const auto& [number, one] : known_) {
            TablePart& part = parts[number];
            part.original = member_number(one, "original");
            part.dated_ms = member_number(one, "dated_ms");
            part.rows = parse_rows_word(member_text(one, "rows")).value_or(EditionRows::kUnstated);
            if (const std::string date = member_text(one, "date");
                names_one_period(date, series_.period_ms, series_.months)) {
                part.run = date + '/' + member_text(one, "name");
            }
            if (member_is_true(one, "stopped") || folder_.keeps_as_stopped(named_edition(one))) {
                part.left_out = "stopped";
            } else if (member_is_true(one, "withdrawn")) {
                part.left_out = "withdrawn";
            }
        }
        inherit_rows(parts);
        std::erase_if(parts, [&](const auto& entry) {
            return !folder_.state().have.contains(static_cast<std::uint32_t>(entry.first));
        });
        return parts;
    }

    Result<boost::json::object> load_resource(std::uint64_t number, EditionRows rows,
                                              const std::filesystem::path& file) {
        boost::json::object& one = known_.at(number);
        if (member_object(one, "resource").empty()) {
            SANQUAN_TRY_ASSIGN(const Bytes content, from_hex(member_text(one, "content")));
            SANQUAN_TRY_ASSIGN(const auto told, load_inspections(buyer_.ledger, asset_, content));
            SANQUAN_TRY_ASSIGN(one["resource"], load_package_resource(buyer_.session, told, file));
            has_learned_ = true;
        }
        boost::json::object resource{{"name", fmt::format("edition-{0}", number)},
                                     {"path", file.lexically_relative(folder_.path()).string()}};
        for (const auto& member : member_object(one, "resource")) {
            resource.emplace(member.key(), member.value());
        }
        boost::json::object own = member_object(resource, "sanquan");
        for (const char* name : {"edition", "original", "date", "content"}) {
            own[name] = one[name];
        }
        own["rows"] = rows_word(rows);
        resource["sanquan"] = std::move(own);
        return resource;
    }

    Result<boost::json::object> make_package() {
        TableParts parts = held_parts();
        boost::json::array resources;
        for (const std::uint64_t number : choose_table_parts(parts)) {
            const std::filesystem::path file = folder_.file_of(named_edition(known_.at(number)));
            if (std::error_code ignored; !std::filesystem::is_regular_file(file, ignored)) {
                parts.at(number).left_out = "missing";
                continue;
            }
            SANQUAN_TRY_ASSIGN(auto resource, load_resource(number, parts.at(number).rows, file));
            resources.emplace_back(std::move(resource));
        }
        unify_resource_types(resources);
        report_.listed = resources.size();
        boost::json::object own{{"format", 1}, {"asset", asset_}};
        boost::json::array& left_out = own["left_out"].emplace_array();
        for (const auto& [number, part] : parts) {
            if (!part.left_out.empty()) {
                left_out.emplace_back(
                    boost::json::object{{"edition", number}, {"reason", part.left_out}});
                report_.newly_left_out[number] = part.left_out;
            }
        }
        return boost::json::object{{"name", package_name_of(asset_)},
                                   {"resources", std::move(resources)},
                                   {"sanquan", std::move(own)}};
    }

    Buyer& buyer_;
    const std::string& asset_;
    const SeriesHead& series_;
    EditionFolder& folder_;
    std::map<std::uint64_t, boost::json::object> known_;  // the cache's editions, by number
    std::uint64_t after_ = 0;                             // they are up to date as far as this one
    bool has_learned_ = false;
    PackageReport report_;
};

}  // namespace

Result<PackageReport> update_data_package(Buyer& buyer, const std::string& asset,
                                          const SeriesHead& series, EditionFolder& folder) {
    return PackageUpdate(buyer, asset, series, folder).run();
}

}  // namespace sanquan::trade
