// SPDX-License-Identifier: GPL-3.0-or-later
// What one node shows of its replica: copies, tombstones, conflicts and large keys. fields.h explains the
// lists.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/engine/version/crdt/value.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/protocol/whole_value.h"
#include "nodecore/protocol/words/api_word.h"
#include "nodecore/protocol/words/inspection_words.h"

#include <QList>
#include <QMap>
#include <QStringList>

#include <chrono>
#include <optional>

namespace ringmaster {

inline constexpr qsizetype mostReplicaEntries = 10'000; // of any list in these answers

struct ClientSibling {
    QByteArray value;
    bool deleted = false;
    QString dot;                          // "<actor>:<counter>"
    QList<QPair<QString, quint64>> clock; // actor (16 hexadecimal digits) and counter; sorted by actor
    qint64 writtenMs = 0;
    QByteArray context;          // replaces only this sibling; empty if it is the only one in the answer
    qint64 bytes = 0;            // size of the value; known in a placement, too
    std::chrono::seconds ttl{0}; // time left when the node answered; 0: the value does not expire
    QByteArray contentType = {}; // empty: none
    qint64 expiresMs = 0;        // by the nodes' clocks, like writtenMs; 0: the value does not expire
    bool overwritten = false;    // all siblings are overwrites, and another one is the last

    std::optional<crdt::Type> crdtType() const { return crdt::typeOfContent(contentType); }
    WholeValue whole() const
    {
        return {.bytes = value, .contentType = contentType, .ttl = ttl, .expiresMs = expiresMs};
    }

    // Of a version in a copy, which has no value. Reads and writes of keys have their own code, for its
    // speed.
    static void fields(auto& json, auto& sibling)
    {
        json("dot", sibling.dot, {.most = 64, .isRequired = true});
        json("deleted", sibling.deleted);
        json("bytes", sibling.bytes);
        json(field::contentType, sibling.contentType, {.isWritten = !sibling.contentType.isEmpty()});
        json.check(field::contentType, isContentType(sibling.contentType));
        json("clock", sibling.clock, {.isWritten = !sibling.clock.isEmpty()});
        json("written_ms", sibling.writtenMs);
        json.onlyWritten([&](auto& more) {
            more("expires_ms", sibling.expiresMs, {.isWritten = sibling.expiresMs != 0});
        });
    }
};

// The versions of a key on one node, without their values.
struct ClientCopy {
    QByteArray key;
    Slot slot;
    QString hash;
    QList<ClientSibling> siblings; // empty: the node has no copy, or see `error`
    QMap<QString, quint64> clock;  // everything that the copy has seen: the largest counter by actor
    QString error;                 // why the copy cannot be shown

    static void fields(auto& json, auto& copy)
    {
        json(field::key, copy.key, {.isRequired = true});
        json.check(field::key, Key::fromBytes(copy.key).has_value());
        json("slot", copy.slot, {.isRequired = true});
        json("hash", copy.hash, {.most = 64, .isRequired = true});
        versionFields(json, copy);
    }
    static void versionFields(auto& json, auto& copy)
    {
        const bool isShown = copy.error.isEmpty();
        json("error", copy.error, {.most = 4096, .isWritten = !isShown});
        json("siblings", copy.siblings, {.most = mostReplicaEntries, .isWritten = isShown});
        json("clock", copy.clock, {.isWritten = isShown});
    }
};

// Where a listing continues.
struct ClientNextPage {
    QString cursor; // empty after the last page
    int slot = 0;   // slotCount after the last page

    static void fields(auto& json, auto& next)
    {
        json("next_cursor", next.cursor, {.most = 8192, .isRequired = true, .isNullable = true});
        json("next_slot", next.slot);
    }
};

struct ClientCopiesPage {
    QList<ClientCopy> copies; // by slot and key
    ClientNextPage next;

    static void fields(auto& json, auto& page)
    {
        json("copies", page.copies, {.most = mostReplicaEntries, .isRequired = true});
        ClientNextPage::fields(json, page.next);
    }
};

struct ClientKeySize {
    QByteArray key;
    qint64 bytes = 0;
    qint64 siblings = 0;

    static void fields(auto& json, auto& size)
    {
        json(field::key, size.key, {.isRequired = true});
        json.check(field::key, Key::fromBytes(size.key).has_value());
        json("bytes", size.bytes);
        json("siblings", size.siblings);
    }
};

struct ClientLargestPage {
    QList<ClientKeySize> byBytes;
    QList<ClientKeySize> bySiblings;
    ClientNextPage next;

    static void fields(auto& json, auto& page)
    {
        json("by_bytes", page.byBytes, {.most = mostReplicaEntries, .isRequired = true});
        json("by_siblings", page.bySiblings, {.most = mostReplicaEntries, .isRequired = true});
        ClientNextPage::fields(json, page.next);
    }
};

struct ClientConflict {
    QByteArray key;
    int siblings = 0;

    static void fields(auto& json, auto& conflict)
    {
        json("key", conflict.key, {.isRequired = true});
        json("siblings", conflict.siblings);
    }
};

struct ClientConflictsPage {
    QList<ClientConflict> conflicts;
    QString nextCursor; // empty on the last page

    static void fields(auto& json, auto& page)
    {
        json("conflicts", page.conflicts, {.most = mostReplicaEntries, .isRequired = true});
        json("next_cursor", page.nextCursor, {.most = 64 * 1024, .isRequired = true, .isNullable = true});
    }
};

// One member's part in the removal of a key's tombstone.
struct ClientReapState {
    struct Progress {
        ApiWord<ReapStage> stage;
        qint64 timeLeftMs = 0;
        qint64 afterMs = 0;
        qint64 quietMs = 0;
        QStringList notVoted;

        static void fields(auto& json, auto& progress)
        {
            json("stage", progress.stage, {.isRequired = true});
            json("time_left_ms", progress.timeLeftMs);
            json("after_ms", progress.afterMs);
            json("quiet_ms", progress.quietMs);
            json("not_voted", progress.notVoted, {.most = mostReplicaEntries});
        }
    };
    ClientCopy copy;
    ClientCopy hinted; // has no key and no hash
    QStringList voters;
    QString view;
    bool wouldVote = false;
    QString cannotVote;
    std::optional<Progress> progress; // only from the key's leader

    static void fields(auto& json, auto& state)
    {
        json("copy", state.copy, {.isRequired = true});
        json.object("hinted", [&](auto& hints) { ClientCopy::versionFields(hints, state.hinted); },
                    {.isRequired = true});
        json("voters", state.voters, {.most = mostReplicaEntries});
        json("view", state.view, {.most = 64});
        json("would_vote", state.wouldVote);
        json("cannot_vote", state.cannotVote, {.most = 4096, .isWritten = !state.cannotVote.isEmpty()});
        json("progress", state.progress);
    }
};

} // namespace ringmaster
