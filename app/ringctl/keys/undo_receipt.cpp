// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/undo_receipt.h"

#include "app/common/interrupt.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/progress.h"
#include "app/ringctl/ring/ring_change.h"
#include "nodecore/admin/bulk/key_reviver.h"

#include <QFile>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 longestReceiptLine = 1024 * 1024;
constexpr qsizetype mostNotBackListed = 1000;

struct Undone {
    qint64 counted = 0;
    qint64 back = 0;
    qint64 notBack = 0;
    QList<QPair<QByteArray, QString>> reasons; // of the first keys that are not back
    bool mayBeRepeated = false;                // a request failed, or the user interrupted
};

// Checks every line, so that a wrong file changes nothing.
Result<qint64> countReceipt(QFile& file)
{
    if (!file.open(QIODevice::ReadOnly) || file.isSequential())
        return failure(ErrorCode::Malformed, u"%1 cannot be read as a file."_s.arg(file.fileName()));
    qint64 lines = 0;
    while (!file.atEnd()) {
        ++lines;
        if (const auto removed = removedKeyFrom(file.readLine(longestReceiptLine)); !removed)
            return failure(ErrorCode::Malformed,
                           u"%1, line %2: %3. Nothing was written."_s.arg(
                               file.fileName(), QString::number(lines), removed.error().message));
    }
    file.seek(0);
    return lines;
}

void reviveAll(const Invocation& in, const ClusterSnapshot& cluster, QFile& file, Undone& undone)
{
    KeyReviver reviver(cluster, nodesForManyKeys(in));
    Progress progress(u"undoing"_s, undone.counted);
    QEventLoop loop;
    cli::Interrupt interrupt;
    bool isStopped = false;
    const auto addMore = [&] {
        while (!isStopped && !file.atEnd() && reviver.hasRoom()) {
            const auto removed = removedKeyFrom(file.readLine(longestReceiptLine));
            isStopped = !removed; // the file has changed since it was checked
            if (removed)
                reviver.add(*removed);
        }
        if (reviver.isIdle())
            loop.quit();
    };
    QObject::connect(&interrupt, &cli::Interrupt::interrupted, &loop, [&] { isStopped = true; });
    QObject::connect(&reviver, &KeyReviver::keyDone, &loop,
                     [&](const RemovedKey& removed, Revival outcome, const QString& why) {
                         ++(outcome == Revival::Back ? undone.back : undone.notBack);
                         if (outcome != Revival::Back && undone.reasons.size() < mostNotBackListed)
                             undone.reasons.append({removed.key, why});
                         undone.mayBeRepeated |= outcome == Revival::Failed;
                         progress.show(undone.back, undone.back + undone.notBack);
                         addMore();
                     });
    addMore();
    if (!reviver.isIdle())
        loop.exec();
    undone.mayBeRepeated |= isStopped;
    if (const qint64 keys = reviver.backWithHiddenTypes(); keys > 0)
        note(
            u"%1 came back without a content type: nodes of an earlier release do not show whether a value had one."_s
                .arg(counted(keys, u"key"_s)));
}

ExitCode reportUndone(const Invocation& in, const Undone& undone)
{
    const ExitCode code = undone.mayBeRepeated ? ExitCode::Failed
                          : undone.notBack > 0 ? ExitCode::Conflict
                                               : ExitCode::Ok;
    if (in.json) {
        QJsonArray left;
        for (const auto& [key, why] : undone.reasons) {
            QJsonObject object{{u"error"_s, why}};
            setBytesField(object, u"key"_s, key);
            left.append(object);
        }
        printJson({{u"counted"_s, undone.counted},
                   {u"back"_s, undone.back},
                   {u"not_back"_s, undone.notBack},
                   {u"left"_s, left}});
        return code;
    }
    print(u"brought back %1 of %2"_s.arg(undone.back).arg(counted(undone.counted, u"key"_s)));
    for (const auto& [key, why] : undone.reasons)
        note(u"%1: %2"_s.arg(shown(key), why));
    if (undone.notBack > undone.reasons.size())
        note(u"... and %1 more"_s.arg(undone.notBack - undone.reasons.size()));
    if (undone.mayBeRepeated)
        note(u"Run the command again to bring back the remaining keys."_s);
    return code;
}

} // namespace

ExitCode undoReceipt(const Invocation& in)
{
    for (const QString& option : {u"to"_s, u"content-type"_s, u"quorum"_s, u"timeout"_s}) {
        if (in.isSet(option))
            return fail(ExitCode::Usage, u"usage"_s, u"--%1 cannot be combined with --receipt."_s.arg(option),
                        in.json);
    }
    QFile file(in.value(u"receipt"_s));
    const auto count = countReceipt(file);
    if (!count)
        return fail(count.error(), in.json);
    Undone undone;
    undone.counted = *count;
    if (!in.json)
        print(u"The receipt names %1."_s.arg(counted(*count, u"deleted key"_s)));
    if (*count == 0 || in.isSet(u"dry-run"_s))
        return in.json ? reportUndone(in, undone) : ExitCode::Ok;
    NodeClient client(in.nodes);
    const auto cluster = snapshotWithRingOf(client);
    if (!cluster)
        return fail(cluster.error(), in.json);
    if (const auto declined = confirm(in))
        return *declined;
    reviveAll(in, *cluster, file, undone);
    return reportUndone(in, undone);
}

} // namespace ringmaster::ctl
