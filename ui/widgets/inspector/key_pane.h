// SPDX-License-Identifier: GPL-3.0-or-later
// The inspector for a key: its copies, and the value of each version. It needs 400 by 360 pixels for two
// versions, and scrolls if there are more. The link "Details" adds the slot, the hash and the names of
// actors.
#pragma once

#include "ui/theme/theme.h"
#include "ui/widgets/inspector/key_inspection.h"

#include <QWidget>

class QLabel;
class QPushButton;
class QVBoxLayout;

namespace ringmaster {

class DetailsLink;
class ElidedLabel;
class PlacementTable;

class KeyPane : public QWidget {
    Q_OBJECT
public:
    // theme: must outlive the pane.
    explicit KeyPane(const Theme& theme, QWidget* parent = nullptr);
    void show(const KeyInspection& inspection);

Q_SIGNALS:
    void nodeAsked(const QString& name);
    void conflictAsked();
    void healAsked(); // and then the conflict
    void historyAsked();
    void radarAsked();
    void said(const QString& message); // the outcome of copying or saving a value

private:
    QWidget* buildBody();
    QLayout* buildActs();
    void showVersions(const QList<VersionCard>& cards);
    QWidget* makeCard(const VersionCard& card);

    const Theme& m_theme;
    std::optional<KeyInspection> m_shown;
    ElidedLabel* m_title;
    QLabel* m_siblings;
    ElidedLabel* m_position;
    QLabel* m_problem;
    PlacementTable* m_table;
    QLabel* m_note; // shown instead of versions
    QPushButton* m_conflict;
    QPushButton* m_heal;
    QPushButton* m_history;
    QPushButton* m_radar;
    DetailsLink* m_details;
    QVBoxLayout* m_cards;
};

} // namespace ringmaster
