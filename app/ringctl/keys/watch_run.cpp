// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/watch_run.h"

#include "app/common/interrupt.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/standard_output.h"
#include "app/ringctl/parts/version_text.h"
#include "nodecore/client/client_ttl.h"
#include "nodecore/protocol/words/feed_words.h"

#include <QDateTime>

#include <unistd.h>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds saveInterval{250};
constexpr qsizetype shownValueBytes = 200;

QString actionOf(const WatchedWrite& write)
{
    const ClientSibling& version = write.version;
    if (version.deleted)
        return (write.isExpiry ? u"expire  "_s : u"delete  "_s) + shown(write.key);
    QString put = u"put     %1  %2"_s.arg(shown(write.key), preview(version.value, shownValueBytes));
    // A script may take the rest of the line for the value.
    if (!version.contentType.isEmpty() && !isDefaultOfCurl(version.contentType) &&
        ::isatty(STDOUT_FILENO) == 1)
        put += u"  (%1)"_s.arg(QString::fromLatin1(version.contentType));
    return version.ttl.count() > 0 ? put + u"  (TTL %1)"_s.arg(ttlText(version.ttl)) : put;
}

QString lineFor(const WatchedWrite& write)
{
    const ClientSibling& version = write.version;
    const QDateTime written = QDateTime::fromMSecsSinceEpoch(version.writtenMs);
    const bool isOfToday = written.date() == QDate::currentDate();
    const QString time = written.toString(isOfToday ? u"HH:mm:ss.zzz"_s : u"yyyy-MM-dd HH:mm:ss"_s);
    return time + u"  "_s + actionOf(write) + (write.isSuperseded ? u"  (already superseded)"_s : QString());
}

QJsonObject objectFor(const WatchedWrite& write, const QString& node)
{
    QJsonObject object = siblingJson(write.version);
    setBytesField(object, field::key, write.key);
    object.insert(field::node, node);
    if (write.isExpiry)
        object.insert(field::expired, true);
    if (write.isSuperseded)
        object.insert(field::superseded, true);
    return object;
}

} // namespace

WatchRun::WatchRun(const ClusterWatch::Options& options, QString stateFile, bool json)
    : m_watch(options)
    , m_stateFile(std::move(stateFile))
    , m_saved{options.cluster, options.prefix, options.position}
    , m_json(json)
{}

ExitCode WatchRun::run()
{
    const cli::Interrupt interrupt;
    QTimer saveTimer;
    const auto on = [this](const auto* sender, auto signal, auto handler) {
        QObject::connect(sender, signal, &m_loop, handler);
    };
    on(&interrupt, &cli::Interrupt::interrupted, [this] { stop(ExitCode::Ok); });
    on(&saveTimer, &QTimer::timeout, [this] { hasReaderGone() ? stop(ExitCode::Failed) : saveState(); });
    on(&m_watch, &ClusterWatch::started, [this](int answering) { reportStart(answering); });
    on(&m_watch, &ClusterWatch::writesCame,
       [this](const QString& node, const QList<WatchedWrite>& writes) { printWrites(node, writes); });
    on(&m_watch, &ClusterWatch::gapFound,
       [this](const QString& node, const QString& message) { printGap(node, message); });
    on(&m_watch, &ClusterWatch::nodeFailed, [](const QString& node, const ClientError& error) {
        note(u"Waiting for %1: %2"_s.arg(node, error.message));
    });
    on(&m_watch, &ClusterWatch::nodeReturned, [](const QString& node) { note(node + u" answers again."_s); });
    on(&m_watch, &ClusterWatch::refused, [this](const ClientError& error) {
        if (!m_exitCode)
            stop(fail(error, m_json));
    });
    saveTimer.start(saveInterval);
    m_loop.exec();
    saveState();
    return *m_exitCode;
}

// A script may begin to write as soon as it reads this line, so the tokens are stored first.
void WatchRun::reportStart(int answering)
{
    saveState();
    if (!m_exitCode)
        note(u"Watching %1. Ctrl-C ends the watch."_s.arg(counted(answering, u"node"_s)));
}

void WatchRun::printWrites(const QString& node, const QList<WatchedWrite>& writes)
{
    for (const WatchedWrite& write : writes) {
        if (m_json) {
            printLine(objectFor(write, node));
        } else {
            print(lineFor(write));
            endLine();
        }
    }
}

void WatchRun::printGap(const QString& node, const QString& message)
{
    if (m_json)
        printLine({{field::error, textOf(ErrorWord::TooFarBehind)},
                   {field::node, node},
                   {field::message, message}});
    note(
        u"Writes may be missing here: the change log of %1 does not continue where this watch was. The watch "
        "goes on with new writes; \"ringctl export\" shows the present keys."_s.arg(node));
}

void WatchRun::printLine(const QJsonObject& object)
{
    printJsonLine(object);
    endLine();
}

// Each line is written by itself, so that a kill does not leave half of a short one.
void WatchRun::endLine()
{
    if (!flushOutput())
        stop(ExitCode::Failed);
}

void WatchRun::saveState()
{
    if (m_stateFile.isEmpty() || m_saved.position == m_watch.position() || outputFailed() || hasReaderGone())
        return;
    // If the output is a file, a power failure must not keep the tokens and lose the lines. A pipe or a
    // terminal cannot be synced.
    const bool isSynced = ::fdatasync(STDOUT_FILENO) == 0 || errno == EINVAL || errno == EROFS;
    m_saved.position = m_watch.position();
    const Result<void> saved =
        isSynced ? writeWatchState(m_stateFile, m_saved)
                 : failure(ErrorCode::Unavailable, u"The output cannot be written to its disk."_s);
    if (saved)
        return;
    m_stateFile.clear();
    m_exitCode = fail(ExitCode::Failed, textOf(ErrorWord::Unavailable), saved.error().message, m_json);
    m_loop.quit();
}

void WatchRun::stop(ExitCode code)
{
    m_exitCode = m_exitCode.value_or(code);
    m_loop.quit();
}

} // namespace ringmaster::ctl
