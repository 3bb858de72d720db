// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/redis/redis_address.h"

#include "nodecore/protocol/redis_database.h"

#include <QRegularExpression>
#include <QUrl>

namespace ringmaster {

using namespace Qt::StringLiterals;

bool RedisAddress::isMeantBy(const QString& text)
{
    static const QRegularExpression scheme(u"\\A\\s*(redis|valkey)[a-z+-]*://"_s,
                                           QRegularExpression::CaseInsensitiveOption);
    return text.contains(scheme);
}

Result<RedisAddress> RedisAddress::parse(const QString& text)
{
    const QUrl url(text.trimmed());
    const bool isPlain = url.scheme() == "redis"_L1 || url.scheme() == "valkey"_L1;
    const bool usesTls = url.scheme() == "rediss"_L1 || url.scheme() == "valkeys"_L1;
    bool isNumber = true;
    const QString path = url.path().mid(1);
    const int database = path.isEmpty() ? 0 : path.toInt(&isNumber);
    if (!(isPlain || usesTls) || !url.isValid() || url.host().isEmpty() || url.port() == 0 ||
        url.hasQuery() || url.hasFragment() || !isNumber || database < 0)
        return failure(
            ErrorCode::Malformed,
            u"An address of Redis looks like redis://HOST:6379/0, or rediss://USER:PASSWORD@HOST:6379/0 with TLS. In a password, write %40 for @, %2F for /, %3F for ? and %23 for #."_s);
    if (database >= respDatabaseCount)
        return failure(ErrorCode::Malformed,
                       u"Ringmaster has only the databases 0 to %1."_s.arg(respDatabaseCount - 1));
    const auto bytesIn = [](const QString& encoded) {
        return QByteArray::fromPercentEncoding(encoded.toLatin1());
    };
    RedisAddress address{.host = url.host(),
                         .database = database,
                         .user = bytesIn(url.userName(QUrl::FullyEncoded)),
                         .password = bytesIn(url.password(QUrl::FullyEncoded)),
                         .usesTls = usesTls};
    address.port = static_cast<quint16>(url.port(address.port));
    return address;
}

QString RedisAddress::text() const
{
    QUrl url;
    url.setScheme(usesTls ? u"rediss"_s : u"redis"_s);
    if (!user.isEmpty() && !password.isEmpty()) // redis-cli takes a lone word before the @ as the password
        url.setUserName(QString::fromUtf8(user));
    url.setHost(host);
    url.setPort(port);
    url.setPath(u"/%1"_s.arg(database));
    return url.toString(QUrl::FullyEncoded);
}

} // namespace ringmaster
