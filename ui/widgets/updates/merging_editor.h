// SPDX-License-Identifier: GPL-3.0-or-later
// Shows a counter as its number, and a set or a map as a table, above the controls that update it. The
// editor sends nothing itself, and shows only what setValue() gives it.
#pragma once

#include "nodecore/engine/version/crdt/value.h"

#include <QPointer>
#include <QWidget>

class QLabel;
class QLineEdit;
class QPushButton;

namespace ringmaster {

class ItemPrompt;
class TextTable;
class Theme;
class UpdateFields;

class MergingEditor : public QWidget {
    Q_OBJECT
public:
    static constexpr qsizetype mostRows = 500; // the search finds the others

    // theme: must outlive the editor.
    MergingEditor(const Theme& theme, QWidget* parent);

    // json: as a read returns it; empty for a key without a value. The input stays unless the type changes.
    void setValue(crdt::Type type, const QByteArray& json);
    // reason: see setAllowed().
    void allowUpdates(const QString& reason, bool isPossible);
    void clearInput();
    // Puts the cursor where typing changes nothing by itself: for a set with members, into the search.
    void focusFirst();
    UpdateFields& fields() const { return *m_fields; }
    // Call this for each updateAsked(). problem: empty after a success.
    void takeOutcome(const crdt::Update& update, const QString& problem);

Q_SIGNALS:
    void updateAsked(const ringmaster::crdt::Update& update);
    void inputRefused(const QString& problem);

protected:
    bool event(QEvent* event) override;

private:
    QLayout* makeActs();
    void connectTable();
    void connectSearch();
    Result<QByteArray> chosenName() const;
    void showType();
    void showItems();
    void ask(int act);
    void openItem();

    const Theme& m_theme;
    QByteArray m_json;
    crdt::Value m_value;

    QLabel* m_heading;
    QLineEdit* m_search;
    QLabel* m_count;
    QLabel* m_number;
    TextTable* m_table;
    UpdateFields* m_fields;
    QList<QPushButton*> m_acts; // by UpdateFields::actsOn()
    QPushButton* m_open;
    QPointer<ItemPrompt> m_saving; // has asked for the latest update
};

} // namespace ringmaster
