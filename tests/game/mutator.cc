#include "tests/game/mutator.h"

namespace sanquan::game {

void Mutator::learn(wire::Operation operation) {
    walk(operation, [&](Message& message) {
        for (const Field* field : fields_set(message)) {
            const bool is_reused =
                field->type() == Field::TYPE_STRING || field->name() == "content";
            if (is_reused && !field->is_repeated()) {
                seen_[field->name()].insert(message.GetReflection()->GetString(message, field));
            }
        }
    });
}

void Mutator::mutate(wire::Operation& operation) {
    std::vector<std::pair<Message*, const Field*>> places;
    std::vector<Message*> shares;
    walk(operation, [&](Message& message) {
        const auto* type = message.GetDescriptor();
        if (type == wire::Operation::descriptor()) {
            return;
        }
        for (const Field* field : board_.fields_of(*type)) {
            places.emplace_back(&message, field);
            if (field->name() == "basis_points") {
                shares.push_back(&message);
            }
        }
    });
    if (shares.size() > 1 && dice_.one_in(2)) {
        shift_shares(shares);
    } else if (const auto [message, field] = dice_.pick(places); message != nullptr) {
        change(*message, field);
    }
}

wire::Operation Mutator::invent() {
    wire::Operation operation;
    const Field* kind = dice_.pick(board_.fields_of(*wire::Operation::descriptor()));
    fill_in(*wire::Operation::GetReflection()->MutableMessage(&operation, kind));
    return operation;
}

void Mutator::fill_in(Message& message) {
    for (const Field* field : board_.fields_of(*message.GetDescriptor())) {
        change(message, field);
    }
}

// Keeps the sum, since any other is refused at once.
void Mutator::shift_shares(const std::vector<Message*>& shares) {
    const auto swap = [](Message* share, std::uint32_t points) {
        const Field* field = share->GetDescriptor()->FindFieldByName("basis_points");
        const std::uint32_t was = share->GetReflection()->GetUInt32(*share, field);
        share->GetReflection()->SetUInt32(share, field, points);
        return was;
    };
    const auto left = static_cast<std::uint32_t>(dice_.number({1, 1, 500, 999, 1'000}));
    const std::uint32_t taken = swap(dice_.pick(shares), left) - left;
    Message* winner = dice_.pick(shares);
    swap(winner, swap(winner, 0) + taken);
}

void Mutator::change(Message& message, const Field* field) {
    const auto& access = *message.GetReflection();
    const bool is_list = field->is_repeated();
    const auto type = field->cpp_type();
    if (field->message_type() == wire::Operation::descriptor()) {
        return;  // the checker judges one operation at a time, so a draft holds only one
    }
    if (dice_.one_in(is_list ? 2 : 8)) {
        access.ClearField(&message, field);
    } else if (type == Field::CPPTYPE_MESSAGE) {
        fill_in(is_list ? *access.AddMessage(&message, field)
                        : *access.MutableMessage(&message, field));
    } else if (type == Field::CPPTYPE_STRING) {
        const std::string text = text_for(*field);
        is_list ? access.AddString(&message, field, text) : access.SetString(&message, field, text);
    } else if (type == Field::CPPTYPE_ENUM) {
        const auto* value =
            field->enum_type()->value(dice_.below(board_.count_values(*field->enum_type())));
        is_list ? access.AddEnum(&message, field, value) : access.SetEnum(&message, field, value);
    } else if (type == Field::CPPTYPE_BOOL && !is_list) {
        access.SetBool(&message, field, dice_.one_in(2));
    } else if (type == Field::CPPTYPE_UINT32 && !is_list) {
        access.SetUInt32(&message, field, static_cast<std::uint32_t>(number_for(*field)));
    } else if (type == Field::CPPTYPE_UINT64 && !is_list) {
        access.SetUInt64(&message, field, number_for(*field));
    }
}

std::string Mutator::text_for(const Field& field) {
    const std::string& name = field.name();
    if (name == "amount") {
        return Amount(dice_.number({1, 4, 99, 500, 4'900, 100'000})).encode();
    }
    if (field.type() == Field::TYPE_BYTES) {
        return dice_.one_in(2) ? dice_.pick(seen_["content"]) : Bytes(32, 'j');
    }
    // Most fields are named after the table that they point into.
    if (const auto ids = board_.ids(name == "parent" ? "grant" : name);
        !ids.empty() && !name.ends_with("reference") && name != "currency") {
        return dice_.pick(ids);
    }
    return seen_[name].empty() || dice_.one_in(4) ? dice_.pick(board_.setup().hostile)
                                                  : dice_.pick(seen_[name]);
}

std::uint64_t Mutator::number_for(const Field& field) {
    if (dice_.one_in(16)) {
        return UINT64_MAX;
    }
    if (!field.name().ends_with("_ms")) {
        return dice_.number({1, 2, 3, 1'000, 9'999});
    }
    const std::uint64_t span_ms =
        dice_.number({1, 20 * kSecondMs, kHourMs, kYearMs - kDayMs, 3 * kYearMs});
    const bool is_span = field.name().ends_with("term_ms") || dice_.one_in(8);
    return is_span ? span_ms : board_.now_ms() + span_ms;
}

void renumber(wire::Operation& operation, std::uint64_t number) {
    walk(operation, [&](google::protobuf::Message& message) {
        for (const auto* field : fields_set(message)) {
            if (field->name().ends_with("reference") || field->name() == "identifier") {
                message.GetReflection()->SetString(&message, field, fill("n%", {number}));
            }
        }
    });
}

}  // namespace sanquan::game
