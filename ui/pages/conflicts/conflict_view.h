// SPDX-License-Identifier: GPL-3.0-or-later
// One key on the page Conflicts: why it has several versions, their merge, and the button that writes it.
// The page reads and writes.
#pragma once

#include "nodecore/client/key_history.h"
#include "nodecore/client/node_client.h"
#include "ui/widgets/causality/causal_graph.h"
#include "ui/widgets/clocks/clock_table.h"

#include <QPointer>
#include <QWidget>

#include <optional>

class QLabel;
class QPushButton;

namespace ringmaster {

class CausalityArea;
class CausalityView;
class MergeDraft;
class MergeView;
class Theme;
class ValueView;
struct ClusterFacts;

class ConflictView : public QWidget {
    Q_OBJECT
public:
    // theme: must outlive the view.
    ConflictView(const Theme& theme, QWidget* parent);

    // Drops the merge. Call this before another key is shown.
    void clear();
    // value: with the oldest sibling first. history: as mergedHistory() returns it; may be empty.
    void showValue(const Key& key, const ClientValue& value, const QList<ClientVersion>& history,
                   const ClusterFacts& facts);
    void showUnread(const QString& reason); // what was shown before stays
    void setBusy(bool isBusy);
    void setRefusal(const QString& refusal); // why the user may not write the key; empty: no reason
    void setFailure(const QString& failure); // of the last write; shown until the merge changes
    bool isEdited() const;

Q_SIGNALS:
    void writeAsked(const ringmaster::MergeDraft& draft); // the draft is complete
    void said(const QString& message);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void layOut();
    QWidget* makeScrolledPart();
    void showMerging(bool isMerging);
    void showGraph();
    void showDetails();
    void showFoot();

    QString m_refusal;
    QString m_failure;
    bool m_isBusy = false;
    QPointer<QWidget> m_focusBeforeWrite;
    std::optional<bool> m_wantsGraph; // nothing: the user has not chosen
    QLabel* m_why;
    CausalGraph m_plainGraph;
    QList<ClockRow> m_plainClocks;
    CausalGraph m_exactGraph;
    QList<ClockRow> m_exactClocks;
    QPushButton* m_details;
    QPushButton* m_graphSwitch;
    CausalityView* m_graph;
    CausalityArea* m_graphArea;
    ClockTable* m_clocks;
    ClockTable* m_clockLine; // stands in for the table while the graph is folded
    ValueView* m_soleValue;
    MergeView* m_merge;
    QPushButton* m_write;
    QLabel* m_foot;
};

} // namespace ringmaster
