// SPDX-License-Identifier: GPL-3.0-or-later
// What "ringctl proxy" prints: one line for each change, however often a round or a retry finds the same.
// Changes of the file go to the standard output, and problems to standard error. As JSON, all lines go to the
// standard output.
#pragma once

#include "nodecore/admin/proxy/backend_table.h"

#include <QJsonObject>

#include <set>

namespace ringmaster::ctl {

class ProxyReport {
public:
    enum class Subject { MemberList, Backends, RedisPorts, Reload };
    struct Style {
        bool json = false;
        bool withTime = false;
    };

    explicit ProxyReport(Style style);

    void written(const QString& path, const QList<proxy::Backend>& backends, bool hasChanged);
    // leftOut: as in BackendChoice.
    void leftOut(const QMap<QString, QString>& leftOut);
    // Prints the first failure of a subject, and the first success after it.
    void outcome(Subject subject, const Result<void>& outcome);

private:
    void printEvent(const QString& event, const QString& message, QJsonObject details) const;

    Style m_style;
    QMap<QString, QString> m_leftOut;
    std::set<Subject> m_failing;
};

} // namespace ringmaster::ctl
