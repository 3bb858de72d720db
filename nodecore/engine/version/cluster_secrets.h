// SPDX-License-Identifier: GPL-3.0-or-later
// The secrets of a cluster, with which context tokens are sealed.
//
// The set only grows. Members exchange their secrets and take the union, so several founders, or members
// upgraded from a version without secrets, agree without a leader. The smallest secret makes new seals; a
// seal of any secret in the set is accepted. Beyond maxSecrets only the smallest ones are kept, so the union
// does not depend on the order of merges.
//
// A seal is an HMAC-SHA-256, truncated to 128 bits. A value type; not thread-safe, also for const functions.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/engine/version/hmac.h"

#include <QByteArray>
#include <QByteArrayView>

#include <vector>

namespace ringmaster {

class ClusterSecrets {
public:
    static constexpr qsizetype secretBytes = 32;
    static constexpr size_t maxSecrets = 8;
    static constexpr qsizetype sealBytes = 16;

    // A seal and the name of its secret. The name reveals nothing about the secret.
    struct Seal {
        quint32 secret = 0;
        QByteArrayView mac; // sealBytes long
    };
    enum class Verdict {
        Sealed,        // valid: made over exactly these bytes with a secret of this set
        UnknownSecret, // made with a secret that is not in this set, or forged
        Broken,        // the secret is known but did not seal these bytes
    };

    bool isEmpty() const { return m_secrets.empty(); }
    // Ascending.
    const std::vector<QByteArray>& all() const { return m_secrets; }
    // 0 if the set is empty; equal for equal sets.
    quint64 digest() const { return m_digest; }

    // One public number for each secret, which reveals nothing about it. Two nodes belong to the same cluster
    // if they share one. The first is the id that people see. There are several only in a cluster that began
    // without secrets.
    const std::vector<quint64>& clusterIds() const { return m_clusterIds; }

    // Returns true if the set has changed. Ignores secrets that are not secretBytes long.
    bool add(const QByteArray& secret);
    bool merge(const ClusterSecrets& other);

    // Return the name of the secret that makes new seals, and a seal of sealBytes. REQUIRES: !isEmpty()
    quint32 sealingName() const { return m_names.front(); }
    QByteArray seal(QByteArrayView bytes) const;
    // Takes the same time wherever two MACs differ.
    Verdict verify(const Seal& seal, QByteArrayView bytes) const;

    QByteArray encoded() const;
    // Returns Damaged if the bytes are no encoded set.
    [[nodiscard]] static Result<ClusterSecrets> decode(QByteArrayView bytes);

    friend bool operator==(const ClusterSecrets& a, const ClusterSecrets& b)
    {
        return a.m_secrets == b.m_secrets;
    }

private:
    void update();

    std::vector<QByteArray> m_secrets;
    // Of the secrets, in the same order.
    std::vector<Hmac> m_macs;
    std::vector<quint32> m_names;
    std::vector<quint64> m_clusterIds;
    quint64 m_digest = 0;
};

} // namespace ringmaster
