// SPDX-License-Identifier: GPL-3.0-or-later
// A write on its way through the nodes. Its bytes are sent and stored as they are.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

namespace ringmaster::bare {

struct Message {
    enum class Kind : std::uint8_t { Forward, Write, Stored, Reply };
    Kind kind = Kind::Forward;
    std::uint8_t sender = 0;
    std::array<std::uint8_t, 3> replicas = {};
    int client = 0;                    // its socket on node 0
    std::uint32_t id = 0;              // given by the coordinator
    std::array<char, 163> record = {}; // the size of a stored record with a value of 100 bytes

    // Answers leave the record out.
    std::size_t size() const { return kind < Kind::Stored ? sizeof(Message) : offsetof(Message, record); }
};

} // namespace ringmaster::bare
