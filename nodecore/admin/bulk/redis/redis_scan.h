// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the keys of one database of a running Redis as records. It sends SCAN, TYPE, PTTL, HTTL, and the
// commands that give the size and the content of a string, a hash or a set. Asynchronous, on one thread.
//
// A key that exists throughout is read at least once. Each value is read by one command, so it is whole.
#pragma once

#include "nodecore/admin/bulk/format.h"
#include "nodecore/admin/bulk/redis/redis_connection.h"

#include <deque>

namespace ringmaster {

class RedisScan : public QObject {
    Q_OBJECT
public:
    struct Options {
        QByteArray prefix = {};
        qint64 maxValueBytes = 0;
        bool fieldsMayExpire = false; // a hash with such a field is left out
    };
    struct Item {
        Record record;           // its key is the name in Redis
        QString whyLeftOut = {}; // a sentence; if it is set, the record has no value
    };

    // connection: must outlive the scan.
    RedisScan(RedisConnection& connection, Options options);

    void begin() { askMore(); }
    // Returns nothing at the end, or until ready() is emitted.
    std::optional<Item> next();
    bool atEnd() const { return m_cursor.isEmpty() && m_names.empty() && m_underWay == 0 && m_items.empty(); }

Q_SIGNALS:
    void ready();
    void refused(const QString& why); // the server does not list its keys

private:
    struct Kind;
    struct Sized {
        QByteArray name;
        const Kind* kind = nullptr;
        qint64 likelyBytes = 0;
    };

    void askMore();
    void askPage();
    void takeType(const QByteArray& name, const RedisReply& type);
    void takeSize(const QByteArray& name, const Kind& kind, const RedisReply& size);
    void queue(Sized key);
    void askValue(const Sized& key);
    void takeValue(const Sized& key, const RedisReply& value, const RedisReply& ttl);
    void endUnlessFieldsExpire(Record record, const QByteArrayList& fieldsAndValues);
    void leaveOut(const QByteArray& name, const QString& why);
    void end(std::optional<Item> item);

    RedisConnection& m_connection;
    const Options m_options;
    QByteArray m_cursor = "0"; // empty after the last page
    bool m_isPageAsked = false;
    std::deque<QByteArray> m_names;
    int m_underWay = 0; // keys between m_names and m_items
    std::deque<Sized> m_sized;
    qint64 m_askedBytes = 0;
    std::deque<Item> m_items;
    qint64 m_itemBytes = 0;
};

} // namespace ringmaster
