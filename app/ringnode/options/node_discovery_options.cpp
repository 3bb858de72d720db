// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/options/node_discovery_options.h"

#include "app/ringnode/options/tls_plugin.h"
#include "nodecore/io/httpclient/node_request.h"
#include "nodecore/protocol/node_option_specs.h"
#include "nodecore/server/discovery/listing.h"

#include <QHostAddress>
#include <QRegularExpression>

#include <algorithm>

namespace ringmaster::cli {

using namespace Qt::StringLiterals;

namespace {

// A name server may list only the nodes that it has heard of so far.
constexpr int expectedWithDns = 3;

bool keepsSecretsPrivate(const QUrl& server)
{
    return usesTls(server) || server.host() == u"localhost" || QHostAddress(server.host()).isLoopback();
}

void readRegistrySecret(ValueReader& from, const ReadFile& readFile, DiscoveryOptions& to)
{
    static const QRegularExpression token(uR"(\A[!-~]{1,4096}\z)"_s);
    static const QRegularExpression password(uR"(\A[^:\n]{1,256}:.{1,1024}\z)"_s);
    const QString option = u"discover-secret"_s;
    if (!from.has(option))
        return;
    if (!to.source.storesEntries())
        return from.fail(option, u"has no effect with %1:."_s.arg(to.source.kindName()));
    if (!std::ranges::all_of(to.source.servers, keepsSecretsPrivate))
        return from.fail(option, u"needs https://, unless the registry is on this machine."_s);
    const auto content = readFile(from.text(option));
    if (!content)
        return from.fail(option, content.error().message);
    const bool isToken = to.source.kind == RegistrySource::Kind::Consul;
    if (!(isToken ? token : password).match(content->trimmed()).hasMatch())
        return from.fail(option, u"%1 must contain one line: %2."_s.arg(
                                     from.text(option), isToken ? u"an ACL token"_s : u"USER:PASSWORD"_s));
    to.secret = content->trimmed().toUtf8();
}

void readRegistryTls(ValueReader& from, DiscoveryOptions& to)
{
    if (std::ranges::any_of(to.source.servers, usesTls) && !requireTlsPlugin(from, u"discover"_s))
        return;
    const QString authority = u"discover-ca"_s;
    const QString certificate = u"discover-cert"_s;
    const QString given = from.has(certificate) ? certificate : authority;
    if (!from.has(given))
        return;
    if (std::ranges::none_of(to.source.servers, usesTls))
        return from.fail(given, u"has no effect without a registry at https://."_s);
    const auto loaded = Credentials::load({from.text(authority), from.text(certificate), {}});
    if (!loaded)
        return from.fail(given, loaded.error().message);
    to.tls = *loaded;
}

} // namespace

void readDiscovery(ValueReader& from, const QMap<QString, QString>& environment, const ReadFile& readFile,
                   NodeHostOptions& to)
{
    const QString discover = u"discover"_s;
    if (!from.has(discover)) {
        for (const OptionSpec& spec : discoverySpecs()) {
            if (from.has(spec.name))
                from.fail(spec.name, u"has no effect without --discover."_s);
        }
        return;
    }
    const auto source = RegistrySource::parse(from.text(discover), environment.value(u"ZOOKEEPER_HOSTS"_s));
    if (!source)
        return from.fail(discover, source.error().message);

    DiscoveryOptions options{.source = *source};
    options.ttl =
        from.duration(u"discover-ttl"_s, options.ttl, std::chrono::seconds(3), std::chrono::hours(1));
    const int byDefault = source->kind == RegistrySource::Kind::Dns ? expectedWithDns : options.expected;
    options.expected = static_cast<int>(from.number(u"discover-expect"_s, byDefault, 0, Listing::maxEntries));
    if (!to.node.join.isEmpty() || to.node.standby || !to.node.replaces.isEmpty())
        options.expected = 0; // each of these options says that a cluster exists
    readRegistrySecret(from, readFile, options);
    readRegistryTls(from, options);
    to.discovery = std::move(options);
}

} // namespace ringmaster::cli
