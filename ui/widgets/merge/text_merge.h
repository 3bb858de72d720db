// SPDX-License-Identifier: GPL-3.0-or-later
// A draft of the form Lines: the versions side by side, and below them the merge.
#pragma once

#include "ui/widgets/merge/merge_draft.h"
#include "ui/widgets/values/side_by_side.h"

#include <QWidget>

class QPushButton;

namespace ringmaster {

class FindBar;
class MergeEditor;
class Theme;

class TextMerge : public QWidget {
    Q_OBJECT
public:
    // theme: must outlive the widget.
    TextMerge(const Theme& theme, QWidget* parent);

    // For other versions. A draft of another form leaves the widget empty.
    void reset(const MergeDraft& draft);
    // For other choices among the same versions.
    void showChoices(const MergeDraft& draft);

Q_SIGNALS:
    // The receiver answers both with showChoices().
    void chosen(const ringmaster::MergeDraft& draft);
    void typed(const ringmaster::MergeDraft& draft, bool isInSameLine);
    void said(const QString& message);

protected:
    bool event(QEvent* event) override;

private:
    void layOut();
    SideBySide::Offer offerOf(int part, int version) const;
    void choose(const PartContent& content);
    void showNextClash();
    void showActs();

    MergeDraft m_draft;
    SideBySide* m_versions;
    MergeEditor* m_editor;
    FindBar* m_find;
    QPushButton* m_together;
    QPushButton* m_next;
};

} // namespace ringmaster
