// SPDX-License-Identifier: GPL-3.0-or-later
// The data that the inspector shows for a key: its position, the versions on each replica, and the values. A
// value type.
#pragma once

#include "nodecore/client/node_client.h"
#include "ui/session/cluster_facts.h"
#include "ui/session/key_copies.h"
#include "ui/widgets/clocks/shown_clock.h"

#include <QList>
#include <QStringList>

#include <optional>

namespace ringmaster {

enum class Standing {
    Unasked,     // not known yet
    Current,     // holds exactly what a read returns
    Stale,       // lacks a version, or holds a superseded one
    Undecided,   // holds the latest copy of a strict key that has no majority
    Empty,       // holds nothing, although the key has a value
    Unwritten,   // holds nothing, because the key was never written
    Hinted,      // a fallback that keeps a hint
    Unreachable, // did not answer
    Down,        // does not run
};

struct PlacementRow {
    QString node;
    int hue = 0;
    bool down = false;
    QString role;         // "primary" or "fallback"
    QStringList versions; // for example "n1:4"; newest first
    Standing standing = Standing::Unasked;
    QString note;             // why it did not answer
    QString hintFor;          // the primary for which it keeps the hint; empty if that may be one of several
    QString letters;          // "A" or "A+B" if the key differs between the sides
    QList<ShownClock> clocks; // of its versions, which they stand in for
    friend bool operator==(const PlacementRow&, const PlacementRow&) = default;
};

struct VersionCard {
    QString name;            // for example "n1:4"
    QString letter;          // "A" if the key differs between the sides
    QString writer;          // the node; empty if it is unknown
    QString value;           // safe to display, and shortened if it is very long
    QByteArray bytesOfValue; // the whole value
    QString clock;           // for example "n1:4 n2:1"
    qint64 bytes = 0;
    qint64 writtenMs = 0;
    qint64 expiresMs = 0; // 0: the value does not expire
    bool deleted = false;
    bool utf8 = true;
    QString contentType;   // safe to display; empty: none
    QStringList oldCopyOn; // the nodes that hold it, if it is a replaced value of a strict key
    friend bool operator==(const VersionCard&, const VersionCard&) = default;
};

struct KeyInspection {
    QString key; // safe to display
    Position position;
    Slot slot;
    QList<PlacementRow> rows;
    std::optional<QList<VersionCard>> versions; // nothing: not read yet
    bool differs = false;                       // between the sides; the versions are those of all sides
    qsizetype siblingsAfterHeal = 0;            // if it differs
    bool canHeal = false;                       // the split was made on purpose
    QString problem;                            // why some data is missing
    std::optional<crdt::Type> kind;             // nothing: a plain value, or a conflict
    bool isStrict = false;
    QString strictSides;          // see strictSidesWords()
    QList<VersionCard> oldCopies; // of a strict key
    friend bool operator==(const KeyInspection&, const KeyInspection&) = default;
};

// placement and value: nothing until the cluster has answered. The rows are then derived from the ring.
// ofSides: see KeyProbe::sideVersions().
KeyInspection inspectKey(const Key& key, const ClusterFacts& facts,
                         const std::optional<ClientPlacement>& placement,
                         const std::optional<ClientValue>& value, const QList<LetteredVersion>& ofSides = {});

// byNode: see clocksByNode().
QList<PlacementRow> withClocks(QList<PlacementRow> rows, const QMap<QString, QList<ShownClock>>& byNode);

// copies: see KeyProbe::oldCopies().
void addOldCopies(KeyInspection& inspection, const QList<ClientSibling>& copies, const ClusterFacts& facts);

// Returns the replicas according to the ring. walk: members as returned by ClusterRing::walk() or
// primaries().
QList<PlacementRow> expectedRows(const ClusterFacts& facts, const QList<int>& walk);

// For example "current", "down", "hint for n3" or "version A".
QString standingWords(const PlacementRow& row);

} // namespace ringmaster
