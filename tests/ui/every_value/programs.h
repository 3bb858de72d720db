// SPDX-License-Identifier: GPL-3.0-or-later
// The tools that are programs or protocols: ringctl, the Redis port and the example clients.
#pragma once

#include "tests/cluster/ringctl_runner.h"
#include "tests/ui/every_value/table.h"

#include <QDir>
#include <QScopeGuard>

namespace ringmaster::every_value {

inline QString ringctlPath()
{
    return programPath("ringctl");
}

inline Outcome outcomeOf(const RingctlResult& result)
{
    return {.said = QString::fromUtf8(result.output + result.errors), .exitCode = result.exitCode};
}

// In a command, $KEY stands for the cell's key, and $FILES for the bench's folder.
inline QStringList wordsOf(const char* command, const Bench& bench, const QString& key = {})
{
    return QString::fromLatin1(command)
        .split(u' ')
        .replaceInStrings(u"$KEY"_s, key)
        .replaceInStrings(u"$FILES"_s, bench.files.path());
}

inline RingctlResult runCommand(const char* command, const Cell& cell, const QByteArray& input = {})
{
    return ringctl(wordsOf(command, cell.bench, cell.key), input, cell.bench.destination.url());
}

inline void mustRun(const char* command, const Bench& bench, const ObservedCluster& cluster)
{
    const Outcome outcome = outcomeOf(ringctl(wordsOf(command, bench), {}, cluster.url()));
    require(outcome.exitCode == 0, QString::fromLatin1(command) + u": "_s + outcome.said);
}

inline auto ctl(const char* command)
{
    return [command](const Cell& cell) { return outcomeOf(runCommand(command, cell)); };
}

// Mishaps

inline void deleteKey(const Cell& cell)
{
    cell.bench.source.remove(cell.key);
}

inline void overwrite(const Cell& cell)
{
    cell.bench.source.replace(cell.key, {.bytes = "a mistake", .type = "text/x-mistake", .ttl = 20h});
}

// The bytes stay, so only a tool that compares whole values sees a difference.
inline void changeType(const Cell& cell)
{
    Version retyped = cell.kind.writes.last();
    retyped.type = "text/x-mistake";
    cell.bench.source.replace(cell.key, retyped);
}

// Reading

// command: prints the cell's key as JSON, or nothing.
inline Outcome readBy(const char* command, const Cell& cell)
{
    const QByteArray printed = runCommand(command, cell).output;
    return {.said = QString::fromUtf8(printed),
            .shown = versionsIn(QJsonDocument::fromJson(printed)[u"siblings"].toArray())};
}

inline Outcome get(const Cell& cell)
{
    return readBy("get $KEY --json", cell);
}

inline Outcome listing(const Cell& cell, Outcome outcome)
{
    outcome.shown = QList<Version>(outcome.said.simplified().split(u' ').count(cell.key));
    return outcome;
}

inline Outcome listKeys(const Cell& cell)
{
    return listing(cell, outcomeOf(runCommand("keys --prefix $KEY", cell)));
}

inline void indexAllKeys(Bench& bench)
{
    bench.source.indexAllKeys();
}

inline Outcome readInRange(const Cell& cell)
{
    return readBy("range $KEY --json", cell);
}

inline Outcome listInRange(const Cell& cell)
{
    return listing(cell, outcomeOf(runCommand("range $KEY --keys-only", cell)));
}

// command: prints a line of JSON for each write, and never ends.
inline auto follow(const QString& program, const char* command)
{
    return [program, command](const Cell& cell) {
        QProcess follower;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"RINGCTL_URL"_s, cell.bench.source.url());
        follower.setProcessEnvironment(environment);
        follower.start(program, wordsOf(command, cell.bench, cell.key));
        const auto stop = qScopeGuard([&follower] {
            follower.kill();
            follower.waitForFinished();
        });
        QJsonArray writes;
        const auto isDelete = [](const auto& write) { return write.toObject().contains(u"deleted"); };
        waitUntil("the follower has printed the last write", [&] {
            while (follower.canReadLine())
                writes += QJsonDocument::fromJson(follower.readLine()).object();
            return cell.kind.isDeleted ? std::any_of(writes.begin(), writes.end(), isDelete)
                                       : writes.size() >= cell.kind.writes.size();
        });
        return Outcome{.shown = cell.kind.isDeleted ? QList<Version>() : versionsIn(writes)};
    };
}

// Files and undoing

