// SPDX-License-Identifier: GPL-3.0-or-later
// Writers that continue during all faults. They write new keys, and read, modify and delete hot keys, through
// any node; after a failure they use another node. All operations go into the history.
#pragma once

#include "nodecore/client/node_client.h"
#include "tests/cluster/chaos_history.h"
#include "tests/cluster/ringctl_runner.h"

#include <QStringList>
#include <QTimer>

#include <memory>
#include <random>

namespace ringmaster {

struct ChaosLoad {
    int hotKeys = 200;
    std::optional<int> quorum = {}; // R and W; default: the cluster's
    // Also delete some of the new keys. The tombstones of hot keys are replaced before they can be reaped.
    bool deletesNewKeys = false;
    // A third of the values get a TTL that outlives the run. Keys below brief/ expire after a second; the
    // history does not know them.
    bool hasTtls = false;
};

class ChaosWriters : public QObject {
public:
    static constexpr int triesEach = 3; // per read and write, each through another node

    struct Counts {
        int reads = 0;
        int failedReads = 0;
        int failedWrites = 0; // attempts
        int givenUp = 0;      // reads and writes that failed on every try
        // Reads without a value that failed because too few primaries were reachable to confirm "absent". Not
        // counted in givenUp: this error is the specified behaviour.
        int undecided = 0;
        int firmReads = 0; // answered by a quorum of primaries
        int absent = 0;    // reads answered with "absent"
    };

    ChaosWriters(const QList<QUrl>& nodes, ChaosHistory& history, quint64 seed, ChaosLoad load = {})
        : m_history(history)
        , m_random(seed)
        , m_load(load)
    {
        for (const QUrl& node : nodes)
            addNode(node);
    }

    // Adds a node that the writers may use.
    void addNode(const QUrl& node) { m_clients.push_back(std::make_unique<NodeClient>(QList<QUrl>{node})); }

    void start(int writers)
    {
        m_stopping = false;
        for (m_active = 0; m_active < writers; ++m_active)
            QTimer::singleShot(0, this, [this] { next(); });
    }
    // Starts no further operations; running ones are completed.
    void stop() { m_stopping = true; }
    bool isIdle() const { return m_active == 0; }
    const Counts& counts() const { return m_counts; }
    // The error messages of the first failures.
    const QStringList& problems() const { return m_problems; }
    // The first violations found in answers to reads.
    const QStringList& wrongReads() const { return m_wrongReads; }
    // For a node that loses its disk: it may answer with old values until it is refilled. "Absent" is still
    // checked.
    void allowOldValuesOf(const QString& node) { m_losesDisk = node; }

    static QByteArray hotKey(quint64 number) { return "hot/" + QByteArray::number(number); }

private:
    static constexpr qsizetype problemsKept = 10;
    static constexpr qsizetype newKeysRead = 2000; // reads choose among this many latest keys
    static constexpr std::chrono::milliseconds between{10};

    struct Task {
        QByteArray key;
        bool isDelete = false;
        bool onlyReads = false;
        QByteArray context;
        QList<QByteArray> saw;
        size_t node = 0;
        int triesLeft = triesEach;
    };

    quint64 below(quint64 bound) { return m_random() % bound; }
    NodeClient& client(const Task& task) { return *m_clients[task.node]; }
    ClientOptions options() const
    {
        ClientOptions options;
        options.quorum = m_load.quorum;
        options.timeoutMs = 1000;
        options.returnSiblings = false;
        return options;
    }

    void next()
    {
        if (m_stopping) {
            --m_active;
            return;
        }
        Task task;
        task.node = below(m_clients.size());
        if (m_load.hasTtls && below(20) == 0)
            return writeBriefKey(task);
        const quint64 kind = below(11);
        if (kind == 10 && !m_newKeys.isEmpty()) {
            task.key = m_newKeys.at(static_cast<qsizetype>(below(static_cast<quint64>(m_newKeys.size()))));
            task.isDelete = m_load.deletesNewKeys && below(3) == 0;
            task.onlyReads = !task.isDelete;
            return read(task);
        }
        if (kind < 3) {
            task.key = "new/" + QByteArray::number(m_history.attempts());
            write(task);
            return;
        }
        task.key = hotKey(below(static_cast<quint64>(m_load.hotKeys)));
        task.isDelete = kind >= 8;
        read(task);
    }

    void later()
    {
        QTimer::singleShot(between, this, [this] { next(); });
    }

    // Returns false after the last try.
    bool moveOn(Task& task, const ClientError& error)
    {
        if (m_problems.size() < problemsKept)
            m_problems.append(error.message);
        task.node = (task.node + 1) % m_clients.size();
        if (--task.triesLeft > 0)
            return true;
        const bool isUndecided = error.message.startsWith(QLatin1String("No value was found, but too few"));
        ++(isUndecided ? m_counts.undecided : m_counts.givenUp);
        return false;
    }

