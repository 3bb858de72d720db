// SPDX-License-Identifier: GPL-3.0-or-later
// Something that has happened, slowed so that it can be watched: a request, hints that go home, or ranges
// that change their owner. Plain values; times are milliseconds since the play began.
#pragma once

#include "nodecore/client/timeline/timeline.h"
#include "ui/widgets/ring/ring_picture.h"

#include <memory>

namespace ringmaster {

// A message on its way. An empty name stands for the client.
struct Flight {
    enum class Kind {
        Request,
        StandIn, // a request to a fallback
        Reply,
        Success, // the answer on its way to the client
        Failure,
        Missing, // nothing arrives, or nothing was sent because the node cannot be reached
        Repair,
        Hint,
    };
    Kind kind = Kind::Request;
    QString from;
    QString to;
    int beginsMs = 0;
    int endsMs = 0;
    int step = -1; // index of the step of the trace that it shows; -1: the arrival of the request itself
};

// A few words that appear at a node, and replace the earlier ones there.
struct PlayNote {
    QString node;
    int atMs = 0;
    RingLine words;
};

// A range of the ring that has got another owner.
struct RangeMove {
    SlotRange range;
    QString from;
    QString to;
    int fromHue = 0; // the former owner may have left the picture
    int beginsMs = 0;
    int endsMs = 0;
};

struct ScenePlay {
    enum class Weight {
        Faint, // a sample of the traffic: only dots
        Whole, // one at a time, with lines and notes that stay for a moment
        Aside, // clear, but beside whatever else is shown
    };
    Weight weight = Weight::Whole;
    QList<Flight> flights;  // by their beginning
    QList<RangeMove> moves; // by their beginning; a play with moves has no flights
    QList<PlayNote> notes;
    RingLine sentence;
    bool stays = false; // a whole play does not fade, and is drawn until the next one
    QString label;      // a word for the time line

    // Only for a request.
    QString trace;
    std::shared_ptr<const Timeline> timeline; // null for a faint play
    QString client; // of the person at the window; empty if somebody else has sent it
    QString coordinator;
    int needed = 0;       // R or W
    QList<int> answersMs; // when each replica's answer counts
    int failsMs = -1;     // when the quorum is given up; -1: it is met
    int validAnswers = 0; // after the failure: how many answers were of the kind that it needed

    bool isUsers() const { return !client.isEmpty(); }
    int lastFlightMs() const;
    // The play is drawn until then.
    int lengthMs() const;
};

// Keeps the order of the steps, and their proportions as far as each message stays visible.
ScenePlay playOf(const Timeline& timeline, ScenePlay::Weight weight);

ScenePlay hintsPlay(const QString& keeper, const QString& owner, qint64 hints);

} // namespace ringmaster
