// SPDX-License-Identifier: GPL-3.0-or-later
// proxy: writes the configuration of a load balancer, and keeps it up to date.
#include "app/common/interrupt.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/proxy/proxy_options.h"
#include "app/ringctl/proxy/proxy_report.h"
#include "nodecore/admin/proxy/backend_watch.h"

#include <algorithm>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

Result<void> checkRedisPorts(const proxy::TemplateValues& values)
{
    const auto hasPort = [](const proxy::Backend& member) { return !member.redisAddress.isEmpty(); };
    if (values.redisListen.isEmpty() || std::ranges::any_of(values.members, hasPort))
        return {};
    return failure(ErrorCode::Unavailable,
                   u"No member that serves names a Redis port. Start the nodes with --redis, and upgrade "
                   "those of an earlier release."_s);
}

// Connects the watch, the template and the installer. Without --watch, the run ends at its first failure, or
// when the first configuration is installed.
class ProxyRun {
public:
    ProxyRun(const Invocation& in, ProxyOptions options)
        : m_options(std::move(options))
        , m_report({.json = in.json, .withTime = m_options.watches})
        , m_installer(m_options.installer,
                      {.written = [this](bool hasChanged) { reportWritten(hasChanged); },
                       .finished = [this](const Result<void>& outcome) { take(Subject::Reload, outcome); }})
        , m_watch(in.nodes, {.membersAsked =
                                 [this](const Result<void>& outcome) { take(Subject::MemberList, outcome); },
                             .chosen = [this](const proxy::BackendChoice& choice) { apply(choice); }})
    {}

    Result<void> run()
    {
        const cli::Interrupt interrupt;
        QObject::connect(&interrupt, &cli::Interrupt::interrupted, &m_loop, [this] {
            end(m_options.watches ? Result<void>() : failure(ErrorCode::Unavailable, u"Interrupted."_s));
        });
        m_loop.exec();
        return *m_result;
    }

private:
    using Subject = ProxyReport::Subject;

    void apply(const proxy::BackendChoice& choice)
    {
        if (!m_options.watches && std::exchange(m_hasChosen, true))
            return;
        m_report.leftOut(choice.leftOut);
        if (choice.backends.isEmpty())
            return take(Subject::Backends, failure(ErrorCode::Unavailable, u"No member serves."_s));
        m_options.values.cluster = choice.cluster;
        m_options.values.members = choice.backends;
        proxy::TemplateValues values = m_options.values;
        const Result<void> redisPorts = checkRedisPorts(values);
        take(Subject::RedisPorts, redisPorts);
        if (!redisPorts && !m_options.watches)
            return;
        if (!redisPorts) // nginx refuses a list without servers, and HTTP must still follow the members.
            values.redisListen.clear();
        const Result<QByteArray> content = m_options.configTemplate.render(values);
        if (!content)
            return take(Subject::Backends, std::unexpected(content.error()));
        take(Subject::Backends, {});
        if (!m_options.installer.path.isEmpty())
            return m_installer.install(*content);
        printRaw(*content);
        end({});
    }

    void reportWritten(bool hasChanged)
    {
        m_report.written(m_options.installer.path, m_options.values.members, hasChanged);
    }

    void take(Subject subject, const Result<void>& outcome)
    {
        if (m_options.watches)
            m_report.outcome(subject, outcome);
        else if (subject == Subject::Reload || (!outcome && (subject != Subject::MemberList || !m_hasChosen)))
            end(outcome);
    }

    void end(const Result<void>& result)
    {
        if (!m_result)
            m_result = result;
        m_loop.quit();
    }

    ProxyOptions m_options;
    ProxyReport m_report;
    QEventLoop m_loop;
    std::optional<Result<void>> m_result;
    bool m_hasChosen = false;
    proxy::ConfigInstaller m_installer;
    proxy::BackendWatch m_watch;
};

// A watcher may start before its cluster, but waiting mends no credentials.
bool mayMendItself(const ClientError& error)
{
    const ExitCode code = exitCodeFor(error);
    return code != ExitCode::Unauthenticated && code != ExitCode::Forbidden && code != ExitCode::Untrusted;
}

ExitCode writeProxyConfiguration(const Invocation& in)
{
    const Result<ProxyOptions> options = proxyOptionsOf(in);
    if (!options)
        return fail(options.error(), in.json);
    if (const auto members = membersOf(in); !members && !(options->watches && mayMendItself(members.error())))
        return fail(members.error(), in.json);
    const Result<void> result = ProxyRun(in, *options).run();
    return result ? ExitCode::Ok : fail(result.error(), in.json);
}

} // namespace

QList<Command> proxyCommands()
{
    return {
        {.name = u"proxy"_s,
         .arguments = {},
         .summary = u"Write the configuration of HAProxy or nginx for the members that serve."_s,
         .help =
             u"The configuration names the members whose /health succeeds from this machine. The file is "
             "replaced atomically, only if it differs, and never by one without members. With --watch, "
             "ringctl follows the cluster until Ctrl-C, also when the nodes of --url are gone, and repeats "
             "CMD until it succeeds; a typical CMD is 'systemctl reload haproxy'. "
             "Start the nodes with --drain-delay 5s, so that no request meets a closed port, and with "
             "--allow-host and the name of the load balancer."_s,
         .options = proxyOptionSpecs(),
         .run = writeProxyConfiguration}};
}

} // namespace ringmaster::ctl
