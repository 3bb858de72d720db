// SPDX-License-Identifier: GPL-3.0-or-later
// What a test has done to a cluster, and what follows from that: who runs, and who reaches whom. Shares no
// code with the window.
#pragma once

#include <QMap>
#include <QSet>
#include <QStringList>

#include <algorithm>

namespace ringmaster {

struct TruthLedger {
    enum class Life { Up, Paused, Dead };

    QMap<QString, Life> nodes;
    QMap<QString, QSet<QString>> cuts; // by the node that holds the fault; they end with its process
    // After a cut in one direction, the first node still hears the second, and may count it as reachable.
    QSet<QPair<QString, QString>> stillHears;
    QSet<QString> fullDisks; // such a fault also ends with the process

    QStringList all(Life life) const { return nodes.keys(life); }
    bool isCut(const QString& a, const QString& b) const
    {
        return cuts.value(a).contains(b) || cuts.value(b).contains(a);
    }
    // Includes the node itself.
    QStringList reachedBy(const QString& node) const
    {
        QStringList reached = all(Life::Up);
        reached.removeIf([&](const QString& other) { return isCut(node, other); });
        return reached;
    }
    QStringList sideOf(const QString& node) const
    {
        QStringList side{node};
        for (qsizetype i = 0; i < side.size(); ++i) {
            side += reachedBy(side.at(i));
            side.removeDuplicates();
        }
        side.sort();
        return side;
    }
    bool hasNoCutInside(const QStringList& side) const
    {
        return std::ranges::all_of(side, [&](const QString& node) { return reachedBy(node) == side; });
    }

    bool hasFullDisk(const QStringList& side) const
    {
        return std::ranges::any_of(side, [this](const QString& node) { return fullDisks.contains(node); });
    }

    // For example "n1 [n1 n2] reaches n1 n2; n2 [n1 n2] reaches n1 n2; ".
    QString picture() const
    {
        QString text;
        for (const QString& node : all(Life::Up))
            text += line(node, sideOf(node), reachedBy(node), fullDisks.contains(node));
        return text;
    }
    static QString line(const QString& node, const QStringList& side, const QStringList& reached, bool isFull)
    {
        return QStringLiteral("%1 [%2] reaches %3%4; ")
            .arg(node, side.join(u' '), reached.join(u' '), isFull ? QStringLiteral(", is full") : QString());
    }
};

} // namespace ringmaster
