// SPDX-License-Identifier: GPL-3.0-or-later
// A few keys on real nodes, as a second client sees and changes them.
//
// Every value and content type names its key, and every key has its own range of TTLs. So any of them is
// recognised if it has moved to another key.
#pragma once

#include "nodecore/client/node_client.h"
#include "tests/support/patience.h"

#include <QMap>
#include <QTest>
#include <QTimer>

#include <random>

namespace ringmaster {

// The difference between two looks at one key.
struct ModelChange {
    QList<ClientSibling> removed;
    QList<ClientSibling> added;
    qsizetype versions = 0; // afterwards
    bool isEmpty() const { return removed.isEmpty() && added.isEmpty(); }
};

// What an act may change, according to the screen before the act.
struct Announced {
    QString act;           // for the log
    QString key = {};      // empty: nothing may change
    QString sentence = {}; // as it stood on the screen
    // Returns what is wrong with the change of the key; empty if the screen has announced it.
    std::function<QString(const ModelChange&)> check = {};
    QString oldName = {};   // loses its value if, and only if, the key gets one
    bool hasFailed = false; // according to the screen after the act
};

inline void typeOver(QWidget* field, const QString& text)
{
    QTest::keyClick(field, Qt::Key_A, Qt::ControlModifier);
    if (text.isEmpty())
        QTest::keyClick(field, Qt::Key_Delete);
    QTest::keyClicks(field, text);
}

class KeyModel {
public:
    static constexpr char strictPrefix[] = "door";

    KeyModel(const QUrl& node, int replicas, quint64 seed)
        : m_client({node})
        , m_random(seed)
    {
        m_everywhere.quorum = replicas;
    }

    static bool isStrict(const QString& key) { return key.startsWith(QLatin1String(strictPrefix)); }
    static QStringList keys()
    {
        return {QStringLiteral("apple"), QStringLiteral("berry"), QStringLiteral("cherry"),
                QStringLiteral("doorbell"), QStringLiteral("doorway")};
    }
    static Key keyOf(const QString& name) { return *Key::fromBytes(name.toUtf8()); }
    // Times count down while the test runs.
    static bool isAlike(std::chrono::seconds a, std::chrono::seconds b)
    {
        return (a.count() == 0) == (b.count() == 0) && std::chrono::abs(a - b) < std::chrono::minutes(20);
    }
    static bool belongsTo(const QString& key, const ClientSibling& version)
    {
        const auto days = std::chrono::round<std::chrono::days>(version.ttl).count();
        return (version.value.isEmpty() || version.value.startsWith(key.toUtf8())) &&
               (version.contentType.isEmpty() || version.contentType.startsWith("text/" + key.toUtf8())) &&
               (version.ttl.count() == 0 || (days - 1) / daysOfKey == keys().indexOf(key));
    }
    // Unlike QTest::qWaitFor(), this does not sleep between its looks.
    template <class Condition>
    static bool waitFor(Condition isTrue)
    {
        const QDeadlineTimer deadline(patienceMs);
        QTimer wakeUp;
        wakeUp.start(5);
        while (!isTrue() && !deadline.hasExpired())
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        return isTrue();
    }

    int below(qsizetype count) { return static_cast<int>(m_random() % static_cast<quint64>(count)); }
    QString anyKey() { return keys().at(below(keys().size())); }
    QString newValue(const QString& key) { return key + QString::number(++m_serial); }
    QString newType(const QString& key) { return QStringLiteral("text/") + newValue(key); }
    std::chrono::days newTtl(const QString& key)
    {
        return std::chrono::days(keys().indexOf(key) * daysOfKey + 1 + below(daysOfKey));
    }

    // Overwrites the key, deletes it, or writes without a context. Some values are no text, or have carriage
    // returns.
    QString interfere(const QString& key)
    {
        const int kind = below(6);
        const QByteArray context = kind == 0 ? QByteArray() : read(key).context;
        const WholeValue value{.bytes =
                                   newValue(key).toUtf8() + QByteArrayList{"\xff", "\r\n"}.value(below(6)),
                               .contentType = below(2) == 0 ? newType(key).toUtf8() : QByteArray(),
                               .ttl = below(2) == 0 ? newTtl(key) : std::chrono::days(0)};
        // The look shows whether the write has taken effect.
        std::ignore = answerOf([&](ClientCallback<ClientValue> done) {
            if (kind == 1)
                m_client.remove(keyOf(key), context, m_everywhere, &m_client, std::move(done));
            else
                m_client.put(keyOf(key), value, context, m_everywhere, &m_client, std::move(done));
        });
        look(key);
        return QStringList{QStringLiteral("writes without a context to "), QStringLiteral("deletes ")}.value(
                   kind, QStringLiteral("overwrites ")) +
               key;
    }

    // Returns what has happened to the key's values since the last look.
    ModelChange look(const QString& key)
    {
        QList<ClientSibling> now = read(key).siblings;
        now.removeIf([](const ClientSibling& each) { return each.deleted; });
        const auto without = [](QList<ClientSibling> all, const QList<ClientSibling>& others) {
            all.removeIf([&](const ClientSibling& each) {
                return std::ranges::find(others, each.dot, &ClientSibling::dot) != others.end();
            });
            return all;
        };
        const QList<ClientSibling> before = std::exchange(m_versions[key], now);
        return {without(before, now), without(now, before), now.size()};
    }

private:
    static constexpr int daysOfKey = 5;

    template <class Ask>
    static ClientResult<ClientValue> answerOf(Ask ask)
    {
        std::optional<ClientResult<ClientValue>> answer;
        ask([&answer](const ClientResult<ClientValue>& result) { answer = result; });
        if (!waitFor([&] { return answer.has_value(); }))
            qFatal("The second client got no answer.");
        return *answer;
    }
    // Waits until all replicas answer.
    ClientValue read(const QString& key)
    {
        ClientResult<ClientValue> answer = std::unexpected(ClientError());
        const bool isRead = waitFor([&] {
            if (!answer) {
                answer = answerOf([&](ClientCallback<ClientValue> done) {
                    m_client.get(keyOf(key), m_everywhere, &m_client, std::move(done));
                });
            }
            return answer.has_value();
        });
        if (!isRead)
            qFatal("The second client failed: %s", qPrintable(answer.error().message));
        return *answer;
    }

    NodeClient m_client;
    ClientOptions m_everywhere;
    std::mt19937_64 m_random;
    int m_serial = 0;
    QMap<QString, QList<ClientSibling>> m_versions;
};

} // namespace ringmaster
