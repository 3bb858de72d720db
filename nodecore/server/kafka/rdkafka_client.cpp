// SPDX-License-Identifier: GPL-3.0-or-later
// kafka_client.h with librdkafka. The properties are described in the library's CONFIGURATION.md.
#include "nodecore/io/tls/system_authorities.h"
#include "nodecore/server/kafka/kafka_client.h"

#include <QDeadlineTimer>

#include <librdkafka/rdkafka.h>
#include <set>

namespace ringmaster {

namespace {

constexpr int pollMs = 100;
constexpr int metadataTimeoutMs = 1000;
constexpr int maxPartitionsRead = 10'000;

template <auto destroy>
struct DestroyWith {
    void operator()(auto* object) const { destroy(object); }
};
template <class T, auto destroy>
using Owned = std::unique_ptr<T, DestroyWith<destroy>>;
using Handle = Owned<rd_kafka_t, rd_kafka_destroy>;
using TopicHandle = Owned<rd_kafka_topic_t, rd_kafka_topic_destroy>;

// What the library's callbacks report to. They run inside rd_kafka_poll(), never on the library's threads.
struct ClientEvents {
    TopicWriter::OnProblem onProblem;
    // The first record of the current write that has failed, and the number of records without a report.
    const TopicRecord* firstFailed = nullptr;
    rd_kafka_resp_err_t firstFailure = RD_KAFKA_RESP_ERR_NO_ERROR;
    size_t unreported = 0;
};

QString adviceOn(QByteArrayView reason)
{
    constexpr int firstWithRightNonce = 0x02060100;
    if (!reason.contains("SCRAM") || rd_kafka_version() >= firstWithRightNonce)
        return {};
    return QStringLiteral(". Even with the right password, librdkafka before 2.6.1 cannot sign in to Kafka 4 "
                          "with SCRAM, and this is %1")
        .arg(QLatin1StringView(rd_kafka_version_str()));
}

void onClientError(rd_kafka_t*, int error, const char* reason, void* opaque)
{
    // "All brokers are down" follows the error that says why.
    const ClientEvents& events = *static_cast<ClientEvents*>(opaque);
    if (events.onProblem && error != RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN)
        events.onProblem(QString::fromUtf8(reason).left(300) + adviceOn(reason));
}

void onDeliveryReport(rd_kafka_t*, const rd_kafka_message_t* message, void* opaque)
{
    ClientEvents& events = *static_cast<ClientEvents*>(opaque);
    const auto* record = static_cast<const TopicRecord*>(message->_private);
    --events.unreported;
    if (message->err && (!events.firstFailed || record < events.firstFailed)) {
        events.firstFailed = record;
        events.firstFailure = message->err;
    }
}

Error clientError(rd_kafka_resp_err_t error)
{
    const bool isSize =
        error == RD_KAFKA_RESP_ERR_MSG_SIZE_TOO_LARGE || error == RD_KAFKA_RESP_ERR_RECORD_LIST_TOO_LARGE;
    return {isSize ? ErrorCode::TooLarge : ErrorCode::Unavailable,
            QString::fromUtf8(rd_kafka_err2str(error))};
}

// The user's properties come last. parseKafkaProperties() refuses those that must not change.
std::vector<KafkaProperty> propertiesFor(rd_kafka_type_t type, const KafkaOptions& options)
{
    // The library names a broker's refusal or a missing topic only when it gives up. TopicSender then tries
    // again.
    static const std::vector<KafkaProperty> ofProducer{
        {"message.send.max.retries", "10"}, {"topic.metadata.propagation.max.ms", "2000"},
        {"enable.idempotence", "true"},     {"acks", "all"},
        {"message.timeout.ms", "0"},        {"partitioner", "murmur2"}};
    static const std::vector<KafkaProperty> ofConsumer{{"enable.partition.eof", "true"},
                                                       {"auto.offset.reset", "earliest"},
                                                       {"auto.commit.enable", "false"},
                                                       {"queued.max.messages.kbytes", "32768"},
                                                       {"fetch.wait.max.ms", "100"}};
    std::vector<KafkaProperty> all{{"client.id", "ringmaster"},
                                   {"bootstrap.servers", options.brokers.toUtf8()},
                                   {"socket.keepalive.enable", "true"},
                                   {"socket.nagle.disable", "true"},
                                   {"reconnect.backoff.max.ms", "2000"}};
    // The library refuses a consumer whose fetches are smaller than a message.
    qint64 fetchBytes = 8 * 1024 * 1024;
    for (const auto& [name, value] : options.properties) {
        if (name == "message.max.bytes")
            fetchBytes = std::max(fetchBytes, value.toLongLong());
    }
    if (type == RD_KAFKA_CONSUMER)
        all.push_back({"fetch.max.bytes", QByteArray::number(fetchBytes)});
    // Otherwise OpenSSL follows SSL_CERT_FILE, or looks in its own folders.
    const auto namesAuthority = [](const KafkaProperty& property) {
        const auto& [name, value] = property;
        return name.startsWith("ssl.ca.");
    };
    if (const QString authorities = foreignAuthorityFile();
        !authorities.isEmpty() && qEnvironmentVariableIsEmpty("SSL_CERT_FILE") &&
        std::ranges::none_of(options.properties, namesAuthority))
        all.push_back({"ssl.ca.location", authorities.toUtf8()});
    for (const auto* more : {type == RD_KAFKA_PRODUCER ? &ofProducer : &ofConsumer, &options.properties})
        all.insert(all.end(), more->begin(), more->end());
    return all;
}

// events: must outlive the handle.
Result<Handle> openHandle(rd_kafka_type_t type, const KafkaOptions& options, ClientEvents& events)
{
    char why[512] = "";
    const auto refused = [&why] {
        return failure(ErrorCode::Malformed,
                       QStringLiteral("librdkafka refuses its properties: %1").arg(QString::fromUtf8(why)));
    };
    Owned<rd_kafka_conf_t, rd_kafka_conf_destroy> configuration(rd_kafka_conf_new());
    for (const auto& [name, value] : propertiesFor(type, options)) {
        if (rd_kafka_conf_set(configuration.get(), name, value, why, sizeof why) != RD_KAFKA_CONF_OK)
            return refused();
    }
    rd_kafka_conf_set_opaque(configuration.get(), &events);
    rd_kafka_conf_set_log_cb(configuration.get(), nullptr); // it would write a line for every retry
    rd_kafka_conf_set_error_cb(configuration.get(), onClientError);
    if (type == RD_KAFKA_PRODUCER)
        rd_kafka_conf_set_dr_msg_cb(configuration.get(), onDeliveryReport);
    Handle handle(rd_kafka_new(type, configuration.get(), why, sizeof why));
    if (!handle)
        return refused();
    (void)configuration.release(); // the handle owns it now
    return handle;
}

Result<TopicHandle> openTopic(rd_kafka_t* handle, const KafkaOptions& options)
{
    TopicHandle topic(rd_kafka_topic_new(handle, options.topic.toUtf8(), nullptr));
    if (!topic)
        return std::unexpected(clientError(rd_kafka_last_error()));
    return topic;
}

class RdkafkaWriter final : public TopicWriter {
public:
    ~RdkafkaWriter() override
    {
        if (m_handle)
            rd_kafka_purge(m_handle.get(), RD_KAFKA_PURGE_F_QUEUE | RD_KAFKA_PURGE_F_INFLIGHT |
                                               RD_KAFKA_PURGE_F_NON_BLOCKING);
    }

