// SPDX-License-Identifier: GPL-3.0-or-later
// Runs mock_broker.cpp with the topic "writes". The destructor ends the process.
#pragma once

#include "nodecore/server/kafka/kafka_client.h"
#include "tests/support/paths/paths.h"

#include <QProcess>

namespace ringmaster {

class MockBrokerProcess {
public:
    explicit MockBrokerProcess(int partitions = 4)
    {
        m_process.start(programPath("kafka_mock_broker"), {m_options.topic, QString::number(partitions)});
        m_options.brokers = QString::fromLatin1(answer());
    }
    ~MockBrokerProcess()
    {
        m_process.kill();
        m_process.waitForFinished();
    }

    const KafkaOptions& options() const { return m_options; }
    [[nodiscard]] bool obey(const QByteArray& command)
    {
        m_process.write(command + '\n');
        return answer() == "ok";
    }

    // Returns the whole topic, each partition in order; nothing if it cannot be read.
    std::vector<TopicRecord> records() const
    {
        std::vector<TopicRecord> all;
        const auto take = [&all](const TopicRecord& record) {
            all.push_back(record);
            return true;
        };
        if (!readTopic(m_options, {std::chrono::minutes(4), std::chrono::seconds(30), take}, {}))
            all.clear();
        return all;
    }
    [[nodiscard]] bool append(const std::vector<TopicRecord>& more) const
    {
        const auto writer = TopicWriter::open(m_options, {});
        return writer && (*writer)->write(more, {}).records == more.size();
    }

private:
    QByteArray answer()
    {
        while (!m_process.canReadLine() && m_process.waitForReadyRead()) {
        }
        return m_process.readLine().trimmed();
    }

    KafkaOptions m_options{.brokers = {}, .topic = QStringLiteral("writes")};
    QProcess m_process;
};

} // namespace ringmaster
