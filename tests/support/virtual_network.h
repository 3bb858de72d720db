// SPDX-License-Identifier: GPL-3.0-or-later
// Simulates the links between nodes, with handshakes, delays and cuts. Each end is a Transport.
//
// A link delivers messages in order, each with its own delay. When a link breaks, messages in flight are lost
// and both ends are notified. A one-way cut drops messages silently; a clogged direction holds them back
// until it is unclogged. Endpoints are numbered in the order in which their addresses are first used.
#pragma once

#include "nodecore/base/env/transport.h"
#include "nodecore/engine/node/node.h"
#include "tests/support/virtual_datagrams.h"
#include "tests/support/virtual_time.h"

#include <QByteArrayView>

#include <memory>
#include <set>

namespace ringmaster {

struct NetworkFaults {
    Duration leastDelay = std::chrono::microseconds(100);
    Duration mostDelay = std::chrono::microseconds(500);
    double loss = 0; // probability for each message
    // Probability of a second, later copy. Forwarded writes are never duplicated: links deliver at most once,
    // and two copies would be two writes.
    double duplication = 0;
    // Messages in flight per direction of a link; above this send() returns Overloaded.
    size_t queue = SIZE_MAX;
};

class VirtualNetwork {
public:
    // Called after a node has received something (see VirtualCluster::touched).
    using Touched = std::function<void(int endpoint)>;
    enum class Fate { Arrived, Lost, Duplicated };
    // Called for each message that arrives, is lost or is duplicated.
    using Watcher = std::function<void(int from, int to, Fate fate, QByteArrayView message, MonoTime sent)>;

    VirtualNetwork(EventQueue& queue, quint64 seed, Touched touched);
    ~VirtualNetwork();

    // The transport of the node at address. Valid as long as this object.
    Transport& transportAt(const QString& address);
    // The same for datagrams. Cuts and pauses also affect datagrams; their loss is set in datagrams().
    Datagrams& datagramsAt(const QString& address) { return m_datagrams.portAt(address); }
    VirtualDatagrams& datagrams() { return m_datagrams; }
    // Connects or disconnects the process at address: its links are dialled, or break.
    void plugIn(const QString& address, Node& node);
    void unplug(const QString& address);

    // A cut in one direction.
    void cut(const QString& from, const QString& to);
    void heal(const QString& from, const QString& to);
    // Holds messages in this direction back, in order, until unclog().
    void clog(const QString& from, const QString& to);
    void unclog(const QString& from, const QString& to);
    // Each message in this direction takes this much longer.
    void slowDown(const QString& from, const QString& to, Duration by);
    // Breaks the link; it is dialled again.
    void reset(const QString& a, const QString& b);
    void healAll(); // cuts, clogs and slow directions
    // Lets the cluster speak an older peer protocol, as before an upgrade is finalized. Call this first.
    void useVersion(quint16 version) { m_versionInUse = version; }
    NetworkFaults& faults() { return m_faults; }
    // A paused node receives nothing; resume() delivers everything that arrived meanwhile.
    void pause(const QString& address);
    void resume(const QString& address);

    // tamper: may corrupt a message in flight. Called before the Watcher.
    using Tamper = std::function<void(int from, int to, QByteArray& message)>;
    void tamper(Tamper tamper) { m_tamper = std::move(tamper); }
    void watch(Watcher watcher) { m_watcher = std::move(watcher); }
    quint64 messagesSent() const { return m_messages; }
    qsizetype largestMessage() const { return m_largest; } // in bytes

private:
    class Endpoint;
    // One direction between two endpoints.
    struct Way {
        bool linked = false; // both directions share this state and the epoch
        bool cut = false;
        bool clogged = false;
        Duration lag{0};
        NodeId peer; // at the far end
        LinkTerms terms;
        quint64 epoch = 0;
        size_t underWay = 0;                      // messages in flight in this epoch
        MonoTime lastArrival;                     // keeps messages in order
        std::vector<std::function<void()>> stuck; // while clogged
    };

    // A message in flight.
    struct Parcel {
        QByteArray message;
        quint64 epoch = 0; // of the link
        MonoTime sent;
    };

    int indexOf(const QString& address);
    Endpoint& endpoint(int index) { return *m_endpoints[size_t(index)]; }
    Way& way(int from, int to);
    void unclogWay(Way& way);
    void dialLater(int from, int to, Duration delay);
    void dial(int from, int to);
    void breakLink(int a, int b);
    void tellLinkDown(int at, NodeId peer);
    void send(int from, int to, const QByteArray& message);
    void carry(int from, int to, const Parcel& parcel);
    void arrive(int from, int to, const Parcel& parcel);
    bool isOpen(int a, int b);
    void note(int from, int to, Fate fate, const Parcel& parcel) const;

    EventQueue& m_queue;
    SeededRandom m_random;
    VirtualDatagrams m_datagrams;
    Touched m_touched;
    Watcher m_watcher;
    Tamper m_tamper;
    NetworkFaults m_faults;
    std::vector<std::unique_ptr<Endpoint>> m_endpoints;
    quint64 m_epoch = 0;
    quint64 m_messages = 0;
    qsizetype m_largest = 0;
    std::optional<quint16> m_versionInUse;
};

} // namespace ringmaster
