// SPDX-License-Identifier: GPL-3.0-or-later
// Follows the selected key and keeps the last answers: its placement, the hints for it, and its values. While
// the network is split, it asks one node of each side. A side without the majority of a strict key's
// primaries gets only stale reads, which return its copy.
//
// A read counts as a client's request, so the probe reads only when the copies have changed. Selecting
// another key drops the answers. If a request fails, the earlier answers remain, and problem() has the
// reason. GUI thread.
#pragma once

#include "ui/session/key_copies.h"
#include "ui/session/key_lineage.h"
#include "ui/session/key_value_port.h"

#include <QObject>

#include <vector>

namespace ringmaster {

class ClusterSource;
struct ClusterFacts;

class KeyProbe : public QObject {
    Q_OBJECT
public:
    // source and facts: must outlive the probe. Call followSides() after each change of the facts.
    KeyProbe(ClusterSource& source, const ClusterFacts& facts, QObject* parent = nullptr);
    ~KeyProbe() override;

    // Requests data about the key. value: the result of a request that has just ended; its side is then not
    // read again.
    void inspect(const Key& key, std::optional<ClientValue> value = std::nullopt);
    // Requests the data again. Does nothing if there is no key.
    void refresh();
    void followSides();
    void clear();

    const std::optional<Key>& key() const { return m_key; }
    // In a split: the siblings that remain after the sides are merged, without a context. Of a strict key:
    // the answer of the side that decides it, or else the latest copy.
    const std::optional<ClientValue>& value() const { return m_value; }
    // The primaries, then the fallbacks that keep a hint for the key.
    const std::optional<ClientPlacement>& placement() const { return m_placement; }
    const KeyLineage& lineage() const { return m_lineage; }
    const QString& problem() const { return m_problem; }

    bool differsBetweenSides() const { return !m_versions.isEmpty(); }
    // The versions of all sides. Empty unless an ordinary key differs between the sides.
    const QList<LetteredVersion>& sideVersions() const { return m_versions; }
    // The replaced values of a strict key that other sides still hold.
    const QList<ClientSibling>& oldCopies() const { return m_oldCopies; }
    // By node: "A", "B" or "A+B". Empty unless the key differs between the sides.
    QMap<QString, QString> versionLetters() const;
    // Returns true if there is one side, all its primaries have answered, and value() includes all copies.
    bool isSettled() const;

Q_SIGNALS:
    void changed();

private:
    struct Side;

    void makeSides();
    QStringList hintKeepers(const Side& side) const;
    void askCopies(Side& side);
    void askHint(Side& side, const QString& node);
    void takeCopies(Side& side);
    bool isDeciding(const Side& side) const;
    // quorum: for a read of copies; the majority of a strict key needs none.
    void askValue(Side& side, std::optional<int> quorum);
    void takeValue(Side& side, const ClientResult<ClientValue>& result);
    void combine();

    ClusterSource& m_source;
    const ClusterFacts& m_facts;
    std::optional<Key> m_key;
    std::vector<std::unique_ptr<Side>> m_sides; // empty without a key
    std::optional<ClientValue> m_value;
    std::optional<ClientPlacement> m_placement;
    QList<LetteredVersion> m_versions;
    QList<ClientSibling> m_oldCopies;
    KeyLineage m_lineage;
    QString m_problem;
};

} // namespace ringmaster
