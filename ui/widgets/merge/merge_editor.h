// SPDX-License-Identifier: GPL-3.0-or-later
// The merge of a text, in which a person can type. Each edit becomes a choice for the parts that it touches,
// so all other lines keep their bytes, and the other clashes stay open. An open clash is an empty line that
// only typing on this line can replace. The editor has no undo of its own.
#pragma once

#include "ui/widgets/merge/merge_draft.h"

#include <QPlainTextEdit>

#include <optional>

namespace ringmaster {

class Theme;

class MergeEditor : public QPlainTextEdit {
    Q_OBJECT
public:
    // theme: must outlive the editor.
    MergeEditor(const Theme& theme, QWidget* parent);

    // REQUIRES: the draft has the form Lines, or no parts.
    void showChoices(const MergeDraft& draft);
    // line: within the part, counted from 0.
    void moveTo(int part, int line);

Q_SIGNALS:
    // The receiver answers with showChoices(). isInSameLine: as the edit before it.
    void typed(const ringmaster::MergeDraft& draft, bool isInSameLine);
    void said(const QString& message);

protected:
    bool event(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    QMimeData* createMimeDataFromSelection() const override;
    void insertFromMimeData(const QMimeData* source) override;

private:
    // One block of the document.
    struct Line {
        int part = 0;
        QString text = {};
        QString end = {}; // empty within a long line, which Qt could not lay out quickly as one block
    };
    struct Edit {
        int firstPart = 0;
        int lastPart = 0;
        bool removesClash = false;
        bool mixesParts = false;
        bool isInSameLine = false;
    };

    static void appendLines(int part, const QString& content, QList<Line>& lines);
    void replaceBlocks(const QList<Line>& lines);
    void followDocument(int position, int removed, int added);
    void reportEdit();
    QList<std::pair<int, QRect>> visibleBlocks() const;
    void paintNumbers();

    const Theme& m_theme;
    MergeDraft m_draft;
    QList<Line> m_lines{Line()};
    int m_partWithMark = -1; // begins with the text's byte order mark, which the document does not get
    std::optional<Edit> m_edit;
    int m_typedLine = -1;
    bool m_isInStep = false; // the document and the draft are being given the same change
};

} // namespace ringmaster
