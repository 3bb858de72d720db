// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/repo/tidy/house.h"

#include <QFile>
#include <QMap>
#include <QRegularExpression>

#include <algorithm>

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

// "engine" for nodecore/engine/ring/hash_ring.h; empty outside nodecore.
QString groupOf(const QString& path)
{
    return path.startsWith(QLatin1String("nodecore/")) ? path.section(QLatin1Char('/'), 1, 1) : QString();
}

// As nodecore/CMakeLists.txt links them. The linker cannot see the use of a header alone.
bool mayUse(const QString& group, const QString& other)
{
    using namespace Qt::StringLiterals;
    static const QMultiMap<QString, QString> uses{
        {u"engine"_s, u"base"_s},     {u"io"_s, u"engine"_s},       {u"protocol"_s, u"engine"_s},
        {u"server"_s, u"io"_s},       {u"server"_s, u"protocol"_s}, {u"client"_s, u"io"_s},
        {u"client"_s, u"protocol"_s}, {u"admin"_s, u"client"_s},    {u"lab"_s, u"admin"_s},
    };
    return group == other || std::ranges::any_of(uses.values(group),
                                                 [&](const QString& below) { return mayUse(below, other); });
}

// Of the programs, only ringnode has the server.
QString problemWithGroups(const QString& path, const QString& included)
{
    const QString from = groupOf(path);
    const QString to = groupOf(included);
    if (!from.isEmpty() && !to.isEmpty() && !mayUse(from, to)) {
        return QStringLiteral("the group %1 may not include %2: see nodecore/README.md").arg(from, included);
    }
    const bool mayServe = !from.isEmpty() || path.startsWith(QLatin1String("app/ringnode/")) ||
                          path.startsWith(QLatin1String("tests/"));
    if (to == QLatin1String("server") && !mayServe) {
        return QStringLiteral("only ringnode may include %1: put what clients share into nodecore/protocol")
            .arg(included);
    }
    return {};
}

// The HTTP API and the Redis port are one room, but only the host connects them.
bool reachesIntoRedisPort(const QString& path, const QString& included)
{
    const QLatin1String port("nodecore/server/api/resp/");
    return included.startsWith(port) && path.startsWith(QLatin1String("nodecore/server/")) &&
           !path.startsWith(port) && !path.startsWith(QLatin1String("nodecore/server/host/"));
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
                              "\"nodecore/<group>/<folder>/<file>.h\"")
            .arg(included);
    }
    if (QString problem = problemWithGroups(path, included); !problem.isEmpty()) {
        return problem;
    }
    if (reachesIntoRedisPort(path, included)) {
        return QStringLiteral(
                   "%1 belongs to the Redis port: put what HTTP shares with it into nodecore/server/modify")
            .arg(included);
    }
    const QString page = pageOf(included);
    if (to->folder == from.folder && !page.isEmpty() && page != pageOf(path)) {
        return QStringLiteral(
                   "%1 is another page's: pages know nothing of each other; put what they share into a "
                   "part, such as ui/widgets/nodes")
            .arg(included);
    }
    if (to->folder == from.folder || to->floor < from.floor) {
        return {};
    }
    if (to->floor > from.floor) {
        return QStringLiteral("%1 (floor %2) includes %3 of floor %4: a room may include lower floors only")
            .arg(from.folder, QString::number(from.floor), included, QString::number(to->floor));
    }
    // Every module of io/ and server/ may call the operating system.
    if (agreed(from.folder, to->folder) || to->folder == QLatin1String("nodecore/io/os")) {
        return {};
    }
    return QStringLiteral("%1 includes %2 of the same floor: put what they share on a lower floor, or agree "
                          "on it, with a reason, in tests/repo/tidy/house.cpp")
        .arg(from.folder, included);
}

} // namespace

