// SPDX-License-Identifier: GPL-3.0-or-later
// The ancestor, the versions and the merge side by side, each as a whole. Of many versions it shows a few at
// a time, and it lays out no value while it is hidden.
#pragma once

#include "ui/widgets/merge/merge_draft.h"

#include <QWidget>

#include <array>

class QLabel;
class QPushButton;

namespace ringmaster {

class Theme;
class ValueEditor;
class ValueView;

class WholeVersions : public QWidget {
    Q_OBJECT
public:
    // theme: must outlive the widget.
    WholeVersions(const Theme& theme, QWidget* parent);

    // Call this before other versions are shown.
    void clear();
    void showChoices(const MergeDraft& draft);
    // Emits typed() for text that still waits for a pause in the typing.
    void finishTyping();

Q_SIGNALS:
    // The receiver answers both with showChoices().
    void chosen(const ringmaster::MergeDraft& draft);
    void typed(const ringmaster::MergeDraft& draft);
    void said(const QString& message);

protected:
    void showEvent(QShowEvent* event) override;

private:
    static constexpr int shownAtOnce = 3;
    struct Column {
        QWidget* frame = nullptr;
        ValueView* value = nullptr;
        QLabel* deleted = nullptr;
        QPushButton* take = nullptr;
    };

    Column addColumn(const Theme& theme);
    QPushButton* addArrow(const QString& sign, const QString& name, int step);
    void take(int version);
    void takeTyping();
    void showVersions();
    void showMerge();

    MergeDraft m_draft;
    int m_first = 0;           // the version in the first column
    QByteArray m_proposed;     // what the editor was given last
    bool m_isTyping = false;   // the editor has the draft's text already
    bool m_isOutdated = false; // the draft has changed while the widget was hidden
    Column m_before;
    std::array<Column, shownAtOnce> m_columns;
    QPushButton* m_earlier = nullptr;
    QPushButton* m_later = nullptr;
    ValueEditor* m_merge = nullptr;
};

} // namespace ringmaster
