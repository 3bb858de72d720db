// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/app_load/stores.h"

#include "tests/bench/app_load/link.h"
#include "tests/bench/etcd_load/grpc_channel.h"
#include "tests/bench/etcd_load/protobuf.h"

#include <QFile>

namespace ringmaster::bench {

namespace {

// Returns the text between the first `before` and the next `after`, or nothing.
QByteArray between(const QByteArray& text, QByteArrayView before, char after)
{
    const qsizetype found = text.indexOf(before);
    if (found < 0)
        return {};
    const qsizetype start = found + before.size();
    return text.mid(start, text.indexOf(after, start) - start);
}

class RingStore : public Store {
public:
    explicit RingStore(const Options& options)
        : m_fields("Host: 127.0.0.1\r\nAuthorization: Bearer " + options.secret + "\r\n")
        , m_links(openLinks(options))
    {}

    void get(int client, const QByteArray& key, Done done) override
    {
        ask(client, "GET /api/v1/raw/" + key, {}, std::move(done));
    }
    void put(int client, const QByteArray& key, const QByteArray& value, Done done) override
    {
        ask(client, "PUT /api/v1/kv/" + key + "?overwrite=true", value, std::move(done));
    }
    void remove(int client, const QByteArray& key, Done done) override
    {
        ask(client, "DELETE /api/v1/kv/" + key + "?overwrite=true", {}, std::move(done));
    }
    void head(int client, const QByteArray& prefix, Done done) override
    {
        ask(client, "GET /api/v1/range?limit=1&prefix=" + prefix, {},
            [done = std::move(done)](const Answer& page) {
                done({.isSuccess = page.isSuccess,
                      .key = between(page.value, R"("key":")", '"'),
                      .value = between(page.value, R"("value":")", '"')});
            });
    }
    bool run() override { return awaitAnswers(m_links); }

private:
    // The answer's value is the body.
    void ask(int client, const QByteArray& methodAndTarget, const QByteArray& body, Done done)
    {
        const QByteArray request = methodAndTarget + " HTTP/1.1\r\n" + m_fields +
                                   "Content-Length: " + QByteArray::number(body.size()) + "\r\n\r\n" + body;
        m_links.at(static_cast<size_t>(client))
            ->send(request, [done = std::move(done)](const QByteArray& received) {
                const qsizetype headEnd = received.indexOf("\r\n\r\n");
                const qsizetype bodyStart = headEnd + 4;
                if (headEnd < 0 ||
                    received.size() < bodyStart + between(received, "Content-Length: ", '\r').toInt())
                    return false;
                done({.isSuccess = received.startsWith("HTTP/1.1 200"),
                      .key = {},
                      .value = received.mid(bodyStart)});
                return true;
            });
    }

    const QByteArray m_fields;
    const Links m_links;
};

qint64 takeVarint(QByteArrayView& bytes)
{
    quint64 number = 0;
    for (int shift = 0; !bytes.isEmpty() && shift < 64; shift += 7) {
        const auto byte = static_cast<quint8>(bytes.front());
        bytes = bytes.sliced(1);
        number |= quint64(byte & 0x7f) << shift;
        if (byte < 0x80)
            break;
    }
    return static_cast<qint64>(number);
}

// Returns the first field of bytes with this number, or nothing. etcd's answers hold only bytes and varints.
QByteArrayView bytesField(QByteArrayView message, int number)
{
    while (!message.isEmpty()) {
        const qint64 tag = takeVarint(message);
        const qint64 size = takeVarint(message);
        if ((tag & 7) != 2)
            continue;
        if (size < 0 || size > message.size())
            break;
        if (tag >> 3 == number)
            return message.first(size);
        message = message.sliced(size);
    }
    return {};
}

// The clients share one connection, as those of etcd's own library do. Field numbers are those of rpc.proto.
class EtcdStore : public Store {
public:
    explicit EtcdStore(const Options& options)
        : m_channel(options.port)
    {}

    void get(int /*client*/, const QByteArray& key, Done done) override
    {
        call("/etcdserverpb.KV/Range", field(1, key), std::move(done));
    }
    void put(int /*client*/, const QByteArray& key, const QByteArray& value, Done done) override
    {
        call("/etcdserverpb.KV/Put", field(1, key) + field(2, value), std::move(done));
    }
    void remove(int /*client*/, const QByteArray& key, Done done) override
    {
        call("/etcdserverpb.KV/DeleteRange", field(1, key), std::move(done));
    }
    void head(int /*client*/, const QByteArray& prefix, Done done) override
    {
        const QByteArray end = prefix + '\xff';
        call("/etcdserverpb.KV/Range", field(1, prefix) + field(2, end) + field(3, 1), std::move(done));
    }
    bool run() override { return m_channel.run(); }

private:
    void call(QByteArrayView path, const QByteArray& message, Done done)
    {
        m_channel.call(path, message, [done = std::move(done)](QByteArrayView answer) {
            const QByteArrayView item = bytesField(answer, 2);
            done({.isSuccess = !answer.isEmpty(),
                  .key = bytesField(item, 1).toByteArray(),
                  .value = bytesField(item, 5).toByteArray()});
        });
    }

    GrpcChannel m_channel;
};

// etcd takes at most 128 operations and 1.5 MiB in a transaction.
QByteArray readTransaction(QFile& file)
{
    QByteArray puts;
    for (int count = 0; count < 128 && puts.size() < 500'000 && !file.atEnd(); ++count) {
        const QByteArray line = file.readLine().chopped(1);
        const qsizetype tab = line.indexOf('\t');
        puts += field(2, field(2, field(1, line.left(tab)) + field(2, line.mid(tab + 1))));
    }
    return puts;
}

} // namespace

std::unique_ptr<Store> openStore(const Options& options)
{
    if (options.server == Server::Etcd)
        return std::make_unique<EtcdStore>(options);
    return std::make_unique<RingStore>(options);
}

bool fillEtcd(const Options& options)
{
    QFile file(options.file);
    GrpcChannel channel(options.port);
    bool isSuccess = file.open(QIODevice::ReadOnly);
    while (isSuccess && !file.atEnd()) {
        for (int i = 0; i < options.clients && !file.atEnd(); ++i) {
            channel.call("/etcdserverpb.KV/Txn", readTransaction(file),
                         [&isSuccess](QByteArrayView answer) { isSuccess = isSuccess && !answer.isEmpty(); });
        }
        if (!channel.run())
            return false;
    }
    return isSuccess;
}

} // namespace ringmaster::bench
