// SPDX-License-Identifier: GPL-3.0-or-later
// Lists the strict and the indexed prefixes in one table, and adds and removes them. Asks for the state of
// the indexes only while it is shown.
#pragma once

#include "nodecore/client/listing/range_calls.h"
#include "ui/pages/page.h"
#include "ui/theme/text_table.h"
#include "ui/widgets/cards/titled_card.h"

#include <QLineEdit>
#include <QTimer>

#include <optional>

namespace ringmaster {

struct Danger;
class PrefixesCard : public TitledCard {
    Q_OBJECT
public:
    PrefixesCard(const PageContext& context, QWidget* parent);

protected:
    void showEvent(QShowEvent* event) override;

private:
    enum class Change { Add, Remove };

    void build();
    void addCommand(const QString& title, const QString& command);
    const ClusterSnapshot& cluster() const { return m_context.session.facts().snapshot; }
    void askForIndexes();
    void takeIndexes(const QList<ClientIndex>& indexes);
    void showPrefixes();
    void showProgress();
    std::optional<QByteArray> chosenAmong(const QByteArrayList& prefixes) const;

    static Danger questionOnSlip(const QByteArray& prefix);
    void askToAddStrict();
    void askToRemoveStrict();
    void askToAddIndex();
    void askToRemoveIndex();
    void changeStrict(const QByteArray& prefix, Change change);
    void changeIndex(const QByteArray& prefix, Change change);
    void beginChange();
    void endChange(const QByteArray& prefix, const QString& problem);

    PageContext m_context;
    TextTable* m_table;
    TextTable* m_progress;
    QLineEdit* m_prefix;
    QPushButton* m_addStrict;
    QPushButton* m_removeStrict;
    QPushButton* m_addIndex;
    QPushButton* m_removeIndex;
    QLabel* m_outcome = nullptr;
    QList<ClientIndex> m_indexes;
    QTimer m_askAgain;
    bool m_isChanging = false;
};

} // namespace ringmaster
