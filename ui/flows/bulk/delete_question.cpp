// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/bulk/delete_question.h"

#include "nodecore/engine/storage/version_history.h"
#include "ui/session/words.h"
#include "ui/widgets/command/command_link.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int mostDeleteCommands = 200;

struct DeleteWords {
    Q_DECLARE_TR_FUNCTIONS(DeleteQuestion)
};

QString undoPromise(const HistoryAnswers& histories)
{
    QStringList without;
    QStringList silent;
    int keeps = HistoryLimits::mostVersions;
    for (const auto& [member, answer] : histories) {
        if (answer && answer->keeps == 0)
            without.append(member);
        else if (answer)
            keeps = qMin(keeps, answer->keeps);
        else
            silent.append(member);
    }
    if (!mayBeUndone(histories)) {
        return without.isEmpty()
                   ? DeleteWords::tr("This cannot be undone here: no node said that it keeps a history.")
                   : DeleteWords::tr("This cannot be undone: the nodes keep no history.");
    }
    const HistoryLimits limits;
    QString promise =
        DeleteWords::tr(
            "You can undo this until your next delete of keys, while this window is open. The nodes "
            "keep up to %1 earlier versions and %2 MiB of each key, for %3 days.")
            .arg(keeps)
            .arg(limits.bytes / 1024 / 1024)
            .arg(limits.age / std::chrono::days(1));
    if (!silent.isEmpty())
        promise = DeleteWords::tr("%1 That is not known for %2.")
                      .arg(promise, listed(silent, DeleteWords::tr("and")));
    if (without.isEmpty())
        return promise;
    return DeleteWords::tr("%1 No history is kept on %2: a key that has no other replica stays deleted.")
        .arg(promise, listed(without, DeleteWords::tr("and")));
}

} // namespace

bool keepsHistory(const HistoryAnswers::value_type& member)
{
    return member.answer && member.answer->keeps > 0;
}

bool mayBeUndone(const HistoryAnswers& histories)
{
    return std::ranges::any_of(histories, keepsHistory);
}

Danger deleteQuestion(const KeyChoice& choice, const ChosenKeys& keys, const HistoryAnswers& histories)
{
    const QString count = counted(keys.count(), DeleteWords::tr("key"), DeleteWords::tr("keys"));
    const QString question =
        keys.count() == 1 ? DeleteWords::tr("Delete %1?").arg(briefBytes(ChosenKeys(keys).next()))
        : choice.keys     ? DeleteWords::tr("Delete these %1?").arg(count)
        : choice.prefix.isEmpty()
            ? DeleteWords::tr("Delete all %1 of the cluster?").arg(count)
            : DeleteWords::tr("Delete the %1 with the prefix “%2”?").arg(count, briefBytes(choice.prefix));
    return {.question = question,
            .consequence =
                DeleteWords::tr(
                    "%1\nA value that somebody writes before the delete reaches its key is deleted too.")
                    .arg(undoPromise(histories)),
            .act = DeleteWords::tr("Delete %1").arg(count)};
}

QString keyLines(ChosenKeys keys, int most)
{
    QStringList lines;
    while (!keys.atEnd() && lines.size() < most)
        lines.append(visibleBytes(keys.next()));
    if (!keys.atEnd())
        lines.append(DeleteWords::tr("… and %1 more").arg(grouped(keys.count() - most)));
    return lines.join(u'\n');
}

QString deleteScript(ClusterSource& source, const KeyChoice& choice, bool hasUndo)
{
    QStringList lines;
    if (choice.keys) {
        for (ChosenKeys keys = *choice.keys; !keys.atEnd() && keys.count() <= mostDeleteCommands;)
            lines.append(ringctlLine(source, QStringList{u"delete"_s} + keyArguments(keys.next())));
        return lines.join(u'\n');
    }
    if (choice.prefix.isEmpty())
        return {};
    QStringList prefix = keyArguments(choice.prefix);
    prefix.removeOne(u"--"_s);
    prefix.last().prepend(u"--prefix="_s);
    const QStringList receipt = hasUndo ? QStringList{u"--receipt"_s, u"deleted.jsonl"_s} : QStringList();
    lines.append(ringctlLine(source, QStringList{u"delete"_s} + prefix + receipt));
    if (hasUndo)
        lines.append(u"# "_s + ringctlLine(source, QStringList{u"undo"_s} + receipt));
    return lines.join(u'\n');
}

} // namespace ringmaster