    Result<void> connect(const KafkaOptions& options, OnProblem onProblem)
    {
        m_events.onProblem = std::move(onProblem);
        Result<Handle> handle = openHandle(RD_KAFKA_PRODUCER, options, m_events);
        if (!handle)
            return std::unexpected(handle.error());
        m_handle = std::move(*handle);
        return openTopic(m_handle.get(), options).transform([this](TopicHandle topic) {
            m_topic = std::move(topic);
        });
    }

    Written write(std::span<const TopicRecord> records, const std::stop_token& stop) override
    {
        m_events.firstFailed = nullptr;
        size_t queued = 0;
        for (; queued < records.size(); ++queued) {
            const rd_kafka_resp_err_t error = enqueue(records[queued]);
            if (error && queued == 0)
                return {0, clientError(error)};
            if (error)
                break; // the next call starts with this record
        }
        m_events.unreported = queued;
        while (m_events.unreported > 0) {
            if (stop.stop_requested())
                return {0, Error{ErrorCode::Unavailable, QStringLiteral("the node stops")}};
            if (const rd_kafka_resp_err_t fatal = rd_kafka_fatal_error(m_handle.get(), nullptr, 0))
                return {0, Error{ErrorCode::Unavailable, clientError(fatal).message}};
            rd_kafka_poll(m_handle.get(), pollMs);
        }
        if (!m_events.firstFailed)
            return {queued};
        return {static_cast<size_t>(m_events.firstFailed - records.data()),
                clientError(m_events.firstFailure)};
    }

