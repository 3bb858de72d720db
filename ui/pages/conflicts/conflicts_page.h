// SPDX-License-Identifier: GPL-3.0-or-later
// The Conflicts page: the keys with several siblings; for one of them why there are several, what each client
// changed, and a merge that replaces them all. Its subject is a key.
#pragma once

#include "nodecore/client/key_history.h"
#include "ui/pages/conflicts/conflict_scan.h"
#include "ui/pages/page.h"

#include <QElapsedTimer>

class QLabel;
class QListView;
class QPushButton;
class QStackedWidget;

namespace ringmaster {

class ConflictModel;
class ConflictView;
class DraftGuard;
class ElidedLabel;
class MergeDraft;

PageSpec conflictsPage();

class ConflictsPage : public Page {
    Q_OBJECT
public:
    ConflictsPage(const PageContext& context, QWidget* parent);

    void showSubject(const QString& subject) override;

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void build();
    QWidget* buildList();
    QWidget* buildConflict();
    void connectParts();

    void showConflicts();
    void listConflicts();
    QString draftName() const;
    void askToOpen(const Key& key); // asks only if a merge was edited
    void open(const Key& key);
    void readAgain();
    void readIfOutdated();
    void showUnread(const ClientError& error);
    void take(const ClientValue& value);
    void askHistories();
    void showConflict();
    void showCurrentRow();
    void showActs();
    QList<Key> keysForRule() const; // the selected ones if there are several, otherwise all
    void askForRule();
    QStringList mergeArguments() const;
    void write(const MergeDraft& draft);

    void wrote(const ClientResult<ClientValue>& answer);

    const PageContext m_context;
    ConflictScan m_scan;
    ConflictModel* m_model;
    DraftGuard* m_guard;
    bool m_isListing = false; // rows come and go; that chooses no key
    std::optional<Key> m_key;
    std::optional<ClientValue> m_value;  // siblings in the order in which they were written
    QList<ClientKeyHistory> m_histories; // from the replicas that have answered
    QElapsedTimer m_sinceValue;
    PendingCall m_reading;
    PendingCall m_writing;
    std::optional<WriteOrder> m_order; // the last one: a retry of the same write has its idempotency id
    std::chrono::seconds m_sentTtl{0}; // what was left of the TTL of m_order
    bool m_isInDoubt = false;          // m_order may have been written
    std::unique_ptr<QObject> m_asking; // deleted: answers with histories are ignored

    QLabel* m_subtitle = nullptr;
    QListView* m_list = nullptr;
    QPushButton* m_byRule = nullptr;
    QStackedWidget* m_right = nullptr; // nothing chosen, or the conflict
    QLabel* m_empty = nullptr;
    ElidedLabel* m_title = nullptr;
    QLabel* m_state = nullptr;
    ConflictView* m_view = nullptr;
};

} // namespace ringmaster