// Neighbours on one floor, of which the first may include the second. The second stands before the first in
// rooms(), so no agreements close a circle.
namespace {

QList<Agreement> agreementsOfTheWindow()
{
    return {
        {QStringLiteral("ui/widgets/inspector"), QStringLiteral("ui/widgets/values"),
         QStringLiteral("the inspector shows the values of a key")},

        {QStringLiteral("ui/widgets/clocks"), QStringLiteral("ui/session"),
         QStringLiteral("a clock has the names and hues of the cluster's nodes")},
        {QStringLiteral("ui/widgets/forms"), QStringLiteral("ui/widgets/values"),
         QStringLiteral("the Write form takes a value from a file")},
        {QStringLiteral("ui/widgets/scene"), QStringLiteral("ui/widgets/ring"),
         QStringLiteral("the nodes of a scene stand inside the ring")},
        {QStringLiteral("ui/widgets/slides"), QStringLiteral("ui/widgets/ring"),
         QStringLiteral("a slide shows the same ring")},
        {QStringLiteral("ui/widgets/slides"), QStringLiteral("ui/widgets/scene"),
         QStringLiteral("a slide is a scene that stands still")},
        {QStringLiteral("ui/flows/present"), QStringLiteral("ui/widgets/slides"),
         QStringLiteral("a presentation is a row of slides")},
        {QStringLiteral("ui/flows/present"), QStringLiteral("ui/flows/scenarios"),
         QStringLiteral("a presented story is the run of a script")},
        {QStringLiteral("ui/flows/clusters"), QStringLiteral("ui/widgets/forms"),
         QStringLiteral("the forms of the start screen have the same fields and buttons")},
        {QStringLiteral("ui/flows/servers"), QStringLiteral("ui/widgets/forms"),
         QStringLiteral("the forms of jobs have the same fields")},
        {QStringLiteral("ui/flows/clusters"), QStringLiteral("ui/widgets/settings"),
         QStringLiteral("a new cluster gets its nodes' settings")},
        {QStringLiteral("ui/flows/servers"), QStringLiteral("ui/widgets/settings"),
         QStringLiteral("a job changes the nodes' settings")},
        {QStringLiteral("ui/flows/alerts"), QStringLiteral("ui/widgets/forms"),
         QStringLiteral("the dialog of the alerts has the same fields")},
        {QStringLiteral("ui/flows/servers"), QStringLiteral("ui/widgets/confirm"),
         QStringLiteral("pausing an upgrade is confirmed")},
        {QStringLiteral("ui/flows/restart"), QStringLiteral("ui/widgets/confirm"),
         QStringLiteral("restarting a production cluster is confirmed")},
        {QStringLiteral("ui/flows/access"), QStringLiteral("ui/widgets/forms"),
         QStringLiteral("the form to sign in has the same fields and buttons")},
        {QStringLiteral("ui/flows/bulk"), QStringLiteral("ui/widgets/confirm"),
         QStringLiteral("deleting many keys is confirmed")},
        {QStringLiteral("ui/widgets/command"), QStringLiteral("ui/session"),
         QStringLiteral("a command names the window's cluster and user")},
        {QStringLiteral("ui/widgets/editor"), QStringLiteral("ui/widgets/values"),
         QStringLiteral("the editor edits the value of its key")},
        {QStringLiteral("ui/widgets/editor"), QStringLiteral("ui/widgets/merge"),
         QStringLiteral("a key that has changed meanwhile is merged")},
        {QStringLiteral("ui/widgets/editor"), QStringLiteral("ui/widgets/confirm"),
         QStringLiteral("the editor guards its draft")},
        {QStringLiteral("ui/widgets/forms"), QStringLiteral("ui/widgets/confirm"),
         QStringLiteral("the forms guard their drafts")},
        {QStringLiteral("ui/widgets/updates"), QStringLiteral("ui/widgets/confirm"),
         QStringLiteral("the dialog of a member or a field guards its draft")},
        {QStringLiteral("ui/widgets/merge"), QStringLiteral("ui/widgets/values"),
         QStringLiteral("the merge shows and edits whole values")},
        {QStringLiteral("ui/widgets/editor"), QStringLiteral("ui/widgets/inspector"),
         QStringLiteral("the editor shows the copies and the history of its key")},
        {QStringLiteral("ui/widgets/editor"), QStringLiteral("ui/widgets/forms"),
         QStringLiteral("the editor checks a key's name as the forms do")},
        {QStringLiteral("ui/widgets/updates"), QStringLiteral("ui/widgets/values"),
         QStringLiteral("a member or a field is edited like a value")},
        {QStringLiteral("ui/widgets/editor"), QStringLiteral("ui/widgets/updates"),
         QStringLiteral("the editor updates a counter, a set or a map")},
        {QStringLiteral("ui/widgets/forms"), QStringLiteral("ui/widgets/updates"),
         QStringLiteral("the Update form has the same fields")},
        {QStringLiteral("ui/widgets/inspector"), QStringLiteral("ui/widgets/updates"),
         QStringLiteral("the inspector names the kind of a value")},
        {QStringLiteral("ui/widgets/merge"), QStringLiteral("ui/widgets/updates"),
         QStringLiteral("the merge names the kind of each version")},
        {QStringLiteral("ui/replay"), QStringLiteral("ui/shell"),
         QStringLiteral("the window of a replay has the same theme button and sheet of keys")},
    };
}

} // namespace