    void poll() override { rd_kafka_poll(m_handle.get(), 0); }

private:
    // The library copies the record; it takes its pointers without const.
    rd_kafka_resp_err_t enqueue(const TopicRecord& record)
    {
        m_arguments.clear();
        const auto add = [this](rd_kafka_vtype_t type) -> auto&
        {
            return m_arguments.emplace_back(rd_kafka_vu_t{type, {}}).u;
        };
        const auto addBytes = [&add](rd_kafka_vtype_t type, const QByteArray& bytes) {
            add(type).mem = {const_cast<char*>(bytes.constData()), static_cast<size_t>(bytes.size())};
        };
        add(RD_KAFKA_VTYPE_RKT).rkt = m_topic.get();
        add(RD_KAFKA_VTYPE_MSGFLAGS).i = RD_KAFKA_MSG_F_COPY;
        add(RD_KAFKA_VTYPE_OPAQUE).ptr = const_cast<TopicRecord*>(&record);
        addBytes(RD_KAFKA_VTYPE_KEY, record.key);
        if (record.value)
            addBytes(RD_KAFKA_VTYPE_VALUE, *record.value);
        for (const auto& [name, value] : record.headers)
            add(RD_KAFKA_VTYPE_HEADER).header = {name.constData(), value.constData(), value.size()};
        const Owned<rd_kafka_error_t, rd_kafka_error_destroy> error(
            rd_kafka_produceva(m_handle.get(), m_arguments.data(), m_arguments.size()));
        return error ? rd_kafka_error_code(error.get()) : RD_KAFKA_RESP_ERR_NO_ERROR;
    }

    ClientEvents m_events;
    Handle m_handle;
    TopicHandle m_topic;
    std::vector<rd_kafka_vu_t> m_arguments;
};

TopicRecord recordIn(const rd_kafka_message_t& message)
{
    const auto copyOf = [](const void* bytes, size_t size) {
        return QByteArray(static_cast<const char*>(bytes), static_cast<qsizetype>(size));
    };
    TopicRecord record{copyOf(message.key, message.key_len), std::nullopt};
    if (message.payload)
        record.value = copyOf(message.payload, message.len);
    rd_kafka_headers_t* headers = nullptr;
    if (rd_kafka_message_headers(&message, &headers))
        return record;
    const char* name = nullptr;
    const void* value = nullptr;
    size_t size = 0;
    for (size_t i = 0; !rd_kafka_header_get_all(headers, i, &name, &value, &size); ++i)
        record.headers.push_back({name, copyOf(value, size)});
    return record;
}

class RdkafkaReader {
public:
    RdkafkaReader(const TopicReading& reading, const std::stop_token& stop)
        : m_reading(reading)
        , m_stop(stop)
        , m_deadline(reading.within)
        , m_silence(reading.silence)
    {
        m_events.onProblem = [this](const QString& problem) { m_problem = problem; };
    }
    ~RdkafkaReader()
    {
        for (int partition = 0; partition < m_started; ++partition)
            rd_kafka_consume_stop(m_topic.get(), partition);
    }

