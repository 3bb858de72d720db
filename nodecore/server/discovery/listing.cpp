// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/discovery/listing.h"

#include "nodecore/base/json_document.h"
#include "nodecore/engine/membership/table/member.h"
#include "nodecore/io/stream/address.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;

QByteArray RegistryEntry::encoded() const
{
    const QJsonObject object{{u"cluster"_s, cluster},
                             {u"name"_s, name},
                             {u"peer"_s, peerAddress},
                             {u"http"_s, httpAddress},
                             {u"origin"_s, origin}};
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

std::optional<RegistryEntry> RegistryEntry::decode(const QByteArray& bytes)
{
    static const QRegularExpression originForm(uR"(\A([0-9a-f]{8})?\z)"_s);
    if (bytes.size() > maxBytes)
        return std::nullopt;
    const QJsonObject object = documentFrom(bytes).object();
    RegistryEntry entry{.cluster = object[u"cluster"].toString(),
                        .name = object[u"name"].toString(),
                        .peerAddress = object[u"peer"].toString(),
                        .httpAddress = object[u"http"].toString(),
                        .origin = object[u"origin"].toString()};
    const bool isValid = isValidNodeName(entry.cluster) && isValidNodeName(entry.name) &&
                         isDialable(entry.peerAddress) && isDialable(entry.httpAddress) &&
                         object[u"origin"].isString() && originForm.match(entry.origin).hasMatch();
    return isValid ? std::optional(std::move(entry)) : std::nullopt;
}

void Listing::add(const QByteArray& value)
{
    if (auto entry = RegistryEntry::decode(value))
        entries.push_back(std::move(*entry));
    else
        ++unreadable;
}

int Listing::size() const
{
    return static_cast<int>(addresses ? addresses->size() : std::ssize(entries) + unreadable);
}

std::unexpected<Error> tooManyEntries()
{
    return failure(ErrorCode::TooLarge, u"it lists more than %1 nodes"_s.arg(Listing::maxEntries));
}

bool isDialable(const QString& address)
{
    const auto parsed = HostPort::parse(address);
    return parsed && parsed->port != 0 && address.size() <= Member::maxAddressBytes;
}

} // namespace ringmaster
