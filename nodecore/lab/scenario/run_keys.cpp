// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/run_keys.h"

#include "nodecore/client/cluster_ring.h"
#include "nodecore/engine/ring/partitioner.h"

#include <QRandomGenerator>

#include <algorithm>
#include <memory>

namespace ringmaster::scenario {

namespace {

constexpr int mostTakenNames = 200;

// Names one key after the other, because each depends on the primaries of the first.
class KeyNamer : public std::enable_shared_from_this<KeyNamer> {
public:
    using Done = std::function<void(const QList<RunKey>&)>;

    KeyNamer(NamingTask task, NodeClient& client, QObject* context, Done done)
        : m_task(std::move(task))
        , m_ring(m_task.cluster)
        , m_client(client)
        , m_context(context)
        , m_done(std::move(done))
    {}

    void nameNext()
    {
        if (m_named.size() == m_task.keys.size())
            return m_done(m_named);
        const RunKey key = nextCandidate();
        if (m_task.naming != Naming::Short)
            return take(key);
        if (m_taken == mostTakenNames)
            return nameAtRandom();
        if (m_task.cluster.strict.covers(key.stored.bytes()) != key.isStrict())
            return passOver();
        ClientOptions fromAll;
        fromAll.quorum = key.isStrict() ? std::nullopt : std::optional(m_task.cluster.replicas);
        m_client.get(key.stored, fromAll, m_context,
                     [self = shared_from_this(), key](const ClientResult<ClientValue>& found) {
                         self->takeIfFree(key, found);
                     });
    }

private:
    QByteArray spelled(const ScriptKey& key, int number) const
    {
        if (m_task.naming == Naming::AsWritten)
            return key.name;
        const QByteArray strict = key.isStrict() ? m_task.cluster.strict.all().value(0) : QByteArray();
        if (m_task.naming == Naming::Short)
            return strict + shortKeyPrefix.toByteArray() + key.name +
                   (number == 1 ? QByteArray() : '-' + QByteArray::number(number));
        if (m_named.isEmpty())
            return strict + m_task.randomName;
        return strict + m_task.randomName + '-' + key.name + '-' + QByteArray::number(number);
    }

    bool fits(const RunKey& key) const
    {
        if (m_task.naming == Naming::AsWritten || m_named.isEmpty())
            return true;
        const auto isSame = [&](const RunKey& other) { return other.stored == key.stored; };
        return std::ranges::none_of(m_named, isSame) &&
               (key.isAnywhere ||
                m_ring.primaries(slotOf(key.position)) == m_ring.primaries(slotOf(m_named.first().position)));
    }

    RunKey nextCandidate()
    {
        const Partitioner partitioner =
            partitionerNamed(m_task.cluster.partitioner).value_or(Partitioner::Md5);
        RunKey key{m_task.keys.at(m_named.size())};
        // Two runs may find one name free, and only plain values tell afterwards whose they are.
        if (m_number == 0 && m_task.naming == Naming::Short && key.kind != KeyKind::Plain)
            m_number = QRandomGenerator::global()->bounded(100, 9000);
        do {
            key.stored = *Key::fromBytes(spelled(key, ++m_number).right(Key::maxBytes));
            key.position = positionOf(partitioner, key.stored);
        } while (!fits(key));
        return key;
    }

    // A context without a value stands for a tombstone, which would become a sibling of the first write.
    void takeIfFree(const RunKey& key, const ClientResult<ClientValue>& found)
    {
        if (!found)
            return nameAtRandom();
        if (found->siblings.isEmpty() && (found->context.isEmpty() || key.isStrict()))
            return take(key);
        passOver();
    }

    void passOver()
    {
        ++m_taken;
        nameNext();
    }

    void take(const RunKey& key)
    {
        m_named.append(key);
        m_number = 0;
        nameNext();
    }

    void nameAtRandom()
    {
        m_task.naming = Naming::Random;
        m_named.clear();
        m_number = 0;
        nameNext();
    }

    NamingTask m_task;
    const ClusterRing m_ring;
    NodeClient& m_client;
    QObject* m_context;
    const Done m_done;
    QList<RunKey> m_named;
    int m_number = 0; // of the latest candidate for the next key
    int m_taken = 0;
};

} // namespace

void nameKeys(NamingTask task, NodeClient& client, QObject* context,
              const std::function<void(const QList<RunKey>&)>& done)
{
    std::make_shared<KeyNamer>(std::move(task), client, context, done)->nameNext();
}

QList<Key> unusedKeysBeside(const QList<RunKey>& keys, const QByteArray& stem, const ClusterSnapshot& cluster)
{
    const ClusterRing ring(cluster);
    const Partitioner partitioner = partitionerNamed(cluster.partitioner).value_or(Partitioner::Md5);
    QList<QList<int>> wanted;
    for (const RunKey& key : keys)
        wanted.append(ring.primaries(slotOf(key.position)));
    QList<Key> found;
    for (int number = 0; !wanted.isEmpty(); ++number) {
        const Key key = *Key::fromBytes(stem + "-unused-" + QByteArray::number(number));
        if (wanted.removeAll(ring.primaries(slotOf(partitioner, key))) > 0)
            found.append(key);
    }
    return found;
}

QStringList walkFrom(Position position, const ClusterSnapshot& cluster)
{
    QStringList names;
    for (const int member : ClusterRing(cluster).walk(slotOf(position)))
        names.append(cluster.members.at(member).name);
    return names;
}

} // namespace ringmaster::scenario
