// SPDX-License-Identifier: GPL-3.0-or-later
// The state that all parts and pages of a window share: the latest facts about the cluster, the selection,
// and the cluster's answers about a selected key. GUI thread.
#pragma once

#include "ui/session/cluster_facts.h"
#include "ui/session/cluster_mark.h"
#include "ui/session/cluster_source.h"
#include "ui/session/key_probe.h"
#include "ui/session/selection.h"
#include "ui/session/user_clients.h"

#include <QTimer>

namespace ringmaster {

class FaultWatch;
class HealthWatch;
class JobKeeper;
class Journal;
class KeyWriter;

class Session : public QObject {
    Q_OBJECT
public:
    // source: must outlive the session. Reads the source's present state, but does not start it.
    explicit Session(ClusterSource& source, QObject* parent = nullptr);
    ~Session() override;

    ClusterSource& source() const { return m_source; }
    const ClusterFacts& facts() const { return m_facts; }
    const Selection& selection() const { return m_selection; }
    // The key stays selected while a node or a range is looked at.
    const std::optional<Key>& selectedKey() const { return m_probe.key(); }
    // A key that is being typed, and is not the selected one.
    const std::optional<Key>& typedKey() const { return m_typedKey; }
    // For the reads and writes that a person makes: the port of the acting client.
    UserPort& port() { return m_clients.acting(); }
    UserClients& clients() { return m_clients; }
    Journal& journal() const { return *m_journal; }
    // For every write of a key. The writes of port() go through it too.
    KeyWriter& writer() const { return *m_writer; }
    // What is broken on purpose; also breaks and heals.
    FaultWatch& faults() const { return *m_faults; }
    // The job on the cluster's servers that this window has started.
    JobKeeper& jobs() const { return *m_jobs; }
    // What is wrong with the cluster, and what helps.
    HealthWatch& health() const { return *m_health; }
    // The name is that of the cluster until the user has marked the cluster.
    ClusterMark mark() const;
    void setMark(const ClusterMark& mark);
    // The answers about the selected key; empty if no key is selected.
    const KeyProbe& keyAnswers() const { return m_probe; }
    // Returns the selected node, or the owner of the selected range; empty if there is neither.
    QString selectedNode() const;

    // Selecting another key also reads it. Selecting nothing goes back from a node or a range to the key.
    void select(const Selection& selection);
    void clearSelection(); // also of the key
    // Lasts until a key is selected.
    void typeKey(const std::optional<Key>& key);
    // Selects a key whose value a request has just returned, so that it is not read again.
    void selectRead(const Key& key, const ClientValue& value);

Q_SIGNALS:
    // Emitted after each change of the cluster, and once a second because the facts contain the time since a
    // node went down.
    void factsChanged();
    // The selection has changed, or there is new data about the selected key.
    void selectionChanged();
    void keyTyped();

private:
    void takeFacts();
    void noteFaults();

    ClusterSource& m_source;
    ClusterFacts m_facts;
    NodeHues m_hues;
    Selection m_selection;
    ClusterMark m_mark;
    KeyProbe m_probe;
    std::optional<Key> m_typedKey;
    std::unique_ptr<Journal> m_journal;
    std::unique_ptr<KeyWriter> m_writer;
    UserClients m_clients;
    std::unique_ptr<FaultWatch> m_faults;
    std::unique_ptr<JobKeeper> m_jobs;
    std::unique_ptr<HealthWatch> m_health;
    QTimer m_second;
};

} // namespace ringmaster
