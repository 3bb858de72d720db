// SPDX-License-Identifier: GPL-3.0-or-later
// A panel of a page: a title with controls at its right, and a column of content below.
#pragma once

#include <QFrame>

class QHBoxLayout;
class QLabel;
class QPushButton;
class QVBoxLayout;

namespace ringmaster {

class ElidedLabel;

class TitledCard : public QFrame {
    Q_OBJECT
public:
    TitledCard(const QString& title, QWidget* parent);

    void setTitle(const QString& title);
    void addToHead(QWidget* control);
    QVBoxLayout* body() const { return m_body; }
    // Adds a label that wraps to the body. role: see makeLabel().
    QLabel* addText(const QString& text, const QString& role);
    // Adds a row of controls to the body, which continues below where it has no room.
    void addControls(const QList<QWidget*>& controls);

private:
    ElidedLabel* m_title;
    QHBoxLayout* m_head;
    QVBoxLayout* m_body;
};

// Makes `content` fill the page, and scroll where the page is too low.
void fillWithScrolling(QWidget* page, QWidget* content);

} // namespace ringmaster
