// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/app_load/redis_clients.h"

#include "tests/bench/app_load/link.h"
#include "tests/bench/app_load/tally.h"

#include <QRandomGenerator>

#include <optional>

namespace ringmaster::bench {

namespace {

constexpr int loginBytes = 1024;
constexpr int profilesInPipeline = 100;

// The commands of one round trip.
struct Pipeline {
    QByteArray commands;
    QByteArrayList expected; // how each reply must begin
};

QByteArray bulk(const QByteArray& word)
{
    return '$' + QByteArray::number(word.size()) + "\r\n" + word + "\r\n";
}

QByteArray array(const QByteArrayList& words)
{
    QByteArray bytes = '*' + QByteArray::number(words.size()) + "\r\n";
    for (const QByteArray& word : words)
        bytes += bulk(word);
    return bytes;
}

// Returns the position behind the reply that begins at `start`, or nothing if the reply is incomplete.
std::optional<qsizetype> endOfReply(const QByteArray& bytes, qsizetype start)
{
    qsizetype end = start;
    for (qsizetype missing = 1; missing > 0; --missing) {
        const qsizetype lineEnd = bytes.indexOf('\n', end);
        if (lineEnd < 0)
            return std::nullopt;
        const char type = bytes[end];
        const int size = QByteArrayView(bytes).sliced(end + 1, lineEnd - end - 2).toInt();
        end = lineEnd + 1;
        if (type == '$' && size >= 0)
            end += size + 2;
        else if (type == '*' && size >= 0)
            missing += size;
    }
    return end <= bytes.size() ? std::optional(end) : std::nullopt;
}

class Clients {
public:
    Clients(const Options& options, std::function<Pipeline()> next)
        : m_options(options)
        , m_next(std::move(next))
        , m_links(openLinks(options))
    {}

    bool run()
    {
        if (!m_options.secret.isEmpty() && !signIn())
            return false;
        Tally tally(m_options.duration);
        for (const auto& link : m_links)
            sendNext(*link, tally);
        if (!awaitAnswers(m_links))
            return false;
        tally.print();
        return true;
    }

private:
    bool signIn()
    {
        bool isAccepted = true;
        for (const auto& link : m_links) {
            link->send(array({"AUTH", m_options.secret}), [&isAccepted](const QByteArray& received) {
                isAccepted = isAccepted && received.startsWith('+');
                return received.endsWith('\n');
            });
        }
        return awaitAnswers(m_links) && isAccepted;
    }

    void sendNext(Link& link, Tally& tally)
    {
        Pipeline pipeline = std::move(m_prepared);
        const int requests = static_cast<int>(pipeline.expected.size());
        if (m_options.server == Server::Redis) {
            // Kvrocks can miss an acknowledgement for good. Such a round trip counts after a second.
            pipeline.commands += "WAIT 1 1000\r\n";
            pipeline.expected.append(":");
        }
        link.send(pipeline.commands, [this, &link, &tally, requests, expected = pipeline.expected,
                                      sent = Tally::Clock::now(), position = qsizetype(0),
                                      isRight = true](const QByteArray& received) mutable {
            for (; !expected.isEmpty(); expected.removeFirst()) {
                const std::optional<qsizetype> end = endOfReply(received, position);
                if (!end)
                    return false;
                isRight = isRight && QByteArrayView(received).sliced(position).startsWith(expected.first());
                position = *end;
            }
            tally.add(sent, isRight, requests);
            if (!tally.isOver())
                sendNext(link, tally);
            return true;
        });
        m_prepared = m_next(); // This happens while the server works, so it does not lengthen a round trip.
    }

    const Options m_options;
    const std::function<Pipeline()> m_next;
    const Links m_links;
    Pipeline m_prepared = m_next();
};

QByteArray randomName(const QByteArray& prefix, int count)
{
    return numbered(prefix, QRandomGenerator::global()->bounded(count));
}

QByteArray randomText()
{
    return QByteArray::number(QRandomGenerator::global()->generate());
}

// The fields are in the order of their bytes, so both servers return them in this order.
Pipeline updateProfiles(int count)
{
    Pipeline pipeline;
    for (int i = 0; i < profilesInPipeline; ++i) {
        const QByteArray key = randomName("profile:", count);
        const QByteArrayList fields{"city", randomText(), "mail", key + "@example.org",
                                    "name", randomText(), "seen", randomText()};
        pipeline.commands += array(QByteArrayList{"HSET", key} + fields);
        pipeline.commands += array({"EXPIRE", key, "86400"}) + array({"HGETALL", key});
        pipeline.expected += {":0\r\n", ":1\r\n", array(fields)};
    }
    return pipeline;
}

} // namespace

bool runLogins(const Options& options)
{
    const auto renew = [&options] {
        const QByteArray key = randomName("login:", options.count); // A value begins with its key.
        return Pipeline{array({"GETEX", key, "EX", "86400"}),
                        {'$' + QByteArray::number(loginBytes) + "\r\n" + key}};
    };
    return Clients(options, renew).run();
}

bool runProfiles(const Options& options)
{
    return Clients(options, [&options] { return updateProfiles(options.count); }).run();
}

bool runFields(const Options& options)
{
    const auto overwrite = [&options] {
        return Pipeline{array({"HSET", "large", randomName("field:", options.count), randomText()}),
                        {":0\r\n"}};
    };
    return Clients(options, overwrite).run();
}

} // namespace ringmaster::bench
