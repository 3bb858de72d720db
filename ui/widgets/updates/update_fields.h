// SPDX-License-Identifier: GPL-3.0-or-later
// The line in which a person types one update: an amount, a member, or a field with its value.
#pragma once

#include "nodecore/engine/version/crdt/value.h"

#include <QWidget>

class QLineEdit;

namespace ringmaster {

class UpdateFields : public QWidget {
    Q_OBJECT
public:
    // prefix: of the fields' object names.
    UpdateFields(const QString& prefix, QWidget* parent);

    // What can be done to a value of the type, such as "Add" and "Remove". The first is the usual act.
    static QStringList actsOn(crdt::Type type);

    // Also empties the fields.
    void setType(crdt::Type type);
    crdt::Type type() const { return m_type; }
    // The field stands for exactly these bytes until it is edited, even if it cannot show them.
    void setName(const QByteArray& name);
    // Returns Malformed while none is typed.
    [[nodiscard]] Result<QByteArray> name() const;
    // act: an index of actsOn(). Returns Malformed with what is missing.
    [[nodiscard]] Result<crdt::Update> update(int act) const;
    // True if a member, or the value of a field, was typed and not sent. Names and amounts are no drafts.
    bool holdsDraft() const;
    bool hasTypedName() const;
    // The cluster has taken this update. If the fields still show it, they hold no draft.
    void markSent(const crdt::Update& sent);
    // Selects the first field, so that typing replaces it.
    void focusFirst();

Q_SIGNALS:
    void submitted(); // by Return
    void nameTyped();
    void changed();

private:
    crdt::Type m_type = crdt::Type::Counter;
    std::optional<QByteArray> m_givenName;
    bool m_isSent = false;
    QLineEdit* m_name;
    QLineEdit* m_value;
};

} // namespace ringmaster