// Exports the key in this format, deletes the key, and imports the file.
inline auto exportAndImport(const char* format)
{
    return [format](const Cell& cell) {
        const QByteArray file = "--format "_ba + format + " $FILES/export";
        Outcome exported =
            outcomeOf(runCommand(QByteArray("export --overwrite --prefix $KEY " + file).constData(), cell));
        if (exported.exitCode == 0) {
            deleteKey(cell);
            exported.exitCode = runCommand(QByteArray("import " + file).constData(), cell).exitCode;
        }
        return exported;
    };
}

// A key that was deleted before the backup is not in it, and the restore says so.
inline Outcome undelete(const Cell& cell)
{
    constexpr int absent = 3;
    Outcome outcome = outcomeOf(runCommand("restore $FILES/backup --undelete --prefix $KEY --yes", cell));
    outcome.exitCode = outcome.exitCode == absent ? 0 : outcome.exitCode;
    return outcome;
}

inline Outcome importAsStrict(const Cell& cell)
{
    const QString newKey = underPrefix(ObservedCluster::strictPrefix, cell.key);
    QByteArray records = runCommand("export --prefix $KEY -", cell).output;
    Outcome outcome =
        outcomeOf(runCommand("import -", cell, records.replace(cell.key.toUtf8(), newKey.toUtf8())));
    outcome.newKey = newKey;
    return outcome;
}

inline Outcome deleteAndUndoByReceipt(const Cell& cell)
{
    QFile::remove(cell.bench.files.filePath(u"receipt"_s));
    runCommand("delete --prefix $KEY --receipt $FILES/receipt --yes", cell);
    require(cell.bench.source.read(cell.key).has(Fact::Absence), u"The key was not deleted."_s);
    return outcomeOf(runCommand("undo --receipt $FILES/receipt --yes", cell));
}

// The refusal of an undo names the dot of the latest earlier value.
inline Outcome undoToNamedDot(const Cell& cell)
{
    const QByteArray dot = runCommand("undo $KEY --yes", cell).errors.trimmed().split(' ').last().chopped(1);
    return outcomeOf(runCommand(QByteArray("undo $KEY --yes --to " + dot).constData(), cell));
}

// Whole clusters

inline void backUp(Bench& bench)
{
    mustRun("backup $FILES/backup", bench, bench.source);
}

inline void backUpAndRestore(Bench& bench)
{
    backUp(bench);
    mustRun("restore $FILES/backup --yes", bench, bench.destination);
}

inline void mergeDataFolder(Bench& bench)
{
    require(QDir().rename(bench.source.stopNode(), bench.destination.folder() + u"/set-aside-1"_s),
            u"The data folder cannot be moved."_s);
    mustRun("cluster merge n1 --yes", bench, bench.destination);
}

// Afterwards no node runs that has taken a write from the test.
inline void joinAndLeave(Bench& bench)
{
    bench.source.addNode();
    mustRun("cluster leave n1 --yes", bench, bench.source);
    bench.source.stopNode();
}

// Redis

inline auto redis(const char* command)
{
    return [command](const Cell& cell) {
        const QByteArray line = wordsOf(command, cell.bench, cell.key).join(u' ').toUtf8();
        return Outcome{
            QString::fromUtf8(exchange(cell.bench.source.address(u"redis"_s), line + "\r\nQUIT\r\n"))};
    };
}

inline Outcome listByRedis(const Cell& cell)
{
    return listing(cell, redis("KEYS $KEY*")(cell));
}

// The example clients

inline QString example(const char* name)
{
    return sourcePath("resources/examples/") + QString::fromLatin1(name);
}

inline Outcome updateInPython(const Cell& cell)
{
    const QString script = u"import sys; sys.path.append(sys.argv[1]); from ring_client import Client;"
                           "Client().update(sys.argv[2], lambda values: b''.join(sorted(values)) + b'42')"_s;
    return outcomeOf(
        runProgram(u"python3"_s, {u"-c"_s, script, example(""), cell.key}, {}, cell.bench.source.url()));
}

inline Outcome updateInJavaScript(const Cell& cell)
{
    const QString script =
        u"import(process.argv[1]).then(({ Client }) => new Client().update(process.argv[2],"
        "values => Buffer.concat([...values.sort(Buffer.compare), Buffer.from('42')])))"_s;
    return outcomeOf(runProgram(u"node"_s, {u"-e"_s, script, example("ring_client.mjs"), cell.key}, {},
                                cell.bench.source.url()));
}

} // namespace ringmaster::every_value