const QList<Agreement>& agreements()
{
    static const QList<Agreement> list =
        QList<Agreement>{
            {QStringLiteral("nodecore/engine/ring"), QStringLiteral("nodecore/base/env"),
             QStringLiteral("tokens are chosen with a Random that is handed in")},
            {QStringLiteral("nodecore/engine/version"), QStringLiteral("nodecore/base/env"),
             QStringLiteral("stamps come from a Clock that is handed in")},
            {QStringLiteral("nodecore/engine/wire"), QStringLiteral("nodecore/engine/storage"),
             QStringLiteral("messages carry what a Store holds")},
            {QStringLiteral("nodecore/engine/ring"), QStringLiteral("nodecore/engine/version"),
             QStringLiteral("strict keys are available with a majority")},
            {QStringLiteral("nodecore/engine/node"), QStringLiteral("nodecore/engine/strict"),
             QStringLiteral("a Node has strict keys")},
            {QStringLiteral("nodecore/engine/node"), QStringLiteral("nodecore/engine/index"),
             QStringLiteral("a Node has an index")},
            {QStringLiteral("nodecore/engine/index"), QStringLiteral("nodecore/engine/strict"),
             QStringLiteral("a range has the keys of open votes")},
            {QStringLiteral("nodecore/engine/membership/table"), QStringLiteral("nodecore/engine/wire"),
             QStringLiteral("a member table is at most as large as a message can carry")},
            {QStringLiteral("nodecore/engine/membership"), QStringLiteral("nodecore/engine/membership/swim"),
             QStringLiteral("a Membership has a failure detector")},
            {QStringLiteral("nodecore/engine/membership"), QStringLiteral("nodecore/engine/membership/rules"),
             QStringLiteral("a Membership carries out what rules/ decides")},
            {QStringLiteral("nodecore/io/sqlite"), QStringLiteral("nodecore/io/files"),
             QStringLiteral("a store's folder has files besides the database")},
            {QStringLiteral("nodecore/io/tls"), QStringLiteral("nodecore/io/files"),
             QStringLiteral("an authority writes keys and certificates")},
            {QStringLiteral("nodecore/io/tls"), QStringLiteral("nodecore/io/stream"),
             QStringLiteral("an encrypted connection is a stream over a stream")},
            {QStringLiteral("nodecore/io/peer"), QStringLiteral("nodecore/io/stream"),
             QStringLiteral("links between members are streams")},
            {QStringLiteral("nodecore/server/http"), QStringLiteral("nodecore/io/stream"),
             QStringLiteral("clients' connections are streams")},
            {QStringLiteral("nodecore/server/access"), QStringLiteral("nodecore/io/stream"),
             QStringLiteral("a stream knows its client's certificate")},
            {QStringLiteral("nodecore/server/http"), QStringLiteral("nodecore/server/access"),
             QStringLiteral("every request has a principal")},
            {QStringLiteral("nodecore/server/modify"), QStringLiteral("nodecore/server/access"),
             QStringLiteral("an update has the rights of its client")},
            {QStringLiteral("nodecore/server/modify"), QStringLiteral("nodecore/io/stream"),
             QStringLiteral("an update begins by the clock of the ports")},
            {QStringLiteral("nodecore/server/kafka"), QStringLiteral("nodecore/server/modify"),
             QStringLiteral("a record has the value that a reader of one value gets")},
            {QStringLiteral("nodecore/server/telemetry"), QStringLiteral("nodecore/io/stream"),
             QStringLiteral("receivers of metrics and of the log have addresses")},
            {QStringLiteral("nodecore/server/kafka"), QStringLiteral("nodecore/io/stream"),
             QStringLiteral("brokers have addresses")},
            {QStringLiteral("nodecore/server/telemetry"), QStringLiteral("nodecore/io/tls"),
             QStringLiteral("a syslog server may have an intermediate authority")},
            {QStringLiteral("nodecore/io/httpclient"), QStringLiteral("nodecore/io/tls"),
             QStringLiteral("clients read the same files as nodes")},
            {QStringLiteral("nodecore/io/httpclient"), QStringLiteral("nodecore/io/stream"),
             QStringLiteral("clients resolve host names as nodes do")},
            {QStringLiteral("nodecore/server/host"), QStringLiteral("nodecore/server/health"),
             QStringLiteral("a NodeHost has its HealthServices")},
            {QStringLiteral("nodecore/server/api"), QStringLiteral("nodecore/server/web"),
             QStringLiteral("the routes of the web page check the client, then call Qt HttpServer")},
            {QStringLiteral("nodecore/admin/backup"), QStringLiteral("nodecore/admin/bulk"),
             QStringLiteral("a restore prunes with a DeleteJob, and retries as one")},
            {QStringLiteral("nodecore/server/kafka"), QStringLiteral("nodecore/io/tls"),
             QStringLiteral("a broker's certificate is checked with the system's authorities")},
            {QStringLiteral("nodecore/admin/health"), QStringLiteral("nodecore/admin/servers"),
             QStringLiteral("the manager adds what it sees on the servers to the nodes' findings")},
            {QStringLiteral("nodecore/lab/check"), QStringLiteral("nodecore/admin/bulk"),
             QStringLiteral("a check removes its keys with a KeyRemover")},
            {QStringLiteral("nodecore/lab/scenario"), QStringLiteral("nodecore/admin/launch/local"),
             QStringLiteral("a script may run on a local cluster of its own")},
        } +
        agreementsOfTheWindow();
    return list;
}

