// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/httpclient/keyring.h"

#include "nodecore/io/httpclient/node_request.h"

#include <QHash>
#include <QMutex>

namespace ringmaster::keyring {

namespace {

struct Entries {
    QMutex mutex; // guards the rest
    QHash<QUrl, SharedCredentials> byOrigin;
    SharedCredentials byDefault = Credentials::anonymous();
};

Entries& entries()
{
    // Never destroyed: at the end of the process Qt may already have unloaded the code that frees the keys.
    static auto* const all = new Entries;
    return *all;
}

} // namespace

void setDefault(SharedCredentials credentials)
{
    const QMutexLocker lock(&entries().mutex);
    entries().byDefault = std::move(credentials);
}

void assign(const QList<QUrl>& nodes, const SharedCredentials& credentials)
{
    const QMutexLocker lock(&entries().mutex);
    for (const QUrl& node : nodes)
        entries().byOrigin.insert(originOf(node), credentials);
}

void remove(const QList<QUrl>& nodes)
{
    const QMutexLocker lock(&entries().mutex);
    for (const QUrl& node : nodes)
        entries().byOrigin.remove(originOf(node));
}

SharedCredentials credentialsFor(const QUrl& node)
{
    const QMutexLocker lock(&entries().mutex);
    return entries().byOrigin.value(originOf(node), entries().byDefault);
}

} // namespace ringmaster::keyring