    void read(Task task)
    {
        ++m_counts.reads;
        client(task).get(
            *Key::fromBytes(task.key), options(), this,
            [this, task, began = m_history.now()](const ClientResult<ClientValue>& value) mutable {
                if (value) {
                    judge(task, began, *value);
                    return task.onlyReads ? later() : writeOver(std::move(task), *value);
                }
                ++m_counts.failedReads;
                if (moveOn(task, value.error()))
                    read(std::move(task));
                else
                    later();
            });
    }

    // True if enough primaries of every ring answered.
    static ChaosHistory::Held heldBy(const ClientQuorum& quorum)
    {
        const bool isFirm =
            quorum.answered.size() >= quorum.needed &&
            std::all_of(quorum.answered.begin(), quorum.answered.end(),
                        [](const auto& answer) { return answer.role == ReplicaRole::Primary; });
        return isFirm ? ChaosHistory::Held::ByPrimaries : ChaosHistory::Held::ByAny;
    }

    void judge(const Task& task, ChaosHistory::Moment began, const ClientValue& value)
    {
        QSet<QByteArray> values;
        for (const ClientSibling& sibling : value.siblings) {
            if (!sibling.deleted)
                values.insert(sibling.value);
        }
        const ChaosHistory::Held held = heldBy(value.quorum);
        m_counts.firmReads += held == ChaosHistory::Held::ByPrimaries ? 1 : 0;
        m_counts.absent += values.isEmpty() ? 1 : 0;
        const bool mayBeOld = std::any_of(value.quorum.answered.begin(), value.quorum.answered.end(),
                                          [this](const auto& answer) { return answer.node == m_losesDisk; });
        const QString wrong =
            m_history.judgeRead(task.key, began, values, mayBeOld ? ChaosHistory::Held::ByAny : held);
        if (wrong.isEmpty() || m_wrongReads.size() >= problemsKept)
            return;
        QStringList asked;
        for (const ClientQuorum::Answer& answer : value.quorum.answered)
            asked.append(answer.node + QLatin1Char(' ') + answer.role.text());
        m_wrongReads.append(QStringLiteral("%1 (%2 was asked; answered: %3)")
                                .arg(wrong, client(task).nodes().first().toString(), asked.join(u", ")));
    }

    void writeOver(Task task, const ClientValue& value)
    {
        for (const ClientSibling& sibling : value.siblings) {
            if (!sibling.deleted)
                task.saw.append(sibling.value);
        }
        task.context = value.context;
        task.isDelete = task.isDelete && !task.saw.isEmpty();
        task.triesLeft = triesEach;
        write(std::move(task));
    }

    void write(Task task)
    {
        const int number = m_history.begin(task.key, task.isDelete, task.saw);
        const auto done = [this, task, number](const ClientResult<ClientValue>& answer) mutable {
            if (answer) {
                m_history.acknowledge(number, heldBy(answer->quorum));
                if (task.key.startsWith("new/") && !task.isDelete)
                    remember(task.key);
                return later();
            }
            ++m_counts.failedWrites;
            if (moveOn(task, answer.error()))
                write(std::move(task));
            else
                later();
        };
        const Key key = *Key::fromBytes(task.key);
        WholeValue value{.bytes = ChaosHistory::valueOf(number)};
        if (m_load.hasTtls && below(3) == 0)
            value.ttl = std::chrono::hours(24);
        if (task.isDelete)
            client(task).remove(key, task.context, options(), this, done);
        else
            client(task).put(key, value, task.context, options(), this, done);
    }

    void writeBriefKey(const Task& task)
    {
        const WholeValue brief{.bytes = "v", .ttl = std::chrono::seconds(1)};
        client(task).put(*Key::fromBytes("brief/" + QByteArray::number(quint64{m_random()})), brief, {},
                         options(), this, [this](const ClientResult<ClientValue>&) { later(); });
    }

    void remember(const QByteArray& key)
    {
        if (m_newKeys.size() < newKeysRead)
            m_newKeys.append(key);
        else
            m_newKeys[static_cast<qsizetype>(below(newKeysRead))] = key;
    }

    ChaosHistory& m_history;
    std::mt19937_64 m_random;
    ChaosLoad m_load;
    std::vector<std::unique_ptr<NodeClient>> m_clients;
    Counts m_counts;
    QStringList m_problems;
    QStringList m_wrongReads;
    QList<QByteArray> m_newKeys; // acknowledged
    QString m_losesDisk;         // the name of a node, or empty
    int m_active = 0;
    bool m_stopping = false;
};

// Writes the hot keys with ringctl. Returns the error, or an empty string.
inline QString fillHotKeys(const QUrl& node, ChaosHistory& history, int hotKeys)
{
    QByteArray lines;
    for (int i = 0; i < hotKeys; ++i) {
        const QByteArray key = ChaosWriters::hotKey(static_cast<quint64>(i));
        const int number = history.begin(key, false, {});
        history.acknowledge(number);
        lines += key + '\t' + ChaosHistory::valueOf(number) + '\n';
    }
    const RingctlResult imported = ringctl(
        {QStringLiteral("import"), QStringLiteral("--format"), QStringLiteral("tsv"), QStringLiteral("-")},
        lines, node.toString());
    return imported.exitCode == 0 ? QString() : QString::fromUtf8(imported.errors);
}

} // namespace ringmaster
