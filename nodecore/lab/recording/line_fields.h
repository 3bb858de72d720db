// SPDX-License-Identifier: GPL-3.0-or-later
// The fields of each line of a file. One list of fields serves both directions: `Io` is the writer's or the
// reader's. Private to this folder.
#pragma once

#include "nodecore/lab/recording/recording.h"

#include <array>
#include <limits>

namespace ringmaster::recording {

inline constexpr const char* formatName = "ringmaster-recording";
inline constexpr int formatVersion = 1;
inline constexpr const char* endKind = "end";

inline constexpr int maxId = std::numeric_limits<int>::max();
inline constexpr int maxQuorum = 64;
inline constexpr Time maxTime = std::chrono::hours(24 * 365);

// In the order of Detail and of the enums.
inline constexpr std::array kindWords{"note",    "node",   "ring",  "request", "answer",
                                      "message", "stored", "fault", "healed",  "objection"};
static_assert(kindWords.size() == std::variant_size_v<Detail>);
inline constexpr std::array processWords{"up", "down", "paused", "silent"};
inline constexpr std::array outcomeWords{"ok", "failed"};
inline constexpr std::array fateWords{"arrived", "lost", "unanswered"};
inline constexpr std::array sourceWords{"simulator", "cluster"};

struct Range {
    int least = 0;
    int most = 0;
};

// Texts, lists and flags may be missing and are then empty or false. Numbers, times and words are required,
// unless they are optional values.
template <class Io>
void headerFields(Io& io, Recording& recording)
{
    io.word("source", recording.source, sourceWords);
    io.text("title", recording.title, maxTextLength);
    io.texts("remarks", recording.remarks, maxTextLength);
}

void detailFields(auto&, Note&) {}

void detailFields(auto&, Stored&) {}

void detailFields(auto& io, NodeChange& change)
{
    io.word("process", change.process, processWords);
    io.text("state", change.state, maxNameLength);
}

void detailFields(auto& io, Ring& ring)
{
    io.number("replicas", ring.replicas, {1, maxQuorum});
    io.number("read_quorum", ring.readQuorum, {1, maxQuorum});
    io.number("write_quorum", ring.writeQuorum, {1, maxQuorum});
    io.objects("members", ring.members, maxNodes, [](auto& inner, Ring::Member& member) {
        inner.text("node", member.node, maxNameLength);
        inner.text("zone", member.zone, maxNameLength);
        inner.numbers("tokens", member.tokens, {0, lastSlot.value}, slotCount);
    });
}

void detailFields(auto& io, Request& request)
{
    io.number("id", request.id, {0, maxId});
    io.number("slot", request.slot, {0, lastSlot.value});
}

void detailFields(auto& io, Answer& answer)
{
    io.number("id", answer.id, {0, maxId});
    io.word("outcome", answer.outcome, outcomeWords);
}

void detailFields(auto& io, Message& message)
{
    io.text("to", message.to, maxNameLength);
    io.time("sent_us", message.sent);
    io.word("fate", message.fate, fateWords);
}

void detailFields(auto& io, Fault& fault)
{
    io.number("id", fault.id, {0, maxId});
}

void detailFields(auto& io, Healed& healed)
{
    io.number("id", healed.id, {0, maxId});
}

void detailFields(auto& io, Objection& objection)
{
    io.number("rule", objection.rule, {0, maxId});
    io.text("promise", objection.promise, maxTextLength);
    io.numbers("requests", objection.requests, {0, maxId}, maxListLength);
}

// All fields except "kind", which decides the type of event.detail.
template <class Io>
void eventFields(Io& io, Event& event)
{
    io.time("at_us", event.at);
    io.text("node", event.node, maxNameLength);
    io.texts("keys", event.keys, maxNameLength);
    io.text("label", event.label, maxNameLength);
    io.text("text", event.text, maxTextLength);
    io.flag("background", event.isBackground);
    std::visit([&io](auto& detail) { detailFields(io, detail); }, event.detail);
}

} // namespace ringmaster::recording
