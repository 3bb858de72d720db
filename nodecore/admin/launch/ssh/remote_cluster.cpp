// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/ssh/remote_cluster.h"

#include "nodecore/admin/servers/ssh/shell_words.h"
#include "nodecore/base/env/log_line.h"
#include "nodecore/client/snapshot_builder.h"
#include "nodecore/engine/membership/table/member.h"

#include <QCryptographicHash>
#include <QSet>
#include <QStandardPaths>
#include <QTimer>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds scriptTimeout{30};
constexpr std::chrono::milliseconds lookAgainAfter{500};
constexpr int mostLooksWhileStopping = 60; // half a minute or more
constexpr int highestPort = 65535;

// A folder that the scripts can use as it is: a shell does not expand "~" in quotes, but starts at home.
Result<QString> usableFolder(const QString& typed)
{
    QString folder = typed.trimmed();
    if (folder.startsWith("~/"_L1))
        folder.remove(0, 2);
    while (folder.size() > 1 && folder.endsWith(u'/'))
        folder.chop(1);
    const bool hasControls =
        std::any_of(folder.begin(), folder.end(), [](QChar c) { return c.unicode() < 0x20; });
    if (folder.isEmpty() || folder == u"/"_s || folder.startsWith(u'-') || folder.startsWith(u'~') ||
        hasControls)
        return failure(
            ErrorCode::Malformed,
            u"\"%1\" cannot be the folder. Use one such as ringmaster, which is below the account's home, "
            "or /srv/ringmaster."_s.arg(typed));
    return folder;
}

Result<void> checkSpec(const RemoteClusterSpec& spec)
{
    const auto count = static_cast<int>(spec.servers.size());
    if (count < 1 || count > RemoteCluster::maxNodes)
        return failure(ErrorCode::Malformed, u"Name 1 to %1 servers."_s.arg(RemoteCluster::maxNodes));
    if (!isValidNodeName(spec.cluster))
        return failure(
            ErrorCode::Malformed,
            u"The cluster's name can have 1 to 64 letters, digits, dots, underscores and hyphens."_s);
    if (spec.program.isEmpty() || spec.program.startsWith(u'-') || spec.program.startsWith(u'~'))
        return failure(ErrorCode::Malformed,
                       u"The program must be ringnode, or its whole path on the servers."_s);
    for (const int port : {spec.httpPort, spec.peerPort}) {
        if (port < 1 || port + count > highestPort)
            return failure(ErrorCode::Malformed, u"%1 cannot be the port of a node."_s.arg(port));
    }
    if (std::abs(spec.httpPort - spec.peerPort) < count)
        return failure(ErrorCode::Malformed,
                       u"The ports for clients and for nodes must be at least %1 apart."_s.arg(count));
    for (const QString& server : spec.servers) {
        if (auto valid = checkServer(server); !valid)
            return valid;
    }
    return {};
}

// Clusters with the same name on other servers, or in other folders, get authorities of their own.
QString authorityFolderOf(const RemoteNode& first)
{
    const QByteArray place = QString(first.server + u':' + first.folder).toUtf8();
    return u"%1/ringmaster/authorities/%2-%3"_s.arg(
        QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation), first.cluster,
        QString::fromLatin1(QCryptographicHash::hash(place, QCryptographicHash::Sha256).toHex().left(8)));
}

// Not every process that was found: the folder may hold another cluster's node.
bool mayBeStopped(const RemoteNodeState& state)
{
    return state.stage == RemoteNodeState::Stage::Serving || state.stage == RemoteNodeState::Stage::Starting;
}

// The node's own words, if its log ends with an error.
QString whyEnded(const RemoteNodeState& state, const QStringList& log)
{
    for (auto line = log.crbegin(); line != log.crend(); ++line) {
        const std::optional<LogLineParts> parts = readTextLine(*line);
        if (parts && parts->severity == Severity::Error)
            return u"%1 on %2 ended: %3"_s.arg(state.node.name, state.node.server, parts->text);
    }
    return u"%1 on %2 ended. The last lines of %3/node.log there are:\n%4"_s.arg(
        state.node.name, state.node.server, state.node.folder, log.isEmpty() ? u"(none)"_s : log.join(u'\n'));
}

} // namespace

