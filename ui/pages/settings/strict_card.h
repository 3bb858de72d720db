// SPDX-License-Identifier: GPL-3.0-or-later
// Lists the strict prefixes, and adds and removes them.
#pragma once

#include "ui/pages/page.h"
#include "ui/theme/text_table.h"
#include "ui/widgets/cards/titled_card.h"

#include <QLineEdit>

#include <optional>

namespace ringmaster {

class StrictCard : public TitledCard {
    Q_OBJECT
public:
    StrictCard(const PageContext& context, QWidget* parent);

private:
    void showPrefixes();
    std::optional<QByteArray> chosenPrefix() const;
    void add();
    void remove();
    void change(const QByteArray& prefix, bool isStrict);

    PageContext m_context;
    TextTable* m_table;
    QLineEdit* m_prefix;
    QPushButton* m_add;
    QPushButton* m_remove;
    QLabel* m_outcome = nullptr;
    bool m_isChanging = false;
};

} // namespace ringmaster
