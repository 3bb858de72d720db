// SPDX-License-Identifier: GPL-3.0-or-later
// A few keys on a real node, as a second client sees and changes them.
//
// Every value begins with the name of its key, and every key has its own range of TTLs. So a value or a TTL
// that has moved to another key is recognised.
#pragma once

#include "nodecore/client/node_client.h"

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
    QString oldName = {}; // loses its value if, and only if, the key gets one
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
    static constexpr int patienceMs = 30'000;

    KeyModel(const QUrl& node, quint64 seed)
        : m_client({node})
        , m_random(seed)
    {}

    static QStringList keys()
    {
        return {QStringLiteral("apple"), QStringLiteral("berry"), QStringLiteral("cherry")};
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
    std::chrono::days newTtl(const QString& key)
    {
        return std::chrono::days(keys().indexOf(key) * daysOfKey + 1 + below(daysOfKey));
    }

    // Overwrites the key, deletes it, or adds a sibling. Some values are no text, or have carriage returns.
    QString interfere(const QString& key)
    {
        const int kind = below(6);
        const QByteArray context = kind == 0 ? QByteArray() : read(key).context;
        const QByteArray value = newValue(key).toUtf8() + QByteArrayList{"\xff", "\r\n"}.value(below(6));
        ClientOptions options;
        options.ttl = below(2) == 0 ? newTtl(key) : std::chrono::days(0);
        answerOf([&](ClientCallback<ClientValue> done) {
            if (kind == 1)
                m_client.remove(keyOf(key), context, {}, &m_client, std::move(done));
            else
                m_client.put(keyOf(key), value, context, options, &m_client, std::move(done));
        });
        look(key);
        return QStringList{QStringLiteral("adds a sibling to "), QStringLiteral("deletes ")}.value(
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
    static ClientValue answerOf(Ask ask)
    {
        std::optional<ClientResult<ClientValue>> answer;
        ask([&answer](const ClientResult<ClientValue>& result) { answer = result; });
        if (!waitFor([&] { return answer.has_value(); }) || !*answer)
            qFatal("The second client failed: %s",
                   answer ? qPrintable(answer->error().message) : "no answer");
        return **answer;
    }
    ClientValue read(const QString& key)
    {
        return answerOf([&](ClientCallback<ClientValue> done) {
            m_client.get(keyOf(key), {}, &m_client, std::move(done));
        });
    }

    NodeClient m_client;
    std::mt19937_64 m_random;
    int m_serial = 0;
    QMap<QString, QList<ClientSibling>> m_versions;
};

} // namespace ringmaster
