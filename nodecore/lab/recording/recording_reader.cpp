// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/recording/recording_reader.h"

#include "nodecore/base/json_document.h"
#include "nodecore/lab/recording/field_reader.h"

namespace ringmaster::recording {

using namespace Qt::StringLiterals;

namespace {

template <size_t... Kinds>
Detail emptyDetail(size_t kind, std::index_sequence<Kinds...>)
{
    static const std::array<Detail, sizeof...(Kinds)> all{Detail(std::in_place_index<Kinds>)...};
    return all.at(kind);
}

std::unexpected<Error> noRecording()
{
    return failure(ErrorCode::Foreign, u"This is no recording: line 1 does not name the format \"%1\"."_s.arg(
                                           QLatin1StringView(formatName)));
}

} // namespace

Result<void> RecordingReader::read(QByteArrayView bytes)
{
    m_bytes += bytes.size();
    if (m_bytes > maxFileBytes)
        return refusal(ErrorCode::TooLarge, u"the file has more than %1 bytes"_s.arg(maxFileBytes));
    while (!bytes.isEmpty()) {
        const qsizetype lineEnd = bytes.indexOf('\n');
        const QByteArrayView piece = lineEnd < 0 ? bytes : bytes.first(lineEnd);
        if (m_unfinishedLine.size() + piece.size() > maxLineBytes)
            return m_line == 1
                       ? noRecording()
                       : refusal(ErrorCode::TooLarge, u"it has more than %1 bytes"_s.arg(maxLineBytes));
        m_unfinishedLine.append(piece);
        if (lineEnd < 0)
            break;
        if (Result<void> done = readLine(std::exchange(m_unfinishedLine, {})); !done)
            return done;
        bytes = bytes.sliced(lineEnd + 1);
    }
    return {};
}

Result<Recording> RecordingReader::finish()
{
    // A cut leaves half a line. A last line that only lacks its line feed still counts.
    const bool isHalfALine = !m_hasEnded && !documentFrom(m_unfinishedLine).isObject();
    if (!m_unfinishedLine.isEmpty() && !isHalfALine) {
        if (Result<void> done = readLine(m_unfinishedLine); !done)
            return std::unexpected(done.error());
    }
    if (m_line == 1)
        return noRecording();
    m_recording.isCutShort = !m_hasEnded;
    return std::move(m_recording);
}

Result<void> RecordingReader::readLine(const QByteArray& line)
{
    if (m_hasEnded)
        return refusal(ErrorCode::Malformed, u"it follows the last line"_s);
    const QJsonDocument document = documentFrom(line);
    if (m_line > 1 && !document.isObject())
        return refusal(ErrorCode::Malformed, u"it is not a JSON object"_s);
    const QJsonObject object = document.object();
    const bool isEnd = object.value("kind"_L1) == QLatin1StringView(endKind);
    Result<void> done = m_line == 1 ? readHeader(object) : isEnd ? readEnd(object) : readEvent(object);
    ++m_line;
    return done;
}

Result<void> RecordingReader::readHeader(QJsonObject object)
{
    if (object.take("format"_L1) != QLatin1StringView(formatName))
        return noRecording();
    JsonReader json(object, JsonSource::File);
    FieldReader fields(json);
    int version = 0;
    fields.number("version", version, {1, maxId});
    if (version > formatVersion)
        return refusal(
            ErrorCode::Newer,
            u"the recording has version %1, and this program reads only version %2"_s.arg(version).arg(
                formatVersion));
    headerFields(fields, m_recording);
    if (const auto problem = json.problem())
        return refusal(ErrorCode::Malformed, *problem);
    return {};
}

Result<void> RecordingReader::readEvent(const QJsonObject& object)
{
    if (m_recording.events.size() == maxEvents)
        return refusal(ErrorCode::TooLarge, u"a recording has at most %1 events"_s.arg(maxEvents));
    JsonReader json(object, JsonSource::File);
    FieldReader fields(json);
    size_t kind = 0;
    fields.word("kind", kind, kindWords);
    Event event{.detail = emptyDetail(kind, std::make_index_sequence<kindWords.size()>())};
    eventFields(fields, event);
    QString problem = json.problem().value_or(QString());
    if (problem.isEmpty())
        problem = inconsistencyOf(event);
    if (!problem.isEmpty())
        return refusal(ErrorCode::Malformed, problem);
    for (const QString& node : nodesOf(event))
        m_nodes.insert(node);
    if (m_nodes.size() > maxNodes)
        return refusal(ErrorCode::TooLarge, u"a recording has at most %1 nodes"_s.arg(maxNodes));
    m_recording.events.push_back(std::move(event));
    return {};
}

Result<void> RecordingReader::readEnd(QJsonObject object)
{
    object.remove("kind"_L1);
    JsonReader json(object, JsonSource::File);
    FieldReader fields(json);
    int events = 0;
    fields.number("events", events, {0, maxEvents});
    if (const auto problem = json.problem())
        return refusal(ErrorCode::Malformed, *problem);
    if (static_cast<size_t>(events) != m_recording.events.size())
        return refusal(ErrorCode::Malformed, u"it counts %1 events, but the file has %2"_s.arg(events).arg(
                                                 m_recording.events.size()));
    m_hasEnded = true;
    return {};
}

QString RecordingReader::inconsistencyOf(const Event& event) const
{
    const Message* message = event.as<Message>();
    const bool needsNode =
        message || event.as<NodeChange>() || event.as<Request>() || event.as<Answer>() || event.as<Stored>();
    if (!m_recording.events.empty() && event.at < m_recording.events.back().at)
        return u"the event is earlier than the one before"_s;
    if ((needsNode && event.node.isEmpty()) || nodesOf(event).contains(QString()))
        return u"the name of a node is missing"_s;
    if (message && message->sent > event.at)
        return u"the message arrives before it is sent"_s;
    if (event.as<Stored>() && event.keys.size() != 1)
        return u"\"keys\" must name one key"_s;
    return {};
}

std::unexpected<Error> RecordingReader::refusal(ErrorCode code, const QString& problem) const
{
    return failure(code, u"Line %1: %2."_s.arg(QString::number(m_line), problem));
}

Result<Recording> recordingFrom(QByteArrayView bytes)
{
    RecordingReader reader;
    return reader.read(bytes).and_then([&reader] { return reader.finish(); });
}

} // namespace ringmaster::recording
