// SPDX-License-Identifier: GPL-3.0-or-later
// Where a person puts siblings together: a proposal that can be edited, and the button that writes it.
#pragma once

#include "ui/pages/conflicts/merge_draft.h"
#include "ui/theme/theme.h"

#include <QFrame>

class QButtonGroup;
class QHBoxLayout;
class QLabel;
class QPlainTextEdit;
class QPushButton;

namespace ringmaster {

class MergeCard : public QFrame {
    Q_OBJECT
public:
    explicit MergeCard(QWidget* parent = nullptr);

    // Call this before another key's siblings are set. Their dots may be the same.
    void forget();
    // names: of the siblings, for the choices. ancestor: as for unionOf(). An edited text and a choice stay
    // while the siblings are the same. If the siblings have no union, the user must choose before writing.
    void setSiblings(const QList<ClientSibling>& siblings, const QStringList& names,
                     const std::optional<QByteArray>& ancestor);
    void setBusy(bool isBusy);
    void setRefusal(const QString& refusal); // why the user may not write the key; empty: no reason
    void setFoot(const QString& words);      // what the write will replace, or why it failed
    bool isEdited() const { return m_isEdited; }
    // Whether the user chose a tombstone: the button then deletes the key.
    bool deletesKey() const;
    // What the button writes otherwise.
    // It has the content type and the expiry of the chosen sibling, or of keptValueOf(). The card says so.
    WholeValue value() const;

Q_SIGNALS:
    void writeAsked();

private:
    void build();
    void offerChoices();
    void addChoice(int choice, const QString& text);
    int choice() const; // -1: none; 0: the union; above: a sibling, counted from 1
    void take(int choice);
    QString unionNote() const;
    QString siblingNote() const;
    void showDraft();
    void showWriteButton();
    QByteArray bytes() const;
    WholeValue keptValue() const;
    void showKeptFacts();
    void judge();

    QList<ClientSibling> m_siblings;
    QStringList m_names; // of m_siblings
    std::optional<QByteArray> m_ancestor;
    MergeDraft m_draft;
    QByteArray m_whole; // the value of the chosen sibling
    QString m_refusal;
    bool m_isEdited = false;
    bool m_isBusy = false;
    QPlainTextEdit* m_text;
    QButtonGroup* m_choices;
    QHBoxLayout* m_buttons;
    QLabel* m_note;
    QLabel* m_validity;
    QLabel* m_type;
    QLabel* m_expiry;
    QLabel* m_foot;
    QPushButton* m_write;
};

} // namespace ringmaster
