// SPDX-License-Identifier: GPL-3.0-or-later
// record: gathers the requests and events of all nodes into a file for ringmaster --replay.
#include "app/common/interrupt.h"
#include "app/ringctl/keys/export_stream.h"
#include "app/ringctl/parts/command.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/lab/recording/recorder/cluster_recorder.h"
#include "nodecore/lab/recording/recording_writer.h"

#include <QCryptographicHash>
#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr int mostRecordedSeconds = 24 * 3600;
constexpr int leastRecordedEvents = 100;

// A long key is cut, and a hash keeps it apart from others with the same beginning.
QString recordedKey(const QByteArray& key)
{
    const QString name = shown(key);
    if (name.size() <= recording::maxNameLength)
        return name;
    const QByteArray hash = QCryptographicHash::hash(key, QCryptographicHash::Md5).toHex().left(12);
    return name.left(recording::maxNameLength - hash.size() - 1) + QChar(0x2026) + QString::fromLatin1(hash);
}

recording::Recording recordFor(std::chrono::seconds time, const Invocation& in,
                               const RecorderOptions& options)
{
    QEventLoop loop;
    const cli::Interrupt interrupt;
    ClusterRecorder recorder(in.nodes, options);
    QObject::connect(&recorder, &ClusterRecorder::started, &loop, [&] {
        note(u"Recording %1 for %2 s. Ctrl-C ends the recording and keeps it."_s.arg(
            counted(recorder.nodeCount(), u"node"_s), QString::number(time.count())));
    });
    QObject::connect(&recorder, &ClusterRecorder::stopped, &loop, &QEventLoop::quit);
    QObject::connect(&interrupt, &cli::Interrupt::interrupted, &recorder, &ClusterRecorder::stop);
    QTimer::singleShot(time, Qt::PreciseTimer, &recorder, &ClusterRecorder::stop);
    loop.exec();
    return recorder.result();
}

void reportRecording(const recording::Recording& made, const Invocation& in)
{
    const QString& file = in.arguments.first();
    const qint64 events = std::ssize(made.events);
    const qint64 requests = std::ranges::count_if(
        made.events, [](const recording::Event& event) { return event.as<recording::Request>(); });
    if (in.json)
        return printJson({{u"file"_s, file},
                          {u"events"_s, events},
                          {u"requests"_s, requests},
                          {u"remarks"_s, QJsonArray::fromStringList(made.remarks)}});
    print(u"Recorded %1 in %2. To watch: ringmaster --replay %3"_s.arg(counted(requests, u"request"_s),
                                                                       counted(events, u"event"_s), file));
    for (const QString& remark : made.remarks)
        print(remark);
}

ExitCode recordCluster(const Invocation& in)
{
    const Result<int> seconds = in.intValue(u"seconds"_s, 1, mostRecordedSeconds);
    const Result<int> events = in.intValue(u"max-events"_s, leastRecordedEvents, recording::maxEvents);
    if (!seconds || !events)
        return fail(seconds ? events.error() : seconds.error(), in.json);
    if (const Result<void> allowed = mayWriteTo(in.arguments.first(), in); !allowed)
        return fail(allowed.error(), in.json);
    if (const auto members = membersOf(in); !members)
        return fail(members.error(), in.json);
    const std::unique_ptr<ExportTarget> target = exportTargetAt(in.arguments.first());
    if (const Result<void> opened = target->open(); !opened)
        return fail(opened.error(), in.json);
    RecorderOptions options{.maxEvents = *events};
    if (in.isSet(u"keys"_s))
        options.nameOfKey = recordedKey;
    const recording::Recording made = recordFor(std::chrono::seconds(*seconds), in, options);
    const Result<void> written = target->write(fileOf(made)).and_then([&target] { return target->finish(); });
    if (!written)
        return fail(written.error(), in.json);
    if (!namesStandardOutput(in.arguments.first()))
        reportRecording(made, in);
    return ExitCode::Ok;
}

} // namespace

QList<Command> recordCommands()
{
    return {{u"record"_s,
             u"FILE"_s,
             1,
             u"Record the requests and events of all nodes, for ringmaster --replay."_s,
             u"The recording has each request with its messages, the nodes' states, the ring and "
             "injected faults. It never has values. Nodes may die and return meanwhile. It ends after "
             "--seconds, at --max-events, or with Ctrl-C; then FILE is written. With - as FILE it goes "
             "to the standard output."_s,
             {{u"seconds"_s, u"How long to record (default 60)."_s, u"S"_s, u"60"_s},
              {u"max-events"_s, u"End after so many events (default 100000); a request has about eight."_s,
               u"N"_s, u"100000"_s},
              {u"keys"_s, u"Record the names of keys. Without this they are called key-1, key-2, ..."_s},
              overwriteOption()},
             recordCluster}};
}

} // namespace ringmaster::ctl
