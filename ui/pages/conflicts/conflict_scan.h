// SPDX-License-Identifier: GPL-3.0-or-later
// Looks for keys with siblings on all members, again and again. GUI thread.
//
// Each member reads through its own disk for it, so the scan rests for a multiple of the time that it took: a
// cluster with a million keys is not kept busy by an open window.
#pragma once

#include "ui/session/session.h"

#include <QElapsedTimer>
#include <QMap>
#include <QObject>

namespace ringmaster {

class ConflictScan : public QObject {
    Q_OBJECT
public:
    static constexpr int mostKept = 1000;

    // session must outlive the scan.
    explicit ConflictScan(Session& session, QObject* parent = nullptr);

    // Whether a person looks at the result: the scan then rests less.
    void setWatched(bool isWatched);
    void scanNow();

    // Siblings by key, as of the last whole scan, and those that the present one has found.
    const QMap<QByteArray, int>& conflicts() const { return m_conflicts; }
    bool hasScanned() const { return m_hasScanned; }
    bool isCut() const { return m_conflicts.size() >= mostKept; }
    // Members that did not answer in the last scan: their keys may be missing.
    const QStringList& silent() const { return m_silent; }

Q_SIGNALS:
    void changed();

private:
    void askNextMember();
    void ask(const QString& cursor);
    void take(const ClientResult<ClientConflictsPage>& page);
    void endScan();
    void rest();
    void takeSelectedKey();

    Session& m_session;
    QMap<QByteArray, int> m_conflicts;
    QMap<QByteArray, int> m_found; // by the present scan
    QStringList m_silent;
    QStringList m_missed;  // by the present scan
    QStringList m_members; // still to be asked
    QString m_member;
    std::unique_ptr<QObject> m_call; // deleted: its answer is ignored
    QTimer m_rest;
    QElapsedTimer m_took;
    std::chrono::milliseconds m_lastTook{0};
    bool m_isWatched = false;
    bool m_hasScanned = false;
};

} // namespace ringmaster
