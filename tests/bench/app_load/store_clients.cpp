// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/app_load/store_clients.h"

#include "tests/bench/app_load/stores.h"
#include "tests/bench/app_load/tally.h"

#include <QDateTime>
#include <QFile>
#include <QHash>
#include <QRandomGenerator>
#include <QSet>

#include <cmath>
#include <random>

namespace ringmaster::bench {

namespace {

constexpr int readPercent = 80;
constexpr double zipfExponent = 0.99;
constexpr int jobBytes = 200;

std::discrete_distribution<int> zipf(int count)
{
    std::vector<double> weights;
    for (int rank = 1; rank <= count; ++rank)
        weights.push_back(std::pow(rank, -zipfExponent));
    return {weights.begin(), weights.end()};
}

class DocumentClients {
public:
    DocumentClients(const Options& options, const QByteArrayList& documents)
        : m_documents(documents)
        , m_known(documents.begin(), documents.end())
        , m_ranks(zipf(options.count))
        , m_store(openStore(options))
        , m_tally(options.duration)
    {}

    void begin(int client)
    {
        QRandomGenerator& random = *QRandomGenerator::global();
        const QByteArray key = numbered("document:", m_ranks(random));
        const bool isRead = random.bounded(100) < readPercent;
        const auto done = [this, client, isRead, sent = Tally::Clock::now()](const Answer& answer) {
            m_tally.add(sent, answer.isSuccess && (!isRead || m_known.contains(answer.value)));
            if (!m_tally.isOver())
                begin(client);
        };
        if (isRead)
            m_store->get(client, key, done);
        else
            m_store->put(client, key, m_documents[random.bounded(m_documents.size())], done);
    }
    Store& store() { return *m_store; }
    Tally& tally() { return m_tally; }

private:
    const QByteArrayList m_documents;
    const QSet<QByteArray> m_known;
    std::discrete_distribution<int> m_ranks;
    const std::unique_ptr<Store> m_store;
    Tally m_tally; // It comes last, so that its time begins after the handshakes.
};

// A job's value begins with its key.
class QueueClients {
public:
    explicit QueueClients(const Options& options)
        : m_options(options)
        , m_store(openStore(options))
        , m_tally(options.duration)
    {}

    void begin(int client)
    {
        const int turn = QRandomGenerator::global()->bounded(m_options.count / m_options.clients);
        const QByteArray queue = numbered("queue/", turn * m_options.clients + client) + '/';
        const QByteArray key = numbered(queue, ++m_lastJob);
        QByteArray value = key;
        while (value.size() < jobBytes)
            value += QByteArray::number(QRandomGenerator::global()->generate64(), 16);
        m_store->put(client, key, value.left(jobBytes),
                     [this, client, queue, sent = Tally::Clock::now()](const Answer& answer) {
                         m_tally.add(sent, answer.isSuccess);
                         readHead(client, queue);
                     });
    }
    Store& store() { return *m_store; }
    Tally& tally() { return m_tally; }

private:
    void readHead(int client, const QByteArray& queue)
    {
        m_store->head(client, queue, [this, client, queue, sent = Tally::Clock::now()](const Answer& head) {
            const bool isRight = head.isSuccess && head.key.startsWith(queue) &&
                                 head.key > m_lastHeads[queue] && head.value.size() == jobBytes &&
                                 head.value.startsWith(head.key);
            m_tally.add(sent, isRight);
            m_lastHeads[queue] = head.key;
            if (isRight)
                removeHead(client, head.key);
        });
    }

    void removeHead(int client, const QByteArray& key)
    {
        m_store->remove(client, key, [this, client, sent = Tally::Clock::now()](const Answer& answer) {
            m_tally.add(sent, answer.isSuccess);
            if (!m_tally.isOver())
                begin(client);
        });
    }

    const Options m_options;
    qint64 m_lastJob =
        QDateTime::currentMSecsSinceEpoch() * 1000; // New jobs sort behind those of earlier runs.
    QHash<QByteArray, QByteArray> m_lastHeads;      // by queue
    const std::unique_ptr<Store> m_store;
    Tally m_tally; // It comes last, so that its time begins after the handshakes.
};

bool run(auto clients, int count)
{
    for (int client = 0; client < count; ++client)
        clients.begin(client);
    if (!clients.store().run())
        return false;
    clients.tally().print();
    return true;
}

} // namespace

bool runDocuments(const Options& options)
{
    QFile file(options.file);
    return file.open(QIODevice::ReadOnly) &&
           run(DocumentClients(options, file.readAll().trimmed().split('\n')), options.clients);
}

bool runQueues(const Options& options)
{
    return options.count >= options.clients && run(QueueClients(options), options.clients);
}

} // namespace ringmaster::bench
