// SPDX-License-Identifier: GPL-3.0-or-later
// Loads etcd over gRPC as wrk loads a node: with the modes, the keys and the result line of
// ../peers/load.lua. The clients share one connection, as those of etcd's own library do. Field numbers are
// those of etcd's rpc.proto.
#include "tests/bench/etcd_load/grpc_channel.h"
#include "tests/bench/etcd_load/protobuf.h"

#include <QCoreApplication>
#include <QRandomGenerator>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <map>
#include <string_view>
#include <vector>

namespace {

using ringmaster::bench::field;
using Clock = std::chrono::steady_clock;

enum class Mode {
    Fresh,  // puts new keys
    Random, // reads keys of generation 0, linearizably
    Page,   // the same for 20 keys in a row. The range ends with them, or etcd would count all later keys
    Swap,   // creates the keys, then puts each again if its version is unchanged
};

struct Options {
    quint16 port = 0;
    Mode mode = Mode::Fresh;
    QByteArray tag;
    int keys = 0;
    int clients = 0;
    std::chrono::seconds duration{};
    QByteArray value;
};

// An answer begins with a header of less than 128 bytes. Field 2 follows if a range has found its key, or if
// the comparison of a transaction has held.
bool isSuccess(Mode mode, QByteArrayView answer)
{
    if (answer.size() < 2)
        return false;
    const qsizetype afterHeader = 2 + static_cast<quint8>(answer[1]);
    return mode == Mode::Fresh || (afterHeader < answer.size() && answer[afterHeader] >> 3 == 2);
}

class Load {
public:
    explicit Load(const Options& options)
        : m_options(options)
        , m_channel(options.port)
    {}

    // Prints the result. Returns false if etcd does not answer.
    bool run()
    {
        for (int i = 0; i < m_options.clients; ++i)
            callNext();
        if (!m_channel.run())
            return false;
        const std::chrono::duration<double, std::micro> took = Clock::now() - m_began;
        std::ranges::sort(m_latencies);
        const size_t count = m_latencies.size();
        std::printf(R"({"requests": %zu, "microseconds": %.0f, "refused": %d, "broken": 0, )"
                    R"("p50_ms": %.3f, "p99_ms": %.3f})"
                    "\n",
                    count, took.count(), m_refused, m_latencies[count / 2].count(),
                    m_latencies[count * 99 / 100].count());
        return true;
    }

private:
    QByteArray keyOf(qint64 generation, qint64 number) const
    {
        return m_options.tag + QByteArray::number(generation * 1'000'000 + number).rightJustified(9, '0');
    }
    QByteArray putOf(const QByteArray& key) const { return field(1, key) + field(2, m_options.value); }

    void callNext()
    {
        const qint64 generation = m_sent / m_options.keys;
        const qint64 number = m_sent++ * 7919 % m_options.keys;
        switch (m_options.mode) {
        case Mode::Fresh:
            return call("/etcdserverpb.KV/Put", putOf(keyOf(generation, number)));
        case Mode::Random:
            return call("/etcdserverpb.KV/Range",
                        field(1, keyOf(0, QRandomGenerator::global()->bounded(m_options.keys))));
        case Mode::Page: {
            const int first = QRandomGenerator::global()->bounded(m_options.keys);
            return call("/etcdserverpb.KV/Range", field(1, keyOf(0, first)) + field(2, keyOf(0, first + 20)));
        }
        case Mode::Swap:
            const QByteArray key = keyOf(0, number);
            const QByteArray hasVersion = field(3, key) + field(4, generation);
            return call("/etcdserverpb.KV/Txn", field(1, hasVersion) + field(2, field(2, putOf(key))));
        }
    }

    void call(QByteArrayView path, const QByteArray& message)
    {
        m_channel.call(path, message, [this, sent = Clock::now()](QByteArrayView answer) {
            const Clock::time_point now = Clock::now();
            m_latencies.emplace_back(now - sent);
            m_refused += isSuccess(m_options.mode, answer) ? 0 : 1;
            if (now < m_began + m_options.duration)
                callNext();
        });
    }

    const Options m_options;
    ringmaster::bench::GrpcChannel m_channel;
    const Clock::time_point m_began = Clock::now();
    std::vector<std::chrono::duration<double, std::milli>> m_latencies;
    qint64 m_sent = 0;
    int m_refused = 0;
};

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const std::map<std::string_view, Mode> modes{
        {"fresh", Mode::Fresh}, {"random", Mode::Random}, {"page", Mode::Page}, {"swap", Mode::Swap}};
    const auto numberAt = [argv](int index) { return QByteArray(argv[index]).toInt(); };
    if (argc != 8 || !modes.contains(argv[2]) || numberAt(4) < 1 || numberAt(5) < 1) {
        std::fputs("Usage: etcd_load PORT fresh|random|page|swap TAG KEYS CLIENTS SECONDS VALUE\n", stderr);
        return 2;
    }
    Load load({.port = QByteArray(argv[1]).toUShort(),
               .mode = modes.at(argv[2]),
               .tag = argv[3],
               .keys = numberAt(4),
               .clients = numberAt(5),
               .duration = std::chrono::seconds(numberAt(6)),
               .value = argv[7]});
    if (load.run())
        return 0;
    std::fprintf(stderr, "etcd does not answer on 127.0.0.1:%s.\n", argv[1]);
    return 1;
}