static QList<Room> roomsOfCore()
{
    return {
        {QStringLiteral("nodecore/base"), 0},
        {QStringLiteral("nodecore/base/env"), 1},
        {QStringLiteral("nodecore/engine/version"), 1},
        {QStringLiteral("nodecore/engine/ring"), 1},
        {QStringLiteral("nodecore/lab/check/history"), 1},
        {QStringLiteral("nodecore/lab/staleness"), 1},
        {QStringLiteral("nodecore/engine/storage"), 2},
        {QStringLiteral("nodecore/engine/wire"), 2},
        {QStringLiteral("nodecore/engine/membership/table"), 2},
        {QStringLiteral("nodecore/engine/membership/swim"), 3},
        {QStringLiteral("nodecore/engine/membership/rules"), 3},
        {QStringLiteral("nodecore/engine/membership"), 3},
        {QStringLiteral("nodecore/engine/request"), 3},
        {QStringLiteral("nodecore/engine/repair"), 3},
        {QStringLiteral("nodecore/engine/strict"), 4},
        {QStringLiteral("nodecore/engine/index"), 4},
        {QStringLiteral("nodecore/engine/storage/restore"), 3},
        {QStringLiteral("nodecore/engine/storage/changelog"), 3},
        {QStringLiteral("nodecore/engine/node"), 4},
        {QStringLiteral("nodecore/protocol"), 4},
        {QStringLiteral("nodecore/io/os"), 5},
        {QStringLiteral("nodecore/io/eventloop"), 5},
        {QStringLiteral("nodecore/io/files"), 5},
        {QStringLiteral("nodecore/io/sqlite"), 5},
        {QStringLiteral("nodecore/io/stream"), 5},
        {QStringLiteral("nodecore/io/tls"), 5},
        {QStringLiteral("nodecore/io/peer"), 5},
        {QStringLiteral("nodecore/server/access"), 5},
        {QStringLiteral("nodecore/server/http"), 5},
        {QStringLiteral("nodecore/server/modify"), 5},
        {QStringLiteral("nodecore/io/httpclient"), 5},
        {QStringLiteral("nodecore/server/telemetry"), 5},
        {QStringLiteral("nodecore/server/kafka"), 5},
        {QStringLiteral("nodecore/lab/recording"), 5},
        {QStringLiteral("nodecore/server/web"), 6},
        {QStringLiteral("nodecore/server/api"), 6},
        {QStringLiteral("nodecore/client"), 6},
        {QStringLiteral("nodecore/server/discovery"), 6},
        {QStringLiteral("nodecore/server/alerts"), 6},
        {QStringLiteral("nodecore/lab/bench"), 6},
        {QStringLiteral("nodecore/lab/recording/recorder"), 7},
        {QStringLiteral("nodecore/admin/bulk"), 7},
        {QStringLiteral("nodecore/admin/backup"), 7},
        {QStringLiteral("nodecore/admin/bundle"), 7},
        {QStringLiteral("nodecore/admin/changes"), 7},
        {QStringLiteral("nodecore/lab/check"), 7},
        {QStringLiteral("nodecore/server/health"), 7},
        {QStringLiteral("nodecore/server/host"), 7},
        {QStringLiteral("nodecore/admin/launch"), 6},
        {QStringLiteral("nodecore/admin/launch/local"), 7},
        {QStringLiteral("nodecore/admin/rolling"), 7},
        {QStringLiteral("nodecore/admin/servers"), 8},
        {QStringLiteral("nodecore/admin/health"), 8},
        {QStringLiteral("nodecore/admin/proxy"), 7},
        {QStringLiteral("nodecore/lab/scenario"), 7},
    };
}

