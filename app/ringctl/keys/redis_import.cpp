// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/redis_import.h"

#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/bulk_run.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/ring/ring_change.h"
#include "nodecore/client/client_json.h"
#include "nodecore/protocol/route.h"

#include <QJsonArray>

#include <unistd.h>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

Result<RedisImport> redisImportOf(const Invocation& in, OnConflict onConflict)
{
    const auto wrong = [](const QString& message) { return failure(ErrorCode::Malformed, message); };
    Result<RedisAddress> source = RedisAddress::parse(in.arguments.at(0));
    if (!source)
        return std::unexpected(source.error());
    if (source->password.isEmpty())
        source->password = qgetenv("REDISCLI_AUTH");
    source->master = in.value(u"source-master"_s).toUtf8();
    source->sentinelPassword = qgetenv("REDIS_SENTINEL_AUTH");
    source->tls = {.authority = in.value(u"source-ca"_s),
                   .certificate = in.value(u"source-cert"_s),
                   .key = in.value(u"source-key"_s)};
    if (!source->usesTls && source->tls != CredentialFiles())
        return wrong(u"With a certificate, the address must begin with rediss://."_s);
    if (onConflict == OnConflict::Sibling)
        return wrong(u"Keys of Redis have no siblings: --on-conflict must be replace or skip."_s);
    // An unset "$PREFIX" must not prune everything.
    if (in.isSet(u"prefix"_s) && in.value(u"prefix"_s).isEmpty())
        return wrong(u"--prefix is empty. Leave it out to import all keys."_s);
    const bool verifies = in.isSet(u"verify"_s);
    if (verifies && (in.isSet(u"prune"_s) || in.isSet(u"dry-run"_s) || onConflict != OnConflict::Replace))
        return wrong(u"--verify only compares. It takes no --prune, --dry-run or --on-conflict."_s);
    return RedisImport{.source = *source,
                       .prefix = in.value(u"prefix"_s).toUtf8(),
                       .onConflict = onConflict,
                       .others = in.isSet(u"prune"_s) ? RedisImport::Others::AreDeleted
                                 : verifies           ? RedisImport::Others::AreNamed
                                                      : RedisImport::Others::Stay};
}

class RedisImportRun {
public:
    RedisImportRun(const Invocation& in, const RedisImport& request, BulkOptions options)
        : m_in(in)
        , m_verifies(in.isSet(u"verify"_s))
        , m_job(nodesForManyKeys(in), request, options)
        , m_run(m_job, options.isDryRun ? u"comparing"_s : u"importing"_s)
    {
        QObject::connect(
            &m_job, &RedisImportJob::keyLeftOut, &m_job,
            [this](const QByteArray& key, const QString& why) { name(u"left out"_s, key, u": "_s + why); });
        QObject::connect(
            &m_job, &RedisImportJob::writeFailed, &m_job,
            [this](const QByteArray& key, const QString& why) { name(u"failed"_s, key, u": "_s + why); });
        QObject::connect(&m_job, &RedisImportJob::keyOutdated, &m_job,
                         [this](const QByteArray& key) { name(u"keeps another value here"_s, key); });
        if (!m_verifies)
            return;
        QObject::connect(&m_job, &RedisImportJob::keyDiffers, &m_job,
                         [this](const QByteArray& key) { name(u"differs"_s, key); });
        QObject::connect(&m_job, &RedisImportJob::keyPruned, &m_job,
                         [this](const QByteArray& key) { name(u"only here"_s, key); });
    }

    ExitCode run()
    {
        m_run.run();
        const BulkReport& report = m_job.report();
        if (m_unnamed > 0)
            note(u"... and %1 more. Redirect the standard error to get all names."_s.arg(m_unnamed));
        printWarnings(report.warnings);
        if (report.problem)
            note(u"ringctl: "_s + shown(report.problem->message.toUtf8()));
        const bool hasBegun = report.done + report.skipped + report.failed > 0;
        if (m_in.json)
            printAsJson();
        else if (hasBegun || !report.problem)
            printAsText();
        if (!m_job.options().isDryRun && hasBegun && (report.problem || report.isCancelled))
            note(u"The import stopped. Run the command again; it skips the keys that are equal."_s);
        endIfCancelled(report);
        return code();
    }

private:
    // A terminal gets only the first names of each kind.
    void name(const QString& kind, const QByteArray& key, const QString& why = {})
    {
        constexpr int mostOnTerminal = 10;
        if (++m_named[kind] > mostOnTerminal && m_isOnTerminal)
            ++m_unnamed;
        else
            m_run.note(u"%1: %2%3"_s.arg(kind, shown(key), shown(why.toUtf8())));
    }

    ExitCode code() const
    {
        const BulkReport& report = m_job.report();
        if (report.problem)
            return exitCodeFor(*report.problem);
        if (m_verifies && report.done + m_job.pruned() + m_job.outdated() > 0)
            return ExitCode::Conflict;
        return report.failed > 0 ? ExitCode::Failed : ExitCode::Ok;
    }

