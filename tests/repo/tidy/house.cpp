// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/tidy/house.h"

#include <QFile>
#include <QRegularExpression>

namespace ringmaster::tidy {

namespace {

bool agreed(const QString& from, const QString& to)
{
    for (const Agreement& each : agreements()) {
        if (each.from == from && each.to == to) {
            return true;
        }
    }
    return false;
}

const QRegularExpression& includePattern()
{
    static const QRegularExpression pattern(QStringLiteral(R"re(^\s*#\s*include\s*([<"])([^>"]+)[>"])re"));
    return pattern;
}

bool isGenerated(const QString& included)
{
    return included.endsWith(QLatin1String(".moc")) && !included.contains(QLatin1Char('/'));
}

// "keys" for ui/pages/keys/key_model.h; empty for what is in no page's folder.
QString pageOf(const QString& path)
{
    static const QRegularExpression pattern(QStringLiteral("^ui/pages/([^/]+)/"));
    return pattern.match(path).captured(1);
}

QString problemWith(const Room& from, const QString& path, const QString& included)
{
    const auto to = roomOf(included);
    const bool besideATest = from.folder == QLatin1String("tests") && !included.contains(QLatin1Char('/'));
    if (besideATest) {
        return {};
    }
    if (!to) {
        return QStringLiteral("\"%1\" is not written from the top of the tree: write "
                              "\"nodecore/<room>/<file>.h\"")
            .arg(included);
    }
    const QString page = pageOf(included);
    if (to->folder == from.folder && !page.isEmpty() && page != pageOf(path)) {
        return QStringLiteral(
                   "%1 is another page's: pages know nothing of each other; put what they share into a "
                   "part, such as ui/nodes")
            .arg(included);
    }
    if (to->folder == from.folder || to->floor < from.floor) {
        return {};
    }
    if (to->floor > from.floor) {
        return QStringLiteral("%1 (floor %2) includes %3 of floor %4: a room may include lower floors only")
            .arg(from.folder, QString::number(from.floor), included, QString::number(to->floor));
    }
    if (agreed(from.folder, to->folder)) {
        return {};
    }
    return QStringLiteral("%1 includes %2 of the same floor: put what they share on a lower floor, or agree "
                          "on it, with a reason, in tests/tidy/house.cpp")
        .arg(from.folder, included);
}

} // namespace

// Neighbours on one floor, of which the first may include the second. The second stands before the first in
// rooms(), so no agreements close a circle.
const QList<Agreement>& agreements()
{
    static const QList<Agreement> list{
        {QStringLiteral("nodecore/ring"), QStringLiteral("nodecore/env"),
         QStringLiteral("tokens are chosen with a Random that is handed in")},
        {QStringLiteral("nodecore/wire"), QStringLiteral("nodecore/storage"),
         QStringLiteral("messages carry what a Store holds")},
        {QStringLiteral("nodecore/members"), QStringLiteral("nodecore/wire"),
         QStringLiteral("a member table is at most as large as a message can carry")},
        {QStringLiteral("nodecore/membership"), QStringLiteral("nodecore/swim"),
         QStringLiteral("a Membership has a failure detector")},
        {QStringLiteral("nodecore/membership"), QStringLiteral("nodecore/ringchange"),
         QStringLiteral("a Membership carries out what ringchange/ decides")},
        {QStringLiteral("nodecore/tls"), QStringLiteral("nodecore/stream"),
         QStringLiteral("an encrypted connection is a stream over a stream")},
        {QStringLiteral("nodecore/peer"), QStringLiteral("nodecore/stream"),
         QStringLiteral("links between members are streams")},
        {QStringLiteral("nodecore/http"), QStringLiteral("nodecore/stream"),
         QStringLiteral("clients' connections are streams")},
        {QStringLiteral("nodecore/access"), QStringLiteral("nodecore/stream"),
         QStringLiteral("a stream knows its client's certificate")},
        {QStringLiteral("nodecore/http"), QStringLiteral("nodecore/access"),
         QStringLiteral("every request has a principal")},
        {QStringLiteral("nodecore/telemetry"), QStringLiteral("nodecore/stream"),
         QStringLiteral("receivers of metrics and of the log have addresses")},
        {QStringLiteral("nodecore/kafka"), QStringLiteral("nodecore/stream"),
         QStringLiteral("brokers have addresses")},
        {QStringLiteral("nodecore/httpclient"), QStringLiteral("nodecore/tls"),
         QStringLiteral("clients read the same files as nodes")},
        {QStringLiteral("nodecore/check"), QStringLiteral("nodecore/records"),
         QStringLiteral("a check removes its keys with a KeyRemover")},
        {QStringLiteral("nodecore/scenario"), QStringLiteral("nodecore/supervise"),
         QStringLiteral("a script may run on a local cluster of its own")},
        {QStringLiteral("ui/inspector"), QStringLiteral("ui/values"),
         QStringLiteral("the inspector shows the values of a key")},
        {QStringLiteral("ui/inspector"), QStringLiteral("ui/confirm"),
         QStringLiteral("an undo in a production cluster is confirmed")},
        {QStringLiteral("ui/inspector"), QStringLiteral("ui/causality"),
         QStringLiteral("the inspector shows how the versions of a key came about")},
        {QStringLiteral("ui/clusters"), QStringLiteral("ui/forms"),
         QStringLiteral("the forms of the start screen have the same fields and buttons")},
        {QStringLiteral("ui/clusters"), QStringLiteral("ui/confirm"),
         QStringLiteral("stopping a cluster on servers is confirmed")},
        {QStringLiteral("ui/restart"), QStringLiteral("ui/confirm"),
         QStringLiteral("restarting a production cluster is confirmed")},
        {QStringLiteral("ui/access"), QStringLiteral("ui/forms"),
         QStringLiteral("the form to sign in has the same fields and buttons")},
        {QStringLiteral("ui/replay"), QStringLiteral("ui/shell"),
         QStringLiteral("the window of a replay has the same theme button and sheet of keys")},
    };
    return list;
}

const QList<Room>& rooms()
{
    static const QList<Room> list{
        {QStringLiteral("nodecore/base"), 0},
        {QStringLiteral("nodecore/version"), 1},
        {QStringLiteral("nodecore/env"), 1},
        {QStringLiteral("nodecore/ring"), 1},
        {QStringLiteral("nodecore/history"), 1},
        {QStringLiteral("nodecore/staleness"), 1},
        {QStringLiteral("nodecore/recording"), 1},
        {QStringLiteral("nodecore/storage"), 2},
        {QStringLiteral("nodecore/wire"), 2},
        {QStringLiteral("nodecore/members"), 2},
        {QStringLiteral("nodecore/swim"), 3},
        {QStringLiteral("nodecore/ringchange"), 3},
        {QStringLiteral("nodecore/membership"), 3},
        {QStringLiteral("nodecore/request"), 3},
        {QStringLiteral("nodecore/repair"), 3},
        {QStringLiteral("nodecore/restore"), 3},
        {QStringLiteral("nodecore/feed"), 3},
        {QStringLiteral("nodecore/node"), 4},
        {QStringLiteral("nodecore/api/words"), 4}, // before the room that it stands in
        {QStringLiteral("nodecore/sqlite"), 5},
        {QStringLiteral("nodecore/stream"), 5},
        {QStringLiteral("nodecore/tls"), 5},
        {QStringLiteral("nodecore/peer"), 5},
        {QStringLiteral("nodecore/access"), 5},
        {QStringLiteral("nodecore/http"), 5},
        {QStringLiteral("nodecore/httpclient"), 5},
        {QStringLiteral("nodecore/telemetry"), 5},
        {QStringLiteral("nodecore/kafka"), 5},
        {QStringLiteral("nodecore/api"), 6},
        {QStringLiteral("nodecore/client"), 6},
        {QStringLiteral("nodecore/discovery"), 6},
        {QStringLiteral("nodecore/load"), 6},
        {QStringLiteral("nodecore/pki"), 6},
        {QStringLiteral("nodecore/recorder"), 7},
        {QStringLiteral("nodecore/records"), 7},
        {QStringLiteral("nodecore/backup"), 7},
        {QStringLiteral("nodecore/check"), 7},
        {QStringLiteral("nodecore/host"), 7},
        {QStringLiteral("nodecore/supervise"), 7},
        {QStringLiteral("nodecore/remote"), 7},
        {QStringLiteral("nodecore/rolling"), 7},
        {QStringLiteral("nodecore/proxy"), 7},
        {QStringLiteral("nodecore/scenario"), 7},
        {QStringLiteral("ui/theme"), 8},
        {QStringLiteral("ui/session"), 9},
        {QStringLiteral("ui/confirm"), 10},
        {QStringLiteral("ui/changes"), 10},
        {QStringLiteral("ui/values"), 10},
        {QStringLiteral("ui/causality"), 10},
        {QStringLiteral("ui/timeline"), 10},
        {QStringLiteral("ui/nodes"), 10},
        {QStringLiteral("ui/ring"), 10},
        {QStringLiteral("ui/inspector"), 10},
        {QStringLiteral("ui/forms"), 10},
        {QStringLiteral("ui/access"), 10},
        {QStringLiteral("ui/logs"), 10},
        {QStringLiteral("ui/restart"), 10},
        {QStringLiteral("ui/scenarios"), 10},
        {QStringLiteral("ui/clusters"), 10},
        {QStringLiteral("ui/pages"), 11},
        {QStringLiteral("ui/shell"), 12},
        {QStringLiteral("ui/replay"), 12},
        {QStringLiteral("app"), 13},
        {QStringLiteral("tests"), 14},
    };
    return list;
}

bool isOfTheWindow(const Room& room)
{
    return room.folder.startsWith(QLatin1String("ui/"));
}

std::optional<Room> roomOf(const QString& path)
{
    for (const Room& room : rooms()) {
        if (path.startsWith(room.folder + QLatin1Char('/'))) {
            return room;
        }
    }
    return std::nullopt;
}

Findings checkFloors(const SourceFile& file)
{
    if (!file.isCpp()) {
        return {};
    }
    const auto from = roomOf(file.path);
    if (!from) {
        return {{file.path, 0, QStringLiteral("no such room: give it a floor in tests/tidy/house.cpp")}};
    }
    Findings findings;
    const QStringList lines = file.linesWithoutComments();
    for (int i = 0; i < lines.size(); ++i) {
        const auto match = includePattern().match(lines.at(i));
        const QString included = match.captured(2);
        if (!match.hasMatch() || match.captured(1) == QLatin1String("<") || isGenerated(included)) {
            continue;
        }
        const QString problem = problemWith(*from, file.path, included);
        if (!problem.isEmpty()) {
            findings.append({file.path, i + 1, problem});
        }
    }
    return findings;
}

Findings checkHeadless(const SourceFile& file, const QString& qtHeaders)
{
    static const QRegularExpression headless(QStringLiteral("^(nodecore|app/(ringnode|ringctl|cli))/"));
    if (!file.isCpp() || !headless.match(file.path).hasMatch()) {
        return {};
    }
    Findings findings;
    const QStringList lines = file.linesWithoutComments();
    for (int i = 0; i < lines.size(); ++i) {
        const QString included = includePattern().match(lines.at(i)).captured(2);
        for (const char* module : {"QtGui", "QtWidgets", "QtCharts"}) {
            const QString folder = QLatin1String(module);
            const bool named = included.startsWith(folder + QLatin1Char('/'));
            const bool found =
                !included.isEmpty() && !included.contains(QLatin1Char('/')) &&
                QFile::exists(qtHeaders + QLatin1Char('/') + folder + QLatin1Char('/') + included);
            if (named || found) {
                findings.append({file.path, i + 1,
                                 QStringLiteral("<%1> is of %2: this must run on a server without a display")
                                     .arg(included, folder)});
            }
        }
    }
    return findings;
}

Findings checkPicture(const SourceFile& readme)
{
    Findings findings;
    for (const Room& room : rooms()) {
        if (isOfTheWindow(room) != readme.path.startsWith(QLatin1String("ui/"))) {
            continue;
        }
        const QString folder = room.folder.section(QLatin1Char('/'), -1) + QLatin1Char('/');
        if (!readme.text.contains(folder)) {
            findings.append({readme.path, 0, QStringLiteral("does not say what %1 is").arg(room.folder)});
        }
    }
    return findings;
}

} // namespace ringmaster::tidy
