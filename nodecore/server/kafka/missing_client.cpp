// SPDX-License-Identifier: GPL-3.0-or-later
// kafka_client.h for a build without librdkafka.
#include "nodecore/server/kafka/kafka_client.h"

namespace ringmaster {

namespace {

std::unexpected<Error> libraryIsMissing()
{
    return failure(ErrorCode::Malformed,
                   QStringLiteral("This program was built without librdkafka, which --log kafka: needs. "
                                  "Install it (Debian: librdkafka-dev) and build again."));
}

} // namespace

Result<void> checkKafkaClient(const KafkaOptions&)
{
    return libraryIsMissing();
}

Result<std::unique_ptr<TopicWriter>> TopicWriter::open(const KafkaOptions&, OnProblem)
{
    return libraryIsMissing();
}

Result<void> readTopic(const KafkaOptions&, const TopicReading&, const std::stop_token&)
{
    return libraryIsMissing();
}

} // namespace ringmaster
