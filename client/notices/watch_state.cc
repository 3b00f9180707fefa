#include "client/notices/watch_state.h"

#include <algorithm>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <boost/json/value_from.hpp>
#include <cstdlib>

#include "client/support/answer.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"

namespace sanquan::notices {

Result<OpenFile> lock_watch_state(const std::filesystem::path& file) {
    const std::string name = file.string() + ".lock";
    auto lock = lock_file(name, /*wait=*/false);
    if (!lock && lock.error().code == Code::kIo) {
        return fail(Code::kIo, "cannot create " + name + "; choose another --state");
    }
    if (!lock) {
        return fail(Code::kDirectoryLocked, "another watcher uses " + file.string() +
                                                "; stop it, or choose another --state");
    }
    return lock;
}

Result<WatchState> load_watch_state(const std::filesystem::path& file, const std::string& reader) {
    constexpr std::size_t kStateBytesMax = 256U << 20U;
    WatchState state;
    state.reader = reader;
    if (std::error_code error; !std::filesystem::exists(file, error) && !error) {
        return state;
    }
    SANQUAN_TRY_ASSIGN(const Bytes text, read_whole_file(file, kStateBytesMax));
    boost::json::error_code error;
    auto document = boost::json::parse(text, error);
    auto& saved = document.is_object() ? document.get_object() : document.emplace_object();
    if (member_text(saved, "reader") != reader || !saved["waiting"].is_object() ||
        !saved["nodes"].is_object() || !saved["outbox"].is_array() ||
        !std::ranges::all_of(saved["outbox"].get_array(), &boost::json::value::is_object)) {
        return fail(
            Code::kBadConfig,
            file.string() +
                " is not a watch state of this network and organisation; choose another --state");
    }
    state.alerts_cursor = member_text(saved, "alerts_cursor");
    state.payments = {member_number(saved, "payments_height"),
                      member_text(saved, "payments_cursor")};
    state.orders = {member_number(saved, "orders_height"), member_text(saved, "orders_cursor")};
    state.waiting_height = member_number(saved, "waiting_height");
    // The files of earlier releases hold only heights. The alerts' cursor may name the next block.
    const std::uint64_t alerts = std::strtoull(state.alerts_cursor.c_str(), nullptr, 10);
    state.position = client::parse_position(member_text(saved, "position"))
                         .value_or(client::LedgerPosition{std::max(
                             {state.payments.height, state.orders.height, state.waiting_height,
                              std::max<std::uint64_t>(alerts, 1) - 1})});
    if (const auto* restores = saved["restores"].if_array()) {
        for (const auto& kept : *restores) {
            state.restores.push_back(kept.to_number<std::uint64_t>(error));
        }
    }
    state.waiting = std::move(saved["waiting"].get_object());
    state.reminders = member_object(saved, "reminders");
    state.nodes = std::move(saved["nodes"].get_object());
    state.outbox = std::move(saved["outbox"].get_array());
    for (const auto& held : member_object(saved, "held_mail")) {
        if (const auto* events = held.value().if_array();
            events != nullptr && std::ranges::all_of(*events, &boost::json::value::is_object)) {
            state.held_mail[std::string(held.key())] = *events;
        }
    }
    return state;
}

Status save_watch_state(const std::filesystem::path& file, const WatchState& state) {
    boost::json::object saved{{"reader", state.reader},
                              {"position", client::position_text(state.position)},
                              {"restores", boost::json::value_from(state.restores)},
                              {"alerts_cursor", state.alerts_cursor},
                              {"payments_height", std::to_string(state.payments.height)},
                              {"payments_cursor", state.payments.cursor},
                              {"orders_height", std::to_string(state.orders.height)},
                              {"orders_cursor", state.orders.cursor},
                              {"waiting_height", std::to_string(state.waiting_height)},
                              {"waiting", state.waiting},
                              {"reminders", state.reminders},
                              {"nodes", state.nodes},
                              {"outbox", state.outbox}};
    auto& held = saved["held_mail"].emplace_object();
    for (const auto& [address, events] : state.held_mail) {
        held[address] = events;
    }
    return save_private_json(file, saved);
}

Status save_private_json(const std::filesystem::path& file, const boost::json::object& saved) {
    // replace_file would let everybody read the new file for a moment.
    const std::filesystem::path beside = file.string() + ".tmp";
    std::error_code error;
    std::filesystem::remove(beside, error);
    SANQUAN_TRY(write_file(beside, boost::json::serialize(saved) + '\n', /*owner_only=*/true));
    std::filesystem::rename(beside, file, error);
    return error ? fail(Code::kIo, "cannot replace " + file.string() + ": " + error.message())
                 : Status();
}

}  // namespace sanquan::notices
