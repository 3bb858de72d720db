// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/cluster_secrets.h"

#include "nodecore/base/bytes.h"

#include <QCryptographicHash>
#include <QtEndian>

#include <algorithm>

namespace ringmaster {

namespace {

QByteArray sealOf(const Hmac& mac, QByteArrayView bytes)
{
    QByteArray seal = mac.of(bytes);
    seal.truncate(ClusterSecrets::sealBytes);
    return seal;
}

} // namespace

void ClusterSecrets::update()
{
    std::sort(m_secrets.begin(), m_secrets.end());
    m_secrets.erase(std::unique(m_secrets.begin(), m_secrets.end()), m_secrets.end());
    m_secrets.resize(std::min(m_secrets.size(), maxSecrets));
    m_macs.clear();
    m_names.clear();
    m_clusterIds.clear();
    for (const QByteArray& secret : m_secrets) {
        const Hmac& mac = m_macs.emplace_back(secret);
        m_names.push_back(qFromBigEndian<quint32>(mac.of("the name of this secret").constData()));
        m_clusterIds.push_back(qFromBigEndian<quint64>(mac.of("the id of this cluster").constData()));
    }
    const QByteArray hash = QCryptographicHash::hash(encoded(), QCryptographicHash::Sha256);
    m_digest = m_secrets.empty() ? 0 : qFromBigEndian<quint64>(hash.constData());
}

bool ClusterSecrets::add(const QByteArray& secret)
{
    if (secret.size() != secretBytes || std::ranges::binary_search(m_secrets, secret))
        return false;
    const std::vector<QByteArray> before = m_secrets;
    m_secrets.push_back(secret);
    update();
    return m_secrets != before;
}

bool ClusterSecrets::merge(const ClusterSecrets& other)
{
    const std::vector<QByteArray> before = m_secrets;
    m_secrets.insert(m_secrets.end(), other.m_secrets.begin(), other.m_secrets.end());
    update();
    return m_secrets != before;
}

QByteArray ClusterSecrets::seal(QByteArrayView bytes) const
{
    return sealOf(m_macs.front(), bytes);
}

ClusterSecrets::Verdict ClusterSecrets::verify(const Seal& seal, QByteArrayView bytes) const
{
    // Two secrets may have the same name by chance.
    Verdict verdict = Verdict::UnknownSecret;
    for (size_t i = 0; i < m_secrets.size(); ++i) {
        if (m_names[i] != seal.secret)
            continue;
        if (equalInConstantTime(sealOf(m_macs[i], bytes), seal.mac))
            return Verdict::Sealed;
        verdict = Verdict::Broken;
    }
    return verdict;
}

QByteArray ClusterSecrets::encoded() const
{
    ByteWriter to(1 + static_cast<qsizetype>(m_secrets.size()) * (secretBytes + 1));
    to.varint(m_secrets.size());
    for (const QByteArray& secret : m_secrets)
        to.bytes(secret);
    return to.take();
}

Result<ClusterSecrets> ClusterSecrets::decode(QByteArrayView bytes)
{
    ClusterSecrets secrets;
    ByteReader from(bytes);
    const quint64 count = from.count(secretBytes + 1, maxSecrets);
    for (quint64 i = 0; i < count && !from.failed(); ++i) {
        if (!secrets.add(from.bytes(secretBytes)))
            from.fail();
    }
    if (!from.finished())
        return failure(ErrorCode::Damaged,
                       QStringLiteral("The cluster's secrets, which seal context tokens, cannot be read."));
    return secrets;
}

} // namespace ringmaster
