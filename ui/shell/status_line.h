// SPDX-License-Identifier: GPL-3.0-or-later
// The line at the bottom: whether every key can be read and written, the rate and latency of requests if
// there is room, and the nodes as marks. say() temporarily replaces the sentence by a message.
// Sentences that find no room are left out whole, and the button More shows them.
#pragma once

#include "nodecore/protocol/health/finding.h"
#include "ui/session/cluster_facts.h"
#include "ui/theme/theme.h"

#include <QTimer>
#include <QWidget>

class QLabel;
class QPushButton;

namespace ringmaster {

class NodeMarks;

class StatusLine : public QWidget {
    Q_OBJECT
public:
    // theme: must outlive the line.
    explicit StatusLine(const Theme& theme, QWidget* parent = nullptr);

    // The facts tell at once what can be read and written; the findings add what else is wrong.
    void setFacts(const ClusterFacts& facts, const QList<Finding>& findings = {});
    // Both for a few seconds, in place of the sentence.
    void say(const QString& message);
    void sayWithUndo(const QString& message); // beside a button that emits undoAsked()
    void withdrawUndo();                      // removes such a message, if one is shown
    void refuse(const QString& message);      // something could not be done
    QString sentence() const;
    Health health() const { return m_health; }
    // Stands before the words. A message has none, unless it is a refusal.
    std::optional<Health> sign() const;
    NodeMarks* marks() const { return m_marks; }

Q_SIGNALS:
    void undoAsked();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void addGravest(const QList<Finding>& findings);
    void showMessage(const QString& message, const QString& role);
    void showWords();
    void fitWords(const QString& text, int room);
    void showWholeText();

    const Theme& m_theme;
    QString m_sentence;
    QString m_message;     // shown instead of the sentence for now
    QString m_messageRole; // see makeLabel()
    Health m_health = Health::Unknown;
    bool m_isSplit = false;
    QTimer m_messageTime;
    QString m_fitted; // the text of the last fitWords()
    int m_fittedRoom = 0;
    QLabel* m_words;
    QPushButton* m_more;
    QPushButton* m_undo;
    QLabel* m_figures;
    NodeMarks* m_marks;
    QList<NodeRow> m_nodes;
};

// For example "810 requests/s · p99 read 1.2 ms, write 2.8 ms"; empty if nothing is known.
QString figureWords(const ClusterSnapshot& snapshot);

} // namespace ringmaster
