// SPDX-License-Identifier: GPL-3.0-or-later
// A run of a cluster as a list of events. The simulator and `ringctl record` make recordings; the window
// plays them. Plain values. resources/manual/internals/formats.md describes the file.
#pragma once

#include "nodecore/base/types.h"

#include <QList>
#include <QStringList>

#include <optional>
#include <variant>
#include <vector>

namespace ringmaster::recording {

using Time = std::chrono::microseconds; // since the recording began
using EventIndex = int;                 // into Recording::events
inline constexpr EventIndex noEvent = -1;

// Limits of a file. The writer cuts longer texts and lists; the reader refuses them.
inline constexpr int maxEvents = 500'000;
inline constexpr qsizetype maxNodes = 1024;
inline constexpr qsizetype maxNameLength = 128; // of a node, a key, a state or a label
inline constexpr qsizetype maxTextLength = 1000;
inline constexpr qsizetype maxListLength = 64; // keys of an event, requests of an objection, remarks
inline constexpr qsizetype maxLineBytes = 1024 * 1024;
inline constexpr qint64 maxFileBytes = 256 * 1024 * 1024;

enum class Process : quint8 {
    Up,
    Down,
    Paused,
    Silent, // does not answer the recorder; it may be dead, frozen or only cut off from the recorder
};

// The node's process or its state as a member has changed.
struct NodeChange {
    Process process = Process::Up;
    QString state = {}; // "READY"; empty if unknown
    friend bool operator==(const NodeChange&, const NodeChange&) = default;
};

// The ring from now on.
struct Ring {
    struct Member {
        QString node;
        QString zone;
        QList<int> tokens; // slots
        friend bool operator==(const Member&, const Member&) = default;
    };
    int replicas = 3;
    int readQuorum = 2;
    int writeQuorum = 2;
    QList<Member> members = {};
    friend bool operator==(const Ring&, const Ring&) = default;
};

// A client's request reaches the node.
struct Request {
    int id = 0;
    std::optional<int> slot = {}; // of its key
    friend bool operator==(const Request&, const Request&) = default;
};

enum class Outcome : quint8 { Ok, Failed };

// The node answers a request, or the client gives up.
struct Answer {
    int id = 0; // of the request
    Outcome outcome = Outcome::Ok;
    friend bool operator==(const Answer&, const Answer&) = default;
};

enum class Fate : quint8 {
    Arrived,
    Lost,
    Unanswered, // the sender got no reply; whether the message arrived is unknown
};

// A message from the event's node. The event's time is that of its arrival or loss.
struct Message {
    QString to;
    Time sent{0};
    Fate fate = Fate::Arrived;
    friend bool operator==(const Message&, const Message&) = default;
};

// The node's disk has changed. The event's text is all that the disk now holds of the event's key.
struct Stored {
    friend bool operator==(const Stored&, const Stored&) = default;
};

// A fault begins. It lasts until a Healed with its id; a fault without an id, such as a flipped bit, does not
// last.
struct Fault {
    std::optional<int> id;
    friend bool operator==(const Fault&, const Fault&) = default;
};

struct Healed {
    int id = 0;
    friend bool operator==(const Healed&, const Healed&) = default;
};

// Anything else, such as a line of a node's log.
struct Note {
    friend bool operator==(const Note&, const Note&) = default;
};

// A checker has found a violation. The event's text says what happened.
struct Objection {
    int rule = 0;
    QString promise;     // the rule in a sentence
    QList<int> requests; // ids of the requests that show the violation
    friend bool operator==(const Objection&, const Objection&) = default;
};

using Detail =
    std::variant<Note, NodeChange, Ring, Request, Answer, Message, Stored, Fault, Healed, Objection>;

struct Event {
    Time at{0};
    Detail detail = {};
    QString node = {};         // empty if the event belongs to no single node
    QStringList keys = {};     // names of the keys that the event is about
    QString label = {};        // a word or two for a picture: "put k0"
    QString text = {};         // for people, in English
    bool isBackground = false; // gossip, probes and other traffic that no client has caused

    // Returns null if the event is of another kind.
    template <class Kind>
    const Kind* as() const
    {
        return std::get_if<Kind>(&detail);
    }
    friend bool operator==(const Event&, const Event&) = default;
};

// Returns all nodes that the event names: its own, the receiver of a message, the members of a ring.
QStringList nodesOf(const Event& event);

// Returns the id of a Request or an Answer; nothing for other events.
std::optional<int> requestOf(const Event& event);

enum class Source : quint8 { Simulator, Cluster };

struct Recording {
    Source source = Source::Simulator;
    QString title = {};
    QStringList remarks = {};       // settings of the run, and limits of the recording's accuracy
    std::vector<Event> events = {}; // ascending by time
    bool isCutShort = false;        // the file ended before its last line
    friend bool operator==(const Recording&, const Recording&) = default;
};

} // namespace ringmaster::recording
