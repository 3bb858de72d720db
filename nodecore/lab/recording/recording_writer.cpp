// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/recording/recording_writer.h"

#include "nodecore/lab/recording/line_fields.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace ringmaster::recording {

namespace {

QString shortened(const QString& text, qsizetype most)
{
    if (text.size() <= most)
        return text;
    const qsizetype kept = text.at(most - 2).isHighSurrogate() ? most - 2 : most - 1;
    return text.left(kept) + QChar(0x2026);
}

class FieldWriter {
public:
    void set(const char* name, const QJsonValue& value) { m_object.insert(QLatin1StringView(name), value); }
    QByteArray line() const { return QJsonDocument(m_object).toJson(QJsonDocument::Compact) + '\n'; }

    void time(const char* name, Time value) { set(name, static_cast<qint64>(value.count())); }
    void number(const char* name, std::optional<int> value, Range)
    {
        if (value)
            set(name, *value);
    }
    void flag(const char* name, bool value)
    {
        if (value)
            set(name, true);
    }
    void word(const char* name, auto value, const auto& words)
    {
        set(name, QLatin1StringView(words.at(static_cast<size_t>(value))));
    }
    void text(const char* name, const QString& value, qsizetype most)
    {
        if (!value.isEmpty())
            set(name, shortened(value, most));
    }
    void texts(const char* name, const QStringList& values, qsizetype mostEach)
    {
        list(name, values, maxListLength, [=](const QString& value) { return shortened(value, mostEach); });
    }
    void numbers(const char* name, const QList<int>& values, Range, qsizetype most)
    {
        list(name, values, most, [](int value) { return value; });
    }
    void objects(const char* name, const auto& values, qsizetype most, const auto& fields)
    {
        list(name, values, most, [&fields](auto value) {
            FieldWriter inner;
            fields(inner, value);
            return inner.m_object;
        });
    }

private:
    void list(const char* name, const auto& values, qsizetype most, const auto& toJson)
    {
        QJsonArray array;
        for (qsizetype i = 0; i < std::min(values.size(), most); ++i)
            array.append(toJson(values.at(i)));
        if (!array.isEmpty())
            set(name, array);
    }

    QJsonObject m_object;
};

QByteArray headerLine(const Recording& recording)
{
    Recording header{.source = recording.source, .title = recording.title, .remarks = recording.remarks};
    FieldWriter fields;
    fields.set("format", QLatin1StringView(formatName));
    fields.set("version", formatVersion);
    headerFields(fields, header);
    return fields.line();
}

QByteArray eventLine(Event event)
{
    FieldWriter fields;
    fields.word("kind", event.detail.index(), kindWords);
    eventFields(fields, event);
    return fields.line();
}

} // namespace

QByteArray fileOf(const Recording& recording)
{
    QByteArray bytes = headerLine(recording);
    int written = 0;
    for (const Event& event : recording.events) {
        if (written == maxEvents || bytes.size() > maxFileBytes - 2 * maxLineBytes)
            return bytes;
        bytes += eventLine(event);
        ++written;
    }
    if (recording.isCutShort)
        return bytes;
    FieldWriter end;
    end.set("kind", QLatin1StringView(endKind));
    end.set("events", written);
    return bytes + end.line();
}

} // namespace ringmaster::recording