Result<std::unique_ptr<RemoteCluster>> RemoteCluster::open(const RemoteClusterSpec& spec, Ssh ssh)
{
    if (auto valid = checkSpec(spec); !valid)
        return tl::make_unexpected(valid.error());
    const Result<QString> folder = usableFolder(spec.folder);
    if (!folder)
        return tl::make_unexpected(folder.error());
    const auto count = static_cast<int>(spec.servers.size());
    const QSet<QString> distinct(spec.servers.begin(), spec.servers.end());
    std::vector<RemoteNodeState> nodes;
    for (int i = 0; i < count; ++i) {
        const QString& server = spec.servers.at(i);
        const auto before = static_cast<int>(spec.servers.mid(0, i).count(server));
        RemoteNode node;
        node.server = server;
        node.name = u"n%1"_s.arg(i + 1);
        node.cluster = spec.cluster;
        node.folder = *folder + u'/' + node.name;
        node.program = spec.program;
        node.httpPort = spec.httpPort + before;
        node.peerPort = spec.peerPort + before;
        // N is for the founder of the cluster; one that exists keeps its own.
        node.arguments = {u"--keep-settings"_s, u"--replicas"_s, QString::number(std::min(3, count))};
        if (distinct.size() < count) // replicas of a key go to different servers first
            node.arguments += {u"--zone"_s, u"zone%1"_s.arg(spec.servers.indexOf(server) + 1)};
        nodes.push_back({node, Stage::Unchecked, {}, {}});
    }
    const QString authority = authorityFolderOf(nodes.front().node);
    return std::unique_ptr<RemoteCluster>(new RemoteCluster(std::move(nodes), std::move(ssh), authority));
}

RemoteCluster::RemoteCluster(std::vector<RemoteNodeState> nodes, Ssh ssh, const QString& authorityFolder)
    : m_nodes(std::move(nodes))
    , m_ssh(std::move(ssh))
    , m_authority(authorityFolder)
    , m_looks(m_nodes.size())
    , m_waits(m_nodes.size())
{}

bool RemoteCluster::isBusy() const
{
    return std::any_of(m_nodes.begin(), m_nodes.end(), [](const RemoteNodeState& state) {
        return state.stage == Stage::Checking || state.stage == Stage::Starting ||
               state.stage == Stage::Stopping;
    });
}

bool RemoteCluster::canStart() const
{
    const auto isAny = [this](Stage stage) {
        return std::any_of(m_nodes.begin(), m_nodes.end(),
                           [stage](const RemoteNodeState& state) { return state.stage == stage; });
    };
    return !m_starting && !isBusy() && isAny(Stage::Ready) && !isAny(Stage::Unchecked) &&
           (holdsData() || !isAny(Stage::Blocked));
}

bool RemoteCluster::canStop() const
{
    return std::any_of(m_nodes.begin(), m_nodes.end(), mayBeStopped);
}

bool RemoteCluster::holdsData() const
{
    return std::any_of(m_nodes.begin(), m_nodes.end(),
                       [](const RemoteNodeState& state) { return state.found.holdsData; });
}

QString RemoteCluster::commands() const
{
    const NodeCertificates placeholders{u"(the authority's certificate)"_s, u"(the node's certificate)"_s,
                                        u"(the node's key)"_s};
    QStringList texts;
    for (const RemoteNodeState& state : m_nodes) {
        if (state.stage == Stage::Ready)
            texts.append(shellCommand(QStringList(m_ssh.program) + sshArguments(m_ssh, state.node.server)) +
                         u" <<'END'\n"_s + startScript(state.node, placeholders) + u"END\n"_s);
    }
    return texts.join(u'\n');
}

