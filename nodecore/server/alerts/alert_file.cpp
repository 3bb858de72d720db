// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/alerts/alert_file.h"

#include "nodecore/base/json_document.h"
#include "nodecore/io/files/durable_file.h"
#include "nodecore/protocol/json_reader.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>

namespace ringmaster {

using namespace Qt::StringLiterals;

template <>
inline constexpr auto wordsOf<AlertTurn> = std::to_array<Word<AlertTurn>>({
    {AlertTurn::Began, "began"_L1},
    {AlertTurn::Worsened, "worsened"_L1},
    {AlertTurn::Ended, "ended"_L1},
});

namespace {

constexpr qsizetype leastAlertFileBytes = 64LL * 1024;
constexpr qint64 mostAlertFileBytes = 8LL * 1024 * 1024;

QJsonObject storedAlert(const Alert& alert)
{
    return {{u"finding"_s, toJson(alert.finding)}, {u"subject"_s, alert.subject}, {u"own"_s, alert.isOwn}};
}

Alert storedAlertFrom(JsonReader& from)
{
    const std::optional<Finding> finding = findingFrom(from.child("finding"_L1));
    if (!finding)
        from.reject(u"finding"_s);
    return {.finding = finding.value_or(Finding()),
            .subject = from.textOr("subject"_L1, maxNameLength, {}),
            .isOwn = from.flagOr("own"_L1, false)};
}

QByteArray encodedAlertMemory(const AlertMemory& memory, const QString& cluster)
{
    QJsonArray open;
    for (const Alert& alert : memory.open)
        open.append(storedAlert(alert));
    QJsonArray due;
    for (const AlertEvent& event : memory.due) {
        QJsonObject object = storedAlert(event.alert);
        object.insert("turn"_L1, textOf(event.turn));
        setAlertTime(object, "time"_L1, event.time);
        due.append(object);
    }
    QJsonObject object{{u"cluster"_s, cluster},
                       {u"settings"_s, toJson(memory.settings)},
                       {u"open"_s, open},
                       {u"due"_s, due}};
    setAlertTime(object, alert_word::lastSent, memory.lastSent);
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

// The texts of an open finding have figures that change in each round, and are not worth a write.
QByteArray outlineOfAlertMemory(AlertMemory memory)
{
    for (Alert& alert : memory.open)
        alert.finding = {.code = alert.finding.code, .severity = alert.finding.severity};
    return encodedAlertMemory(memory, {});
}

bool writeAlertFile(const QString& path, const QByteArray& json)
{
    QFile file(path);
    // The replacement keeps the permissions of the file that this creates.
    if (!file.open(QIODevice::ReadWrite | QIODevice::Unbuffered, QFile::ReadOwner | QFile::WriteOwner))
        return false;
    if (writeDurably(path, json.leftJustified(leastAlertFileBytes, ' ')))
        return true;
    return json.size() <= file.size() && file.write(json.leftJustified(file.size(), ' ')) == file.size();
}

} // namespace

AlertFile::AlertFile(const QString& dataFolder, QString cluster, std::unique_ptr<Worker> worker)
    : m_path(dataFolder.isEmpty() ? QString() : QDir(dataFolder).filePath(u"alerts.json"_s))
    , m_cluster(std::move(cluster))
    , m_savedOutline(outlineOfAlertMemory({}))
    , m_worker(std::move(worker))
{}

AlertMemory AlertFile::load() const
{
    QFile file(m_path);
    if (m_path.isEmpty() || !file.open(QIODevice::ReadOnly))
        return {};
    JsonReader from(documentFrom(file.read(mostAlertFileBytes)).object(), JsonSource::Answer);
    const std::optional<AlertSettings> settings = alertSettingsFrom(from.child("settings"_L1));
    if (!settings || from.text("cluster"_L1) != m_cluster)
        return {};
    AlertMemory memory{.settings = *settings, .lastSent = alertTimeFrom(from, alert_word::lastSent)};
    from.each("open"_L1, JsonReader::unlimited,
              [&memory](JsonReader& one) { memory.open.append(storedAlertFrom(one)); });
    from.each("due"_L1, AlertQueue::mostEvents, [&memory](JsonReader& one) {
        memory.due.append({.turn = one.word<AlertTurn>("turn"_L1).value().value_or(AlertTurn::Began),
                           .alert = storedAlertFrom(one),
                           .time = alertTimeFrom(one, "time"_L1)});
    });
    return from.problem() ? AlertMemory{.settings = *settings} : memory;
}

void AlertFile::save(const AlertMemory& memory)
{
    if (m_path.isEmpty() || m_isWriting)
        return;
    const QByteArray outline = outlineOfAlertMemory(memory);
    if (outline == m_savedOutline)
        return;
    m_isWriting = true;
    const auto isWritten = std::make_shared<bool>(false);
    m_worker->run([path = m_path, json = encodedAlertMemory(memory, m_cluster),
                   isWritten] { *isWritten = writeAlertFile(path, json); },
                  [this, outline, isWritten] {
                      m_isWriting = false;
                      if (*isWritten)
                          m_savedOutline = outline;
                  });
}

} // namespace ringmaster
