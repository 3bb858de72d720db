// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/node_program.h"

#include "app/ringnode/reload_signal.h"
#include "app/ringnode/service_status.h"
#include "app/ringnode/start_check.h"
#include "app/ringnode/stop_signals.h"
#include "app/ringnode/systemd/long_step.h"
#include "nodecore/engine/node/data_folder.h"
#include "nodecore/engine/wire/hello.h"
#include "nodecore/io/files/file_system.h"
#include "nodecore/io/sqlite/damage/rebuild.h"
#include "nodecore/io/sqlite/set_aside.h"
#include "nodecore/server/health/process_stats.h"
#include "nodecore/server/host/stores/set_aside_reader.h"
#include "nodecore/server/host/system_random.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QDir>
#include <QRegularExpression>
#include <QStorageInfo>

namespace ringmaster {

namespace {

// How long all members must refuse this node before it gives up. After a kill and a quick restart, members
// may refuse it for a moment because they still see the previous process.
constexpr std::chrono::seconds refusalPatience{10};
// How often suppressed repeats are checked and written.
constexpr std::chrono::seconds logInterval{10};
// How long systemd waits for the node to serve before the node counts as started anyway.
constexpr std::chrono::seconds readyWithin{5};

// Logs each tenth of the upgrade of a store.
std::function<bool(int)> upgradeLogger(Log& log)
{
    return [&log, logged = -1](int percent) mutable {
        if (std::exchange(logged, percent / 10) != percent / 10) {
            log.write({Severity::Info,
                       percent < 100 ? "store-migrating" : "store-migrated",
                       QStringLiteral("the store has moved {percent} % of the slots into segments"),
                       {{"percent", percent}}});
        }
        return true;
    };
}

void warnOfNetworkFileSystem(const QString& folder, Log& log)
{
    const QByteArray type = QStorageInfo(folder).fileSystemType();
    if (isNetworkFileSystem(type))
        log.write({Severity::Warning,
                   "network-file-system",
                   QStringLiteral("the data folder is on {type}, where SQLite cannot rely on locks and "
                                  "syncs: data may be lost or damaged. Use a local disk or a block device"),
                   {{"type", QString::fromLatin1(type)}}});
}

// Together shorter than the 10 s after which a supervisor kills a node.
constexpr std::chrono::seconds drainTimeout{6}; // longer than a request's default deadline
constexpr std::chrono::seconds releaseTimeout{2};
constexpr std::chrono::milliseconds drainCheckInterval{5};

} // namespace

NodeProgram::NodeProgram(cli::NodeOptions options, QStringList arguments, cli::EventLog log,
                         Telemetry& telemetry)
    : m_options(std::move(options))
    , m_arguments(std::move(arguments))
    , m_log(std::move(log))
    , m_telemetry(telemetry)
{
    m_options.store.upgrading = upgradeLogger(m_log);
    m_refusalTimer.setSingleShot(true);
    m_refusalTimer.setInterval(refusalPatience);
    connect(&m_refusalTimer, &QTimer::timeout, this, &NodeProgram::giveUpIfStillRefused);
}

NodeProgram::~NodeProgram()
{
    close();
}

NodeExitCode NodeProgram::run()
{
    NodeExitCode code = runUntilStopped();
    m_log.writeAllRepeats();
    if (m_next && code == NodeExitCode::Ok && !StopSignals::wasStopAsked()) {
        m_telemetry.flush();
        code = refuse(NodeExitCode::Other, m_next->execute());
    }
    LogEntry stopped{Severity::Info, "stopped", {}, {{"exit_code", static_cast<int>(code)}}};
    if (m_foundDamage)
        stopped.fields.emplace_back("store", QStringLiteral("damaged"));
    m_log.write(stopped);
    return code;
}

NodeExitCode NodeProgram::runUntilStopped()
{
    const ReloadSignal hangUp([this] {
        if (m_host)
            m_host->reloadTls();
    });
    // A mistake in the options should not leave a data folder behind.
    if (const auto obstacle = findStartObstacle(m_options, Ports::MayBeTaken, m_log))
        return refuse(obstacle->code, obstacle->error);
    if (const auto failed = openStore())
        return *failed;
    warnOfNetworkFileSystem(m_options.store.directory, m_log);
    StopSignals signals_;
    connect(&signals_, &StopSignals::stopAsked, this, [this] {
        m_log.write({Severity::Info, "stopping"});
        drainAndStop();
    });
    if (const auto failed = m_options.rejoin && !m_hasUsedRejoin ? rejoin() : serve())
        return *failed;
    QTimer logTimer;
    connect(&logTimer, &QTimer::timeout, this, [this] { m_log.writeDueRepeats(); });
    logTimer.start(logInterval);
    cli::ServiceNotifier service([this] { return serviceStatusOf(m_host.get()); }, readyWithin);
    connect(&signals_, &StopSignals::stopAsked, this, [&service] { service.reportStopping(); });
    const auto code = static_cast<NodeExitCode>(QCoreApplication::exec());
    const cli::LongStep step(QStringLiteral("Closing the data folder"));
    close(); // while signals are still caught
    return code;
}

std::optional<NodeExitCode> NodeProgram::openStore()
{
    const cli::LongStep step(QStringLiteral("Opening the data folder"));
    auto opened = m_recovery.open();
    if (!opened)
        return refuse(NodeExitCode::DataRefused, opened.error());
    m_hasUsedRejoin = opened->hasUsedRejoin || m_recovery.rebuilds() > 0;
    useStore(std::move(opened->store));
    return std::nullopt;
}

void NodeProgram::useStore(std::unique_ptr<SqliteStore> store)
{
    m_store = std::move(store);
    for (const LogEntry& entry : logEntriesOf(m_store->openingReport()))
        m_log.write(entry);
}

std::optional<NodeExitCode> NodeProgram::serve()
{
    m_options.host.http.store = [this] {
        StoreCounters counters = m_store ? m_store->counters() : StoreCounters();
        counters.rebuilds = m_recovery.rebuilds();
        return counters;
    };
    m_options.host.http.process = [folder = m_options.store.directory] { return processStats(folder); };
    m_options.host.http.outboxes = [this] { return m_telemetry.stats(); };
    m_options.host.dataFolder = m_options.store.directory;
    m_options.host.http.log = &m_log.recent();
    m_options.host.restart = std::bind_front(&NodeProgram::restartIfPossible, this);
    auto host = NodeHost::create(m_addressesBeforeRebuild
                                     ? cli::restartOptions(m_options.host, *m_addressesBeforeRebuild)
                                     : m_options.host,
                                 *m_store, m_log);
    if (!host) {
        const ErrorCode code = host.error().code;
        const bool isAddress = code == ErrorCode::Unavailable;
        const bool isUsage = code == ErrorCode::Malformed;
        return refuse(isAddress ? NodeExitCode::AddressRefused
                      : isUsage ? NodeExitCode::Usage
                                : NodeExitCode::DataRefused,
                      host.error());
    }
    m_host = std::move(*host);
    m_telemetry.observe(*m_host);
    logAddresses();
    if (m_options.host.faultInjection)
        m_log.write({Severity::Warning, "fault-injection",
                     QStringLiteral(
                         "FAULT INJECTION IS ENABLED: every client of the HTTP address can cut links, fill "
                         "the disk and pause this node. Do not store data that matters.")});
    watch();
    m_host->start();
    return std::nullopt;
}

void NodeProgram::logAddresses()
{
    const NodeConfig& told = m_host->node().config();
    LogEntry entry{Severity::Info,
                   "listening",
                   {},
                   {{"http", m_host->httpAddress()},
                    {"peer", m_host->peerAddress()},
                    {"advertised_http", told.httpAddress},
                    {"advertised_peer", told.peerAddress},
                    {"cluster", told.cluster},
                    {"data", m_options.store.directory}}};
    if (const QString avro = m_host->avroAddress(); !avro.isEmpty())
        entry.fields.push_back({"avro", avro});
    if (const QString redis = m_host->redisAddress(); !redis.isEmpty())
        entry.fields.push_back({"redis", redis});
    m_log.write(entry);
}

NodeExitCode NodeProgram::refuse(NodeExitCode code, const Error& error)
{
    const bool isAboutStore = code == NodeExitCode::DataRefused || code == NodeExitCode::StoreFailed;
    m_foundDamage = isAboutStore && error.code == ErrorCode::Damaged;
    // The remedies apply only to a store that does not open.
    if (m_foundDamage && m_store)
        (void)condemnStore(m_options.store.directory, error.message);
    m_log.write({Severity::Error, "refused",
                 m_foundDamage ? error.message + u' ' + m_recovery.advice() : error.message});
    return code;
}

void NodeProgram::watch()
{
    connect(m_host.get(), &NodeHost::serving, this, [this] {
        m_log.write({Severity::Info, "serving", {}, {{"http", m_host->httpAddress()}}});
    });
    const auto shareCache = [this] {
        m_store->setCacheBytes(
            std::max(m_options.store.cacheBytes / m_host->nodesOnThisMachine(), m_options.leastCacheBytes));
    };
    shareCache();
    connect(m_host.get(), &NodeHost::ringChanged, m_host.get(), shareCache, Qt::QueuedConnection);
    connect(m_host.get(), &NodeHost::removed, this, &NodeProgram::onRemoved);
    connect(m_host.get(), &NodeHost::storeRejected, this, &NodeProgram::followStoreVerdict,
            Qt::QueuedConnection);
    connect(m_host.get(), &NodeHost::storeFailed, this, [this] { stop(NodeExitCode::StoreFailed); });
    connect(m_host.get(), &NodeHost::storeDamaged, this, [this] {
        m_recovery.awaitMomentToRebuild(*m_host, [this] {
            m_drainsToRebuild = true;
            drainAndStop();
        });
    });
    connect(m_host.get(), &NodeHost::storeRuined, this, &NodeProgram::rebuildRuinedStore,
            Qt::QueuedConnection);
    connect(m_host.get(), &NodeHost::refused, this, &NodeProgram::onRefused);
}

// The peer addresses of up to three READY members.
QString NodeProgram::joinAddresses() const
{
    constexpr qsizetype enough = 3;
    QStringList members;
    for (const MemberView& view : m_host->node().status().members().members) {
        if (view.member.state == MemberState::Ready && members.size() < enough)
            members.append(view.member.peerAddress);
    }
    return members.isEmpty() ? QStringLiteral("HOST:PORT") : members.join(QLatin1Char(','));
}

// The command line of this process with --rejoin added, quoted for a shell.
QString NodeProgram::rejoinCommand() const
{
    static const QRegularExpression special(QStringLiteral("[^A-Za-z0-9_./:,=@%+-]"));
    QStringList words = QCoreApplication::arguments().mid(1);
    words.removeAll(QStringLiteral("--rejoin=false")); // a restart has added it
    if (words.filter(QRegularExpression(QStringLiteral("^--join(=|$)"))).isEmpty())
        words += {QStringLiteral("--join"), joinAddresses()};
    for (QString& word : words) {
        if (word.isEmpty() || word.contains(special))
            word = u'\'' + word.replace(u'\'', QStringLiteral("'\\''")) + u'\'';
    }
    return QStringLiteral("ringnode --rejoin ") + words.join(u' ');
}

// A removed node ends: it could only forward requests, and would look like a failed member.
void NodeProgram::onRemoved()
{
    if (m_joinsAgainWhenRemoved)
        return QTimer::singleShot(0, this, &NodeProgram::joinAgainNow);
    const NodeConfig& config = m_host->node().config();
    const quint64 left = m_store->totals().objects;
    const QString what = left == 0
                             ? QStringLiteral("The current owners hold all its data")
                             : QStringLiteral("The cluster no longer waits for its data, so the %1 keys that "
                                              "only this node may hold stay in its data folder")
                                   .arg(left);
    m_log.write({Severity::Error, "removed",
                 QStringLiteral("%1 was removed from the cluster %2 and stops. %3. To join again, start it "
                                "once with --rejoin: %4")
                     .arg(config.name, config.cluster, what, rejoinCommand())});
    stop(NodeExitCode::Removed);
}

void NodeProgram::onRefused(const QString& address, const Refusal& why)
{
    if (m_options.host.discovery && why.code == ErrorCode::Foreign)
        return; // the registry has listed a node of another cluster; the transport has logged that
    m_refusal = QStringLiteral("%1: %2").arg(address, why.message);
    if (why.code == ErrorCode::Malformed) // the node's own settings are wrong: waiting does not help
        return giveUpIfStillRefused();
    if (!m_refusalTimer.isActive())
        m_refusalTimer.start();
}

// A node that already is a member keeps running: the others may accept it after an upgrade or a change of
// settings. Meanwhile it refuses clients and reports the reason in /health (Node::refusalOfClients).
void NodeProgram::giveUpIfStillRefused()
{
    const MemberState state = m_host->node().status().state();
    const bool isMember = state == MemberState::Ready || state == MemberState::Leaving;
    if (isMember || m_host->linkCount() > 0)
        return;
    m_log.write(
        {Severity::Error, "refused-by-cluster",
         QStringLiteral("giving up: no member accepts this node. The last refusal: %1").arg(m_refusal)});
    stop(NodeExitCode::RefusedByCluster);
}

void NodeProgram::stop(NodeExitCode code)
{
    m_drainTimer.stop(); // its code must not replace that of a failure
    QCoreApplication::exit(static_cast<int>(code));
}

// Closes the links first, so that no peer waits while the store closes. The node goes last, because the
// store's last commits call back into the node.
void NodeProgram::close()
{
    if (m_host)
        m_host->closeLinks();
    if (m_store && m_host)
        m_store->close();
    m_host.reset();
    m_store.reset();
}

// ---- replacing the store, when the members reject it or a removed node joins again ------------------------

Result<QString> NodeProgram::replaceStore(WriteBatch batch)
{
    m_refusalTimer.stop();
    m_store->close(); // before the host, as in close()
    m_host.reset();
    m_store.reset();
    auto folder = setStoreAside(m_options.store.directory);
    if (!folder)
        return folder;
    auto store = SqliteStore::open(m_options.store);
    if (!store)
        return std::unexpected(store.error());
    m_store = std::move(*store);
    m_store->write(std::move(batch),
                   [](const Result<void>&) {}); // committed before anything that serve() writes
    return folder;
}

void NodeProgram::followStoreVerdict()
{
    if (!m_host || m_drainTimer.isActive())
        return;
    const auto remembered = recall(*m_store);
    if (!remembered)
        return stop(refuse(NodeExitCode::DataRefused, remembered.error()));
    if (m_host->node().storeVerdict() == StoreVerdict::Stop)
        return stop(refuse(NodeExitCode::DataRefused,
                           claimedStoreError(remembered->standing, m_options.host.node.name)));
    if (const auto failed = serveFromSuccessor(*remembered))
        stop(*failed);
}

std::optional<NodeExitCode> NodeProgram::serveFromSuccessor(const Remembered& old)
{
    const bool isDiscarded = m_host && m_host->node().storeVerdict() == StoreVerdict::Discard &&
                             recordsOfClientsIn(*m_store) == quint64{0};
    SystemRandom random;
    const auto folder = replaceStore(successorOf(old, random));
    if (!folder)
        return refuse(NodeExitCode::DataRefused, folder.error());
    if (isDiscarded) {
        QDir(*folder).removeRecursively();
        m_log.write(
            {Severity::Warning,
             "founding-undone",
             QStringLiteral("this node has founded a cluster, but the cluster of the node at {member} has "
                            "it as a member: it has lost its disk. It has taken no writes, and joins that "
                            "cluster again"),
             {{"member", old.standing.claimantAddress}}});
    } else {
        m_log.write({Severity::Warning,
                     "copy-set-aside",
                     QStringLiteral("this node has set its data aside, and gets the cluster's data from the "
                                    "members. \"ringctl cluster merge {node}\" merges the folder back"),
                     {{"node", m_options.host.node.name}, {"folder", *folder}}});
    }
    return serve();
}

Identity NodeProgram::identityIn(const Remembered& remembered) const
{
    const NodeConfig& config = m_options.host.node;
    return {config.cluster, config.name, config.partitioner,
            remembered.identity ? remembered.identity->generation : 0};
}

std::optional<NodeExitCode> NodeProgram::rejoin()
{
    const auto remembered = recall(*m_store);
    if (!remembered)
        return refuse(NodeExitCode::DataRefused, remembered.error());
    const Identity identity = identityIn(*remembered);
    const bool isWithheld = remembered->standing.isClaimed || remembered->standing.isOutdated;
    if (isWithheld && checkIdentity(remembered->identity, identity)) {
        m_joinsAgainWhenRemoved = true; // an outdated store cannot have learned of a removal
        return serveFromSuccessor(*remembered);
    }
    if (const auto generation = generationToRejoin(*remembered, identity); !generation)
        return refuse(NodeExitCode::DataRefused, generation.error());
    const Member* removed = remembered->members.find(nodeIdFor(identity.name, identity.generation));
    if (!removed->mayGiveBack)
        return joinAgain(*remembered);
    m_log.write({Severity::Warning, "gives-back-before-rejoining",
                 QStringLiteral("%1 was removed from the cluster: it hands its data to the current owners, "
                                "then joins again as a new member")
                     .arg(identity.name)});
    m_joinsAgainWhenRemoved = true;
    return serve();
}

// Creates a store with the next generation of the node's name, and therefore a new node id.
std::optional<NodeExitCode> NodeProgram::joinAgain(const Remembered& removed)
{
    Identity identity = identityIn(removed);
    const auto generation = generationToRejoin(removed, identity);
    if (!generation)
        return refuse(NodeExitCode::DataRefused, generation.error());
    const Result<quint64> left = recordsOfClientsIn(*m_store);
    if (!left)
        return refuse(NodeExitCode::DataRefused, left.error());
    identity.generation = *generation;
    SystemRandom random;
    WriteBatch batch;
    rememberIdentity(batch, identity, ActorId{random.next()});
    rememberMembers(batch, removed.members);
    rememberSecrets(batch, removed.secrets);
    const auto folder = replaceStore(std::move(batch));
    if (!folder)
        return refuse(NodeExitCode::DataRefused, folder.error());
    if (*left == 0)
        std::ignore = markAsMerged(*folder); // without the mark, ringctl status names the folder
    const QString what = *left == 0 ? QStringLiteral("the current owners hold all its data")
                                    : QStringLiteral("the cluster had stopped waiting for its data, so %1 "
                                                     "keys were set aside and are not served")
                                          .arg(*left);
    m_log.write({Severity::Warning,
                 "joins-again",
                 QStringLiteral(
                     "%1 was removed and now joins as a new member: %2. Leave out --rejoin at the next start")
                     .arg(identity.name, what),
                 {{"folder", *folder}}});
    return serve();
}

// Runs from the event loop, because it destroys the node whose signal asked for it.
void NodeProgram::joinAgainNow()
{
    m_joinsAgainWhenRemoved = false;
    const auto remembered = recall(*m_store);
    const auto failed =
        remembered ? joinAgain(*remembered) : refuse(NodeExitCode::DataRefused, remembered.error());
    if (failed)
        stop(*failed);
}

// ---- draining before a stop, and restarts with another program or a rebuilt store -------------------------

cli::ListeningAddresses NodeProgram::listeningAddresses() const
{
    return {.http = m_host->httpAddress(),
            .peer = m_host->peerAddress(),
            .avro = m_host->avroAddress(),
            .redis = m_host->redisAddress()};
}

void NodeProgram::restartIfPossible(quint16 protocolInUse, const std::function<void(Result<void>)>& answer)
{
    if (m_isCheckingProgram || m_drainTimer.isActive())
        return answer(
            failure(ErrorCode::Conflict, QStringLiteral("The node is already restarting or stopping.")));
    if (m_joinsAgainWhenRemoved)
        return answer(
            failure(ErrorCode::Conflict,
                    QStringLiteral("The node is handing over its data in order to join again. Restart "
                                   "it when it has joined.")));
    const QStringList arguments = cli::restartArguments(m_arguments, m_options, listeningAddresses());
    // Options that this program cannot read may be those of a later one, which checks them below.
    if (const auto command = readNodeCommand(arguments)) {
        const auto fits =
            checkSuccession(command->options, *m_host, m_options.store.directory, *m_store, m_log);
        if (!fits) {
            const QString why = QStringLiteral("The node keeps running, because it could not start again: ") +
                                fits.error().message;
            m_log.write({Severity::Warning, "restart-refused", why});
            return answer(failure(ErrorCode::Conflict, why));
        }
    }
    const NextProgram next(arguments);
    m_isCheckingProgram = true;
    // The host is the context, because `answer` uses it.
    next.check(protocolInUse, m_host.get(), [this, next, answer](const Result<void>& checked) {
        m_isCheckingProgram = false;
        answer(checked);
        if (!checked)
            return m_log.write({Severity::Warning, "restart-refused", checked.error().message});
        m_log.write({Severity::Info, "restarting", {}, {{"program", next.path()}}});
        m_next = next;
        drainAndStop();
    });
}

void NodeProgram::drainAndStop()
{
    if (!m_host)
        return stop(NodeExitCode::Ok);
    if (m_drainTimer.isActive())
        return;
    if (m_options.drainDelay == std::chrono::seconds(0))
        return drainNow();
    m_host->announceStop();
    connect(&m_drainTimer, &QTimer::timeout, this, &NodeProgram::drainNow, Qt::SingleShotConnection);
    m_drainTimer.start(m_options.drainDelay);
}

void NodeProgram::drainNow()
{
    if (m_host)
        m_host->drain();
    waitUntil([this] { return !m_host || m_host->isDrained(); }, drainTimeout,
              [this](bool isDrained) {
                  if (!isDrained)
                      m_log.write({Severity::Warning, "not-drained",
                                   QStringLiteral("stopping although clients still wait for an answer")});
                  stopWhenReleased();
              });
}

void NodeProgram::stopWhenReleased()
{
    if (m_host)
        m_host->node().announceStopToPeers();
    waitUntil([this] { return !m_host || m_host->node().isReleasedByPeers(); }, releaseTimeout,
              [this](bool isReleased) {
                  if (!isReleased)
                      m_log.write({Severity::Warning, "not-released",
                                   QStringLiteral(
                                       "stopping although a peer may still wait for the answer to a write")});
                  if (std::exchange(m_drainsToRebuild, false) && !m_next && !StopSignals::wasStopAsked())
                      return rebuildStoreNow();
                  stop(NodeExitCode::Ok);
              });
}

void NodeProgram::rebuildStoreNow()
{
    m_drainTimer.stop();
    m_refusalTimer.stop();
    if (m_host)
        m_addressesBeforeRebuild = listeningAddresses();
    close();
    auto store = m_recovery.rebuildAndOpen();
    if (!store)
        return stop(refuse(NodeExitCode::StoreFailed, store.error()));
    useStore(std::move(*store));
    if (const auto failed = serve())
        stop(*failed);
}

void NodeProgram::rebuildRuinedStore(const QString& reason)
{
    if (m_drainTimer.isActive() || !m_recovery.mayRebuildNow() ||
        !condemnStore(m_options.store.directory, reason))
        return stop(refuse(NodeExitCode::StoreFailed, {ErrorCode::Damaged, reason}));
    rebuildStoreNow();
}

void NodeProgram::waitUntil(const std::function<bool()>& holds, std::chrono::seconds timeout,
                            const std::function<void(bool holds)>& proceed)
{
    const auto check = [this, holds, proceed, deadline = QDeadlineTimer(timeout)] {
        const bool isMet = holds();
        if (!isMet && !deadline.hasExpired())
            return;
        disconnect(&m_drainTimer, &QTimer::timeout, this, nullptr);
        proceed(isMet);
    };
    connect(&m_drainTimer, &QTimer::timeout, this, check);
    m_drainTimer.start(drainCheckInterval);
}

} // namespace ringmaster
