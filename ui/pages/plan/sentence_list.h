// SPDX-License-Identifier: GPL-3.0-or-later
// Sentences below each other, each after a sign for its tone, under an optional heading.
#pragma once

#include "ui/theme/glyphs.h"
#include "ui/theme/theme.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace ringmaster {

struct PlanSentence {
    QString text;
    Health tone = Health::Unknown;
    QString action{}; // the text of a button after the sentence; empty: no button
    friend bool operator==(const PlanSentence&, const PlanSentence&) = default;
};

class SentenceList : public QWidget {
    Q_OBJECT
public:
    // theme must outlive the list. heading: may be empty.
    SentenceList(const Theme& theme, const QString& heading, QWidget* parent);

    // Hides the list, with its heading, if there are no sentences.
    void setSentences(const QList<PlanSentence>& sentences);
    const QList<PlanSentence>& sentences() const { return m_sentences; }

Q_SIGNALS:
    void actionAsked(qsizetype sentence);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Row {
        QLabel* text = nullptr;
        QPushButton* action = nullptr;
    };
    void addRow();

    const Theme& m_theme;
    QList<PlanSentence> m_sentences;
    QList<Row> m_rows; // rows beyond the sentences are hidden
};

} // namespace ringmaster
