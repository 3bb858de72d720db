// SPDX-License-Identifier: GPL-3.0-or-later
// history: lists the versions of a key, superseded ones included.
#include "app/ringctl/inspect/history_lookup.h"
#include "app/ringctl/inspect/undo_command.h"
#include "app/ringctl/parts/key_call.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/version_text.h"
#include "nodecore/client/client_json.h"
#include "nodecore/client/undo.h"

#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype shownBytes = 60;

QStringList parentDots(const ClientVersion& version, const QList<ClientVersion>& all)
{
    QStringList dots;
    for (const ClientVersion& parent : parentsOf(version, all))
        dots.append(parent.dot);
    return dots;
}

QJsonObject historyJson(const Key& key, const History& history)
{
    QJsonArray versions;
    for (const ClientVersion& version : history.versions) {
        QJsonObject object{
            {u"dot"_s, version.dot}, {u"written_ms"_s, version.writtenMs}, {u"deleted"_s, version.deleted}};
        if (!version.deleted)
            setBytesField(object, u"value"_s, version.value);
        setContentTypeField(object, version.contentType);
        if (version.seen)
            object.insert(u"parents"_s, QJsonArray::fromStringList(parentDots(version, history.versions)));
        if (version.supersededMs)
            object.insert(u"superseded_ms"_s, *version.supersededMs);
        versions.append(object);
    }
    QJsonObject answer{{u"versions"_s, versions},
                       {u"not_known"_s, QJsonArray::fromStringList(history.silent)}};
    setBytesField(answer, u"key"_s, key.bytes());
    return answer;
}

void printHistory(const Invocation& in, const History& history)
{
    QStringList dots;
    for (const ClientVersion& version : history.versions)
        dots.append(version.dot);
    const ClockNames names(in, dots);
    QList<QStringList> rows;
    QStringList types;
    for (const ClientVersion& version : history.versions) {
        QStringList parents = parentDots(version, history.versions);
        for (QString& parent : parents)
            parent = names.dotText(parent);
        rows.append({timeText(version.writtenMs), version.dot, names.dotText(version.dot),
                     !version.seen       ? u"not known"_s
                     : parents.isEmpty() ? u"nothing"_s
                                         : parents.join(u' '),
                     version.supersededMs ? timeText(*version.supersededMs) : u"present"_s,
                     version.deleted ? u"(deleted)"_s : preview(version.value, shownBytes)});
        types.append(typeText(in, version.contentType));
    }
    QStringList head{u"WRITTEN"_s, u"DOT"_s, u"NAME"_s, u"AFTER READING"_s, u"SUPERSEDED"_s, u"VALUE"_s};
    addColumnIfUsed(head, rows, u"TYPE"_s, types);
    if (in.isBrief()) {
        const qsizetype dotColumn = head.indexOf(u"DOT"_s);
        head.removeAt(dotColumn);
        for (QStringList& row : rows)
            row.removeAt(dotColumn);
        moveValuesForward(head, rows, 0);
    }
    print(table(head, rows));
    if (in.isBrief() && rows.size() > 1)
        print(u"With --verbose, the list has the dots that \"ringctl undo --to\" takes."_s);
}

ExitCode history(const Invocation& in)
{
    const Result<Key> key = keyFrom(in);
    if (!key)
        return fail(key.error(), in.json);
    const auto members = membersToAsk(in);
    if (!members)
        return fail(members.error(), in.json);
    const History found = historyFrom(*members, *key);
    if (in.json)
        printJson(historyJson(*key, found));
    else if (!found.versions.isEmpty())
        printHistory(in, found);
    if (found.versions.isEmpty() && found.silent.isEmpty() && !in.json)
        print(u"No node holds a version of this key."_s);
    if (found.keeps == 0 && !in.json)
        note(
            u"The nodes keep no superseded versions. That needs --history 16, and room on their disks. For a cluster that ringctl has started, run: ringctl cluster configure --set history=16"_s);
    for (const QString& silent : found.silent) {
        if (!in.json)
            note(u"%1: the list may be incomplete."_s.arg(silent));
    }
    if (!found.silent.isEmpty())
        return ExitCode::Failed;
    return found.versions.isEmpty() ? ExitCode::Absent : ExitCode::Ok;
}

} // namespace

QList<Command> historyCommands()
{
    return {{u"history"_s,
             u"KEY"_s,
             1,
             u"List the versions of a key, superseded ones included."_s,
             u"Asks every node. Nodes keep superseded versions for 7 days if they were started with "
             "--history. Exit code 3 if no node holds a version; 1 if a node does not answer."_s,
             {keyBase64Option()},
             history},
            undoCommand()};
}

} // namespace ringmaster::ctl
