// SPDX-License-Identifier: GPL-3.0-or-later
// Deleting, exporting and importing many keys: the questions, the jobs, and the bar that shows them. One job
// runs at a time. No function blocks; an act that cannot begin says why in the status line.
#pragma once

#include "nodecore/admin/bulk/jobs/import_job.h"
#include "ui/flows/bulk/delete_question.h"
#include "ui/flows/bulk/job_bar.h"
#include "ui/flows/bulk/key_choice.h"

#include <functional>

namespace ringmaster {

class Session;
struct RedisImport;

// Returns the members over which an act on many keys spreads its requests.
QList<QUrl> reachableNodes(Session& session);

class BulkActs : public QObject {
    Q_OBJECT
public:
    // say: shows a sentence in the status line. page: owns this object, the bar and the dialogs.
    BulkActs(Session& session, std::function<void(const QString&)> say, QWidget* page);

    // For the page's layout. Hidden until the first job.
    JobBar* bar() const { return m_bar; }

    void askDelete(const KeyChoice& choice);
    void undo(); // the last delete; asks on a cluster that is marked as production
    void askExport(const KeyChoice& choice);
    // path: empty to choose a file first.
    void askImport(const QString& path = {});
    void askRedisImport();

    // Returns true if no job runs. Otherwise asks, cancels the job, and calls proceed when it has ended.
    bool mayClose(const std::function<void()>& proceed);

    // What the dialogs call.
    void exportTo(const KeyChoice& choice, const QString& path);
    void importFrom(const FileImport& request);
    void importFromRedis(const RedisImport& request);

Q_SIGNALS:
    // A job that wrote or deleted keys has ended. A slow replica may list a deleted key for a moment longer.
    void keysChanged();

private:
    bool mayBegin(const QString& refusal = {});
    void confirmDelete(const KeyChoice& choice, const ChosenKeys& keys, const HistoryAnswers& histories);
    // Returns the undo of the receipt's keys; empty if there are none.
    std::function<void()> keepReceipt(const QByteArray& receipt);
    void runUndo();
    void withKeys(const KeyChoice& choice, const std::function<void(const ChosenKeys&)>& act);

    Session& m_session;
    std::function<void(const QString&)> m_say;
    QWidget* m_page;
    JobBar* m_bar;
    QByteArray m_receipt;              // of the last delete, as far as it can still be undone
    std::unique_ptr<QObject> m_asking; // deleted: the members' answers about their histories are ignored
};

} // namespace ringmaster
