// SPDX-License-Identifier: GPL-3.0-or-later
// Reads a column or a field that says when a value expires.
#pragma once

#include "nodecore/base/result.h"

#include <QByteArray>

#include <chrono>
#include <optional>

namespace ringmaster {

// "ttl", "ttl_ms", "expires_at", "expires_in_days" and the like.
bool namesExpiry(const QByteArray& name);

struct ColumnExpiry {
    std::chrono::seconds ttl{0}; // rounded up; 0: never, and negative: it has passed
    qint64 expiresMs = 0;        // if the column names a moment; see WholeValue
};

class ExpiryColumn {
public:
    // A unit in the name applies to the column's numbers: "ttl_days", "Lifetime (h)". The default is seconds.
    explicit ExpiryColumn(const QByteArray& name);
    ExpiryColumn() = default;

    [[nodiscard]] Result<ColumnExpiry> expiryIn(const QByteArray& text) const;

    struct Unit {
        double seconds = 1;
        int months = 0; // instead of seconds, because months and years differ in length
    };

private:
    std::optional<ColumnExpiry> expiryOfText(const QString& text) const;
    std::optional<ColumnExpiry> expiryOfNumber(double number) const;

    QByteArray m_name;
    Unit m_unit;
    bool m_holdsMoments = false; // a small number is no duration then
};

} // namespace ringmaster