const QList<Room>& rooms()
{
    static const QList<Room> list = roomsOfCore() + QList<Room>{
                                                        {QStringLiteral("ui/theme"), 8},
                                                        {QStringLiteral("ui/session"), 9},
                                                        {QStringLiteral("ui/widgets/command"), 9},
                                                        {QStringLiteral("ui/widgets/clocks"), 9},
                                                        {QStringLiteral("ui/widgets/cards"), 10},
                                                        {QStringLiteral("ui/widgets/confirm"), 10},
                                                        {QStringLiteral("ui/flows/changes"), 10},
                                                        {QStringLiteral("ui/widgets/values"), 10},
                                                        {QStringLiteral("ui/widgets/updates"), 10},
                                                        {QStringLiteral("ui/widgets/causality"), 10},
                                                        {QStringLiteral("ui/widgets/timeline"), 10},
                                                        {QStringLiteral("ui/widgets/nodes"), 10},
                                                        {QStringLiteral("ui/widgets/ring"), 10},
                                                        {QStringLiteral("ui/widgets/inspector"), 10},
                                                        {QStringLiteral("ui/widgets/forms"), 10},
                                                        {QStringLiteral("ui/widgets/merge"), 10},
                                                        {QStringLiteral("ui/widgets/editor"), 10},
                                                        {QStringLiteral("ui/widgets/settings"), 10},
                                                        {QStringLiteral("ui/flows/access"), 10},
                                                        {QStringLiteral("ui/flows/alerts"), 10},
                                                        {QStringLiteral("ui/flows/logs"), 10},
                                                        {QStringLiteral("ui/flows/manual"), 10},
                                                        {QStringLiteral("ui/flows/restart"), 10},
                                                        {QStringLiteral("ui/flows/scenarios"), 10},
                                                        {QStringLiteral("ui/flows/clusters"), 10},
                                                        {QStringLiteral("ui/flows/servers"), 10},
                                                        {QStringLiteral("ui/widgets/scene"), 10},
                                                        {QStringLiteral("ui/widgets/slides"), 10},
                                                        {QStringLiteral("ui/flows/present"), 10},
                                                        {QStringLiteral("ui/flows/samples"), 10},
                                                        {QStringLiteral("ui/flows/bulk"), 10},
                                                        {QStringLiteral("ui/pages"), 11},
                                                        {QStringLiteral("ui/shell"), 12},
                                                        {QStringLiteral("ui/replay"), 12},
                                                        {QStringLiteral("app"), 13},
                                                        {QStringLiteral("tests"), 14},
                                                    };
    return list;
}

std::optional<Room> roomOf(const QString& path)
{
    std::optional<Room> innermost;
    for (const Room& room : rooms()) {
        if (path.startsWith(room.folder + QLatin1Char('/')) &&
            (!innermost || room.folder.size() > innermost->folder.size())) {
            innermost = room;
        }
    }
    return innermost;
}

Findings checkFloors(const SourceFile& file)
{
    if (!file.isCpp()) {
        return {};
    }
    const auto from = roomOf(file.path);
    if (!from) {
        return {{file.path, 0, QStringLiteral("no such room: give it a floor in tests/repo/tidy/house.cpp")}};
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
    static const QRegularExpression headless(
        QStringLiteral("^(nodecore|app/(ringnode|ringctl|ringpack|common))/"));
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

} // namespace ringmaster::tidy
