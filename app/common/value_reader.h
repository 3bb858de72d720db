// SPDX-License-Identifier: GPL-3.0-or-later
// Converts the text of options to typed values. An invalid value returns the default; error() keeps the first
// failure.
#pragma once

#include "app/common/option_values.h"

#include <chrono>
#include <functional>

namespace ringmaster::cli {

class ValueReader {
public:
    explicit ValueReader(const OptionValues& values)
        : m_values(values)
    {}

    bool has(const QString& name) const { return m_values.contains(name); }
    QString where(const QString& name) const { return m_values.value(name).where; }

    QString text(const QString& name, const QString& byDefault = {}) const;
    qint64 number(const QString& name, qint64 byDefault, qint64 least, qint64 most);
    double real(const QString& name, double byDefault, double least, double most);
    // "90s", "10m", "2h", "1d".
    std::chrono::seconds duration(const QString& name, std::chrono::seconds byDefault,
                                  std::chrono::seconds least, std::chrono::seconds most);
    // Bytes, given as "64M" or "2G" ("64MiB" and "2GiB" mean the same), or "0".
    qint64 size(const QString& name, qint64 byDefault);
    // Returns the index of the option's value in words, whatever its case. REQUIRES: words are lower case.
    int choice(const QString& name, const QStringList& words, int byDefault);
    // "true", "yes", "on" or "1", and their opposites, in any case. False if the option is not set.
    bool flag(const QString& name);
    // "host:port".
    QString address(const QString& name, const QString& byDefault);
    // See typedList(). Fails for quotes and semicolons.
    QStringList list(const QString& name);
    // Fails if the option is set and isValid returns false. what: completes "... is not".
    QString checked(const QString& name, const QString& byDefault,
                    const std::function<bool(const QString&)>& isValid, const QString& what);

    void require(const QString& name, const QString& why);
    // message: printed after the source of the option.
    void fail(const QString& name, const QString& message);
    const std::optional<Error>& error() const { return m_error; }

private:
    const OptionValues& m_values;
    std::optional<Error> m_error;
};

} // namespace ringmaster::cli
