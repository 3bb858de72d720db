// SPDX-License-Identifier: GPL-3.0-or-later
// The line at the bottom: the cluster's verdict, the rate and latency of requests if there is room, and the
// nodes as marks. say() temporarily replaces the verdict by a message. The button More shows the reasons for
// the verdict, or the sentences of a message that find no room.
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

    // Until there is a verdict, the line says what the facts tell.
    void setFacts(const ClusterFacts& facts, const ClusterHealth& health);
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
    void takeVerdict(const ClusterHealth& health);
    void showMessage(const QString& message, const QString& role);
    void showWords();
    void fitWords(const QString& text);
    void showWholeText();

    const Theme& m_theme;
    QString m_sentence;
    QString m_reasons;     // for the verdict; each begins with a line break
    QString m_message;     // shown instead of the sentence for now
    QString m_messageRole; // see makeLabel()
    Health m_health = Health::Unknown;
    Health m_availability = Health::Unknown; // by the facts, which change before the verdict does
    QTimer m_messageTime;
    QString m_fitted; // all that More shows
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
