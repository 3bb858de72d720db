// SPDX-License-Identifier: GPL-3.0-or-later
// The field in which the user searches for keys: by prefix, by range, by pattern, or for text in the values.
#pragma once

#include "nodecore/client/listing/key_search.h"

#include <QTimer>
#include <QWidget>

class QLabel;
class QLineEdit;
class QPushButton;

namespace ringmaster {

class SearchBar : public QWidget {
    Q_OBJECT
public:
    enum class Mode { Prefix, Range, Pattern, Values };

    explicit SearchBar(QWidget* parent);

    KeyQuery query() const;
    Mode mode() const { return m_mode; }
    void setMode(Mode mode);
    // A search in values goes on below this prefix; every other search is replaced.
    void setPrefix(const QByteArray& prefix);
    void setCount(const QString& words);
    QLineEdit* field() const { return m_field; }
    // One for each mode; they also move the focus to the field.
    const QList<QAction*>& modeActions() const { return m_modeActions; }

Q_SIGNALS:
    void queryChanged(); // after a pause in typing; the query may be the same as before
    void rowsAsked();    // by Return or Down

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QLineEdit* makeField(const QString& objectName, const QString& name);
    void addMode(Mode mode, const QString& text);
    void showMode();
    void announce();

    QLineEdit* m_field;
    QLabel* m_before;
    QLineEdit* m_rangeEnd; // m_field then has the start
    QPushButton* m_modeButton;
    QLabel* m_count;
    QList<QAction*> m_modeActions; // by Mode
    QTimer m_typing;
    Mode m_mode = Mode::Prefix;
    QByteArray m_prefix; // of setPrefix(), until the user types another; need not be text
};

} // namespace ringmaster
