// SPDX-License-Identifier: GPL-3.0-or-later
// Where a person makes one value of several versions, part by part or as a whole, with undo. It writes
// nothing: its owner has the button, and shows the sentences of merge_words.h.
#pragma once

#include "ui/widgets/merge/parts_model.h"

#include <QFrame>

class QPushButton;
class QStackedWidget;
class QUndoStack;

namespace ringmaster {

class PartsTable;
class TextMerge;
class Theme;
class WholeVersions;

class MergeView : public QFrame {
    Q_OBJECT
public:
    // theme: must outlive the view.
    explicit MergeView(const Theme& theme, QWidget* parent = nullptr);

    // Call this before another key's versions are set. Their dots may be the same.
    void clear();
    // Once the user has begun, the draft stays as long as the siblings have the same dots.
    // REQUIRES: at least one sibling has a value.
    void setVersions(const MergeVersions& versions);
    const MergeDraft& draft() const { return m_model->draft(); }
    bool isEdited() const;
    // Puts text that is still being typed into the draft. Call this before the draft is written.
    void finishTyping();

Q_SIGNALS:
    void changed();
    void said(const QString& message); // for the status line

private:
    class Step;
    enum class Change { Choice, Typing, TypingElsewhere };

    void layOut();
    void connectParts();
    QPushButton* makeUndoButton(const QString& text, QKeySequence::StandardKey keys, int steps);
    void begin(const MergeDraft& draft);
    void record(const MergeDraft& next, Change change);
    void showChoices(const MergeDraft& draft);
    void showPage();
    void showSameParts();

    PartsModel* m_model;
    QUndoStack* m_steps;
    QPushButton* m_partsTab;
    QPushButton* m_wholeTab;
    QPushButton* m_undo;
    QPushButton* m_redo;
    QStackedWidget* m_pages;
    PartsTable* m_table;
    QPushButton* m_same;
    WholeVersions* m_whole;
    TextMerge* m_text;
};

} // namespace ringmaster
