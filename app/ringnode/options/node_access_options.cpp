// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/options/node_access_options.h"

#include <QDir>
#include <QRegularExpression>

namespace ringmaster::cli {

using namespace Qt::StringLiterals;

namespace {

void readAllowedOrigins(ValueReader& from, NodeOptions& to)
{
    static const QRegularExpression form(uR"(^https?://([a-zA-Z0-9._-]+|\[[0-9a-fA-F:]+\])(:\d{1,5})?$)"_s);
    to.host.http.allowedOrigins = from.list(u"allow-origin"_s);
    for (const QString& origin : to.host.http.allowedOrigins) {
        if (!form.match(origin).hasMatch())
            from.fail(u"allow-origin"_s,
                      u"\"%1\" is not an origin such as https://app.example.org, without a path."_s.arg(
                          origin.left(64)));
    }
}

void readTrustedProxies(ValueReader& from, NodeOptions& to)
{
    const QString option = u"trusted-proxy"_s;
    for (const QString& text : from.list(option)) {
        const QHostAddress address(text);
        if (address.isNull())
            from.fail(option, u"\"%1\" is not a numeric address such as 10.0.0.9."_s.arg(text.left(64)));
        else if (!to.host.tls)
            from.fail(option,
                      u"without TLS the node does not identify its clients: leave this option out, or "
                      "add --tls-cert, --tls-key and --tls-ca."_s);
        to.host.access.trustedProxies.append(address);
    }
}

} // namespace

void readAccessOptions(ValueReader& from, NodeOptions& to)
{
    using std::chrono::seconds;
    AccessOptions& access = to.host.access;
    const bool isClosed = to.host.tls.has_value();
    if (const QString anonymous = u"anonymous"_s; from.has(anonymous)) {
        const bool isWriter = from.choice(anonymous, {u"reader"_s, u"writer"_s}, 0) == 1;
        access.anonymous = isWriter ? UserRole::Writer : UserRole::Reader;
        if (!isClosed)
            from.fail(anonymous, u"without TLS every client may do everything: add --tls-cert, --tls-key "
                                 "and --tls-ca."_s);
    }
    access.grace = from.duration(u"access-grace"_s, std::chrono::duration_cast<seconds>(access.grace),
                                 seconds(5), std::chrono::days(7));
    access.maxUnauthenticated =
        static_cast<int>(from.number(u"max-unauthenticated"_s, access.maxUnauthenticated, 0, 1'000'000));
    access.auditsKeys = from.flag(u"audit-keys"_s);
    const bool isAudited = isClosed || access.auditsKeys;
    access.auditFile =
        from.text(u"audit-log"_s, isAudited ? QDir(to.store.directory).filePath(u"audit.log"_s) : QString());
    if (from.has(u"audit-log"_s) && access.auditFile.isEmpty())
        from.fail(u"audit-log"_s, u"is empty. Name a file, or /dev/null for no audit."_s);
    readAllowedOrigins(from, to);
    readTrustedProxies(from, to);
}

} // namespace ringmaster::cli