    void printAsJson() const
    {
        const BulkReport& report = m_job.report();
        QJsonArray failures;
        for (const BulkFailure& failure : report.failures) {
            QJsonObject object{{u"error"_s, failure.error.message}};
            setBytesField(object, u"key"_s, failure.key);
            failures.append(object);
        }
        QJsonObject lacking;
        for (const auto& [command, calls] : m_job.facts().lackingCommands)
            lacking.insert(QString::fromUtf8(command), calls);
        printJson({{m_verifies ? u"different"_s : u"imported"_s, report.done},
                   {m_verifies ? u"equal"_s : u"skipped"_s, report.skipped},
                   {m_verifies ? u"only_here"_s : u"pruned"_s, m_job.pruned()},
                   {u"failed"_s, report.failed},
                   {u"outdated"_s, m_job.outdated()},
                   {u"left"_s, failures},
                   {u"lacking_commands"_s, lacking},
                   {u"transactions"_s, m_job.facts().transactions},
                   {u"dry_run"_s, m_job.options().isDryRun},
                   {u"seconds"_s, m_run.seconds()},
                   {u"warnings"_s, QJsonArray::fromStringList(report.warnings)},
                   {u"message"_s, report.problem.value_or(ClientError()).message}});
    }

    QString summary() const
    {
        const BulkReport& report = m_job.report();
        const QString keys = counted(report.done, u"key"_s);
        const QString skipped = QString::number(report.skipped);
        const QString pruned = QString::number(m_job.pruned());
        if (m_verifies)
            return u"%1 equal, %2 different or missing here, %3 only here"_s.arg(
                counted(report.skipped, u"key"_s), QString::number(report.done + m_job.outdated()), pruned);
        const bool isDryRun = m_job.options().isDryRun;
        QString line =
            isDryRun ? u"would import "_s + keys : u"imported %1 in %2 s"_s.arg(keys, m_run.secondsText());
        if (report.skipped > 0)
            line += (m_in.value(u"on-conflict"_s) == "skip"_L1 ? u", %1 existing"_s : u", %1 equal already"_s)
                        .arg(skipped);
        if (m_in.isSet(u"prune"_s))
            line += (isDryRun ? u", would delete %1"_s : u", deleted %1"_s).arg(pruned);
        return line;
    }

    void printAsText() const
    {
        const qint64 leftOut = m_named.value(u"left out"_s);
        QString line = summary();
        if (const qint64 failed = m_job.report().failed - leftOut; failed > 0)
            line += u", %1 failed"_s.arg(failed);
        print(leftOut > 0 ? line + u", %1 left out:"_s.arg(leftOut) : line);
        for (auto reason = m_job.leftOut().cbegin(); reason != m_job.leftOut().cend(); ++reason)
            print(u"  %1: %2"_s.arg(counted(reason.value(), u"key"_s), shown(reason.key().toUtf8())));
        if (m_in.isSet(u"dry-run"_s))
            print(u"This was a dry run. Nothing was written."_s);
    }

    const Invocation& m_in;
    const bool m_verifies;
    const bool m_isOnTerminal = ::isatty(STDERR_FILENO) == 1;
    RedisImportJob m_job;
    BulkRun m_run;
    QMap<QString, qint64> m_named; // by kind
    qint64 m_unnamed = 0;
};

} // namespace

QList<QCommandLineOption> redisImportOptions()
{
    return {
        {u"prefix"_s, u"From Redis: only keys that begin with P."_s, u"P"_s},
        {u"verify"_s, u"From Redis: write nothing, and name the keys that differ (exit code 6)."_s},
        {u"prune"_s, u"From Redis: also delete the keys that the server does not have."_s},
        yesOption(u"With --prune: do not ask for confirmation."_s),
        {u"source-master"_s, u"From a Redis Sentinel with several masters: the one to import."_s, u"NAME"_s},
        {u"source-ca"_s, u"From Redis with TLS: the authority of the server's certificate."_s, u"FILE"_s},
        {u"source-cert"_s, u"From Redis with TLS: a certificate for the server to check."_s, u"FILE"_s},
        {u"source-key"_s, u"The key of --source-cert."_s, u"FILE"_s}};
}

ExitCode importFromRedis(const Invocation& in, OnConflict onConflict, BulkOptions options)
{
    const Result<RedisImport> request = redisImportOf(in, onConflict);
    if (!request)
        return fail(request.error(), in.json);
    // Only a dry run is of use without a cluster.
    NodeClient client(in.nodes);
    const auto askCaller = [&client](QObject* context, auto done) {
        client.json(route::whoAmI, context, done);
    };
    if (const auto caller = options.isDryRun ? QJsonObject() : await<QJsonObject>(askCaller); !caller)
        return fail(caller.error(), in.json);
    options.isDryRun |= in.isSet(u"verify"_s);
    if (in.isSet(u"prune"_s) && !options.isDryRun) {
        if (!in.json)
            print(
                u"This also deletes every key of database %1%2 that %3 does not have, including those of other clients."_s
                    .arg(QString::number(request->source.database),
                         request->prefix.isEmpty() ? QString()
                                                   : u" with the prefix "_s + shown(request->prefix),
                         request->source.text()));
        if (const auto declined = confirm(in))
            return *declined;
    }
    return RedisImportRun(in, *request, options).run();
}

} // namespace ringmaster::ctl