    Result<void> read(const KafkaOptions& options)
    {
        Result<Handle> handle = openHandle(RD_KAFKA_CONSUMER, options, m_events);
        if (!handle)
            return std::unexpected(handle.error());
        m_handle = std::move(*handle);
        m_queue.reset(rd_kafka_queue_new(m_handle.get()));
        return openTopic(m_handle.get(), options)
            .transform([this](TopicHandle topic) { m_topic = std::move(topic); })
            .and_then([this] { return countPartitions(); })
            .and_then([this](int partitions) { return readPartitions(partitions); });
    }

private:
    std::optional<Error> whyToGiveUp()
    {
        rd_kafka_poll(m_handle.get(), 0);
        if (m_stop.stop_requested() || m_silence.hasExpired())
            return Error{ErrorCode::Unavailable, m_problem};
        if (m_deadline.hasExpired())
            return Error{ErrorCode::DeadlinePassed, QStringLiteral("the time for loading is over")};
        return std::nullopt;
    }

    Result<int> countPartitions()
    {
        const rd_kafka_metadata_t* answer = nullptr;
        while (rd_kafka_metadata(m_handle.get(), 0, m_topic.get(), &answer, metadataTimeoutMs)) {
            rd_kafka_poll(m_handle.get(), pollMs); // the call may have failed at once
            if (const std::optional<Error> why = whyToGiveUp())
                return std::unexpected(*why);
        }
        const Owned<const rd_kafka_metadata_t, rd_kafka_metadata_destroy> metadata(answer);
        const rd_kafka_resp_err_t error =
            metadata->topic_cnt == 1 ? metadata->topics[0].err : RD_KAFKA_RESP_ERR__UNKNOWN_TOPIC;
        if (error)
            return std::unexpected(clientError(error));
        return std::min(metadata->topics[0].partition_cnt, maxPartitionsRead);
    }

    Result<void> readPartitions(int partitions)
    {
        std::set<int> unfinished;
        for (; m_started < partitions; ++m_started) {
            if (rd_kafka_consume_start_queue(m_topic.get(), m_started, RD_KAFKA_OFFSET_BEGINNING,
                                             m_queue.get()))
                return std::unexpected(clientError(rd_kafka_last_error()));
            unfinished.insert(m_started);
        }
        m_silence.setRemainingTime(m_reading.silence);
        while (!unfinished.empty()) {
            if (const std::optional<Error> why = whyToGiveUp())
                return std::unexpected(*why);
            const Owned<rd_kafka_message_t, rd_kafka_message_destroy> message(
                rd_kafka_consume_queue(m_queue.get(), pollMs));
            if (!message)
                continue;
            if (message->err == RD_KAFKA_RESP_ERR__PARTITION_EOF) {
                unfinished.erase(message->partition);
            } else if (message->err) {
                m_problem = clientError(message->err).message;
                continue;
            } else if (!m_reading.take(recordIn(*message))) {
                break;
            }
            m_silence.setRemainingTime(m_reading.silence);
        }
        return {};
    }

    const TopicReading& m_reading;
    std::stop_token m_stop;
    QDeadlineTimer m_deadline;
    QDeadlineTimer m_silence;
    QString m_problem = QStringLiteral("the brokers do not answer");
    ClientEvents m_events;
    Handle m_handle;
    TopicHandle m_topic;
    Owned<rd_kafka_queue_t, rd_kafka_queue_destroy> m_queue;
    int m_started = 0; // partitions
};

} // namespace

Result<void> checkKafkaClient(const KafkaOptions& options)
{
    ClientEvents events;
    const KafkaOptions withoutBrokers{.brokers = {}, .topic = {}, .properties = options.properties};
    const auto check = [&](rd_kafka_type_t type) {
        return openHandle(type, withoutBrokers, events).transform([](Handle) {});
    };
    return check(RD_KAFKA_PRODUCER).and_then([&] {
        return options.loadWithin.count() > 0 ? check(RD_KAFKA_CONSUMER) : Result<void>();
    });
}

Result<std::unique_ptr<TopicWriter>> TopicWriter::open(const KafkaOptions& options, OnProblem onProblem)
{
    auto writer = std::make_unique<RdkafkaWriter>();
    if (const Result<void> connected = writer->connect(options, std::move(onProblem)); !connected)
        return std::unexpected(connected.error());
    return std::unique_ptr<TopicWriter>(std::move(writer));
}

Result<void> readTopic(const KafkaOptions& options, const TopicReading& reading, const std::stop_token& stop)
{
    return RdkafkaReader(reading, stop).read(options);
}

} // namespace ringmaster
