// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/discovery/discovery_options.h"

#include "nodecore/base/typed_text.h"
#include "nodecore/io/httpclient/node_request.h"
#include "nodecore/server/discovery/listing.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

struct SourceForm {
    QLatin1StringView name;
    QLatin1StringView example;
};

// In the order of RegistrySource::Kind.
constexpr std::array<SourceForm, 5> sourceForms{{
    {"static"_L1, "static:10.0.0.1:7101,10.0.0.2:7101"_L1},
    {"dns"_L1, "dns:nodes.example.org:7101"_L1},
    {"etcd"_L1, "etcd:http://10.0.0.1:2379,http://10.0.0.2:2379/prefix"_L1},
    {"consul"_L1, "consul:http://127.0.0.1:8500/service"_L1},
    {"zookeeper"_L1, "zookeeper:10.0.0.1:2181,10.0.0.2:2181/chroot"_L1},
}};

// Removes the path from the end of the text, and returns it without a final slash.
QString takePath(QString& text)
{
    static const QRegularExpression pathAtEnd(uR"((?<![/:])((/\w[\w.-]*)*)/?\z)"_s);
    const QRegularExpressionMatch match = pathAtEnd.match(text);
    if (match.hasMatch())
        text.truncate(match.capturedStart());
    return match.captured(1);
}

bool readAddressList(const QString& text, RegistrySource& to)
{
    to.addresses = typedList(text);
    to.addresses.removeDuplicates();
    return !to.addresses.isEmpty() && to.addresses.size() <= Listing::maxEntries &&
           std::ranges::all_of(to.addresses, isDialable);
}

bool readServerList(const QString& text, RegistrySource& to)
{
    for (const QString& server : typedList(text)) {
        const QUrl url(server, QUrl::StrictMode);
        if (!isNodeUrl(url) || !url.userInfo().isEmpty() || !url.path().isEmpty() || url.hasQuery() ||
            url.hasFragment())
            return false;
        to.servers.append(url);
    }
    return !to.servers.isEmpty();
}

// text: what follows the kind and its colon.
bool readSource(QString text, RegistrySource& to)
{
    using enum RegistrySource::Kind;
    if (to.storesEntries())
        to.path = takePath(text);
    switch (to.kind) {
    case Static:
    case ZooKeeper:
        return readAddressList(text, to);
    case Dns:
        return readAddressList(text, to) && to.addresses.size() == 1;
    case Etcd:
        return readServerList(text, to);
    case Consul: // a service belongs to one agent
        return readServerList(text, to) && to.servers.size() == 1 && to.path.count(u'/') <= 1;
    }
    return false;
}

} // namespace

Result<RegistrySource> RegistrySource::parse(const QString& text, const QString& zookeeperHosts)
{
    const auto form = std::ranges::find(sourceForms, text.section(u':', 0, 0), &SourceForm::name);
    if (form == sourceForms.end())
        return failure(ErrorCode::Malformed,
                       u"begin with the kind of registry: static:, dns:, etcd:, consul: or zookeeper:."_s);
    RegistrySource source{.kind = static_cast<Kind>(form - sourceForms.begin())};
    QString rest = text.section(u':', 1);
    QString hosts = rest;
    takePath(hosts);
    const bool usesEnvironment = source.kind == Kind::ZooKeeper && hosts.isEmpty();
    if (usesEnvironment)
        rest.prepend(zookeeperHosts.isEmpty() ? u"127.0.0.1:2181"_s : zookeeperHosts);
    if (readSource(rest, source))
        return source;
    if (usesEnvironment)
        return failure(ErrorCode::Malformed,
                       u"ZOOKEEPER_HOSTS must list servers, such as 10.0.0.1:2181,10.0.0.2:2181."_s);
    if (rest.contains(u'@'))
        return failure(ErrorCode::Malformed,
                       u"a password does not belong into the address: use --discover-secret FILE."_s);
    return failure(ErrorCode::Malformed, u"write it like %1."_s.arg(form->example));
}

QString RegistrySource::kindName() const
{
    return sourceForms[static_cast<size_t>(kind)].name;
}

} // namespace ringmaster