QList<QUrl> RemoteCluster::urls() const
{
    QList<QUrl> urls;
    for (const RemoteNodeState& state : m_nodes) {
        if (state.stage != Stage::Serving)
            continue;
        urls.append(urlOfAddress(state.node.httpAddress()));
        // Earlier versions started nodes without TLS.
        if (!state.found.authority.isEmpty())
            urls.last().setScheme(u"https"_s);
    }
    return urls;
}

Result<CredentialFiles> RemoteCluster::rootFiles() const
{
    const QString own = m_authority.checksum();
    const bool isTrusted =
        !own.isEmpty() && std::ranges::any_of(m_nodes, [&own](const RemoteNodeState& state) {
            return state.stage == Stage::Serving && state.found.authority == own;
        });
    if (!isTrusted)
        return failure(ErrorCode::Foreign,
                       u"The authority of these nodes is not in %1."_s.arg(authorityFolder()));
    return m_authority.certifyRoot();
}

void RemoteCluster::check()
{
    if (isBusy())
        return;
    for (RemoteNodeState& state : m_nodes)
        state.stage = Stage::Checking;
    Q_EMIT changed();
    for (size_t i = 0; i < m_nodes.size(); ++i)
        look(i);
}

void RemoteCluster::look(size_t index)
{
    const RemoteNode& node = m_nodes[index].node;
    runOverSsh(m_ssh, node.server, lookScript(node), scriptTimeout, this,
               [this, index, look = ++m_looks[index]](const Result<QString>& output) {
                   if (look == m_looks[index])
                       take(index, output);
               });
}

void RemoteCluster::take(size_t index, const Result<QString>& output)
{
    RemoteNodeState& state = m_nodes[index];
    const Result<RemoteFindings> found = output.and_then(findingsFrom);
    if (!found)
        return setStage(index, state.stage == Stage::Checking ? Stage::Blocked : Stage::Failed,
                        found.error().message);
    state.found = *found;
    if (state.stage != Stage::Checking)
        return follow(index, *found);
    state.node.address = found->address;
    connectNodes();
    std::optional<QString> why = obstacle(state.node, *found);
    if (const QString other = misplaced(state); !why && !other.isEmpty())
        why = other;
    if (const QString foreign = foreignAuthority(state); !why && !foreign.isEmpty())
        why = foreign;
    setStage(index,
             why                ? Stage::Blocked
             : found->pid == 0  ? Stage::Ready
             : found->hasServed ? Stage::Serving
                                : Stage::Starting,
             why.value_or(QString()));
    if (state.stage == Stage::Starting)
        look(index);
}

// The order of the servers gives the nodes their names. In another order, all folders would look new, and an
// empty cluster would be founded beside the data.
QString RemoteCluster::misplaced(const RemoteNodeState& state) const
{
    if (state.found.holdsData)
        return {};
    for (const QString& neighbour : state.found.neighbours) {
        const QString name = neighbour.section(u' ', 0, 0);
        const bool isExpected =
            std::any_of(m_nodes.begin(), m_nodes.end(), [&](const RemoteNodeState& other) {
                return other.node.server == state.node.server && other.node.name == name;
            });
        if (!isExpected && neighbour.section(u' ', 1) == state.node.cluster)
            return u"%1 holds the data of %2, not of %3. List the servers in the same order as at the first "
                   "launch, or choose another folder."_s.arg(state.node.server, name, state.node.name);
    }
    return {};
}

// New certificates would shut out the node's peers and all users.
QString RemoteCluster::foreignAuthority(const RemoteNodeState& state) const
{
    const RemoteFindings& found = state.found;
    if (found.pid != 0 || !found.holdsData || found.authority.isEmpty() ||
        found.authority == m_authority.checksum())
        return {};
    return u"%1 on %2 trusts an authority that is not in %3. Copy the cluster's authority there from where "
           "the cluster was first launched. If it is lost, delete %4/tls on the server, and likewise for "
           "all other nodes."_s.arg(state.node.name, state.node.server, authorityFolder(), state.node.folder);
}

