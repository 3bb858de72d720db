// SPDX-License-Identifier: GPL-3.0-or-later
// Four tables: the keys and slots with the most requests, the largest values, and the keys with most
// siblings.
//
// While the board is visible it asks for the hot keys once a second, and lets each node search its disk once,
// page by page.
#pragma once

#include "ui/pages/dashboard/keys/key_rankings.h"
#include "ui/pages/page.h"
#include "ui/session/member_poll.h"

class QGridLayout;
class QLabel;

namespace ringmaster {

class TextTable;
struct TextColumn;

class KeyBoard : public QWidget {
    Q_OBJECT
public:
    KeyBoard(const PageContext& context, QWidget* parent);

    void setNode(const QString& name); // empty: all
    void searchAgain();

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    struct Search {
        QList<ClientKeySize> byBytes;
        QList<ClientKeySize> bySiblings;
        int slotsDone = 0;
        bool hasFailed = false;
    };

    TextTable* addTable(QGridLayout* grid, int row, int column, const QString& title,
                        const QList<TextColumn>& columns);
    void openKey(const QByteArray& bytes, const QString& page);
    void search(const QString& node, const QString& cursor);
    void showHot();
    void showLargest();

    const PageContext m_context;
    QString m_node;
    MemberPoll<ClientHotSpots> m_hot;
    std::map<QString, Search> m_searches; // by node
    std::unique_ptr<QObject> m_searchCalls;

    TextTable* m_hotKeys = nullptr;
    TextTable* m_hotSlots = nullptr;
    TextTable* m_largest = nullptr;
    TextTable* m_mostSiblings = nullptr;
    QLabel* m_hotNote;
    QLabel* m_searchNote;
};

} // namespace ringmaster
