// SPDX-License-Identifier: GPL-3.0-or-later
// The hash-tree browser: two replicas side by side, the keys below the cursor, and repair on request.
#pragma once

#include "ui/pages/page.h"
#include "ui/pages/replicas/tree_watch.h"

class QLabel;
class QPushButton;

namespace ringmaster {

class ElidedLabel;
class TextTable;
class TreeCanvas;

class TreesView : public QWidget {
    Q_OBJECT
public:
    TreesView(const PageContext& context, QWidget* parent);

    // Names that cannot be compared are replaced by others. Without this call, the view opens on a pair that
    // differs, if there is one.
    void compare(const NodePair& nodes);
    // Compares two replicas of the range of the ring that contains the slot.
    void compareRange(Slot slot);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    QLayout* buildHead();
    QPushButton* makeNodeButton(size_t side);
    QPushButton* makeActButton(const QString& text, const QString& keys, const std::function<void()>& run);
    QStringList candidates(const std::optional<SlotRange>& range) const;
    void choose(NodePair nodes, std::optional<SlotRange> range);
    bool isReachable(const QString& node) const;
    void lookForDifference();
    void showTrees();
    QString explanation() const;
    void showKeys();
    void repair();

    const PageContext m_context;
    TreeWatch m_watch;
    bool m_isPairChosen = false;       // by the user, during this visit
    std::unique_ptr<QObject> m_search; // the context of the search for a pair
    std::array<QPushButton*, 2> m_nodeButtons{};
    QPushButton* m_allSlots = nullptr;
    QPushButton* m_next = nullptr;
    QPushButton* m_repair = nullptr;
    ElidedLabel* m_headline;
    QLabel* m_explanation;
    TreeCanvas* m_canvas;
    ElidedLabel* m_keysTitle;
    TextTable* m_keys;
};

} // namespace ringmaster