// Decides how a node goes on that starts or stops.
void RemoteCluster::follow(size_t index, const RemoteFindings& found)
{
    const Stage stage = m_nodes[index].stage;
    if (stage == Stage::Stopping && found.pid == 0)
        return setStage(index, Stage::Ready);
    if (stage == Stage::Starting && found.pid == 0)
        return setStage(index, Stage::Failed, whyEnded(m_nodes[index], found.log));
    if (stage == Stage::Starting && found.hasServed)
        return setStage(index, Stage::Serving);
    if (stage == Stage::Stopping && ++m_waits[index] > mostLooksWhileStopping)
        return setStage(
            index, Stage::Failed,
            u"%1 on %2 was asked to stop and still runs. Its log is %3/node.log there. To end it at "
            "once, run: kill -9 %4"_s.arg(m_nodes[index].node.name, m_nodes[index].node.server,
                                          m_nodes[index].node.folder, QString::number(found.pid)));
    Q_EMIT changed(); // its log may have grown
    QTimer::singleShot(lookAgainAfter, this, [this, index, before = m_looks[index]] {
        if (before == m_looks[index])
            look(index);
    });
}

// A node joins those before it, so the first one founds the cluster. If a node has lost its data, it must
// join those that still have theirs, and must not found another cluster.
void RemoteCluster::connectNodes()
{
    for (size_t i = 0; i < m_nodes.size(); ++i) {
        QStringList join;
        for (size_t other = 0; other < m_nodes.size(); ++other) {
            const RemoteNodeState& state = m_nodes[other];
            if (other != i && !state.node.address.isEmpty() && (other < i || state.found.holdsData))
                join.append(state.node.peerAddress());
        }
        m_nodes[i].node.join = join;
    }
}

void RemoteCluster::start()
{
    if (!canStart())
        return;
    m_starting = true;
    m_isFounding = !holdsData();
    startNext();
}

void RemoteCluster::startNext()
{
    const bool hasFounder = m_nodes.front().stage != Stage::Failed;
    for (size_t i = 0; i < m_nodes.size(); ++i) {
        if (m_nodes[i].stage == Stage::Starting && m_isFounding)
            return; // the next one follows when this one serves
        if (m_nodes[i].stage != Stage::Ready)
            continue;
        if (m_isFounding && !hasFounder)
            break; // there is no cluster to join
        start(i);
        if (m_isFounding)
            return;
    }
    m_starting = false;
}

void RemoteCluster::start(size_t index)
{
    setStage(index, Stage::Starting);
    const RemoteNode& node = m_nodes[index].node;
    const Result<NodeCertificates> certificates = m_authority.certify(node);
    if (!certificates) { // queued, because startNext() is running
        return QTimer::singleShot(0, this, [this, index, problem = certificates.error().message] {
            setStage(index, Stage::Failed, problem);
        });
    }
    runOverSsh(m_ssh, node.server, startScript(node, *certificates), scriptTimeout, this,
               [this, index](const Result<QString>& output) {
                   if (!output)
                       return setStage(index, Stage::Failed, output.error().message);
                   look(index);
               });
}

void RemoteCluster::stop()
{
    m_starting = false;
    for (size_t i = 0; i < m_nodes.size(); ++i) {
        if (mayBeStopped(m_nodes[i]))
            stop(i);
    }
}

void RemoteCluster::stop(size_t index)
{
    setStage(index, Stage::Stopping);
    const RemoteNode& node = m_nodes[index].node;
    runOverSsh(m_ssh, node.server, stopScript(node), scriptTimeout, this,
               [this, index](const Result<QString>& output) {
                   if (!output)
                       return setStage(index, Stage::Failed, output.error().message);
                   look(index);
               });
}

void RemoteCluster::setStage(size_t index, Stage stage, const QString& problem)
{
    m_waits[index] = 0;
    m_nodes[index].stage = stage;
    m_nodes[index].problem = problem;
    if (m_starting && (stage == Stage::Serving || stage == Stage::Failed))
        startNext();
    Q_EMIT changed();
}

} // namespace ringmaster
