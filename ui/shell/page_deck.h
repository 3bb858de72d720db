// SPDX-License-Identifier: GPL-3.0-or-later
// The pages, of which one is shown, below a row with the tabs of its section and with its tools, which get a
// second row if they need it. Keeps the rail in step. Each section remembers its last page. A page
// that opens beside another one takes a column at the right.
#pragma once

#include "ui/pages/page.h"

#include <QMap>

class QHBoxLayout;
class QPushButton;
class QStackedWidget;

namespace ringmaster {

class SectionRail;

class PageDeck : public QWidget {
    Q_OBJECT
public:
    struct Entry {
        PageSpec spec;
        Page* page = nullptr;
        QPushButton* button = nullptr; // opens the page: its tab, or a tool of the page beside it
        QWidget* tools = nullptr;      // holds Page::tools()
    };

    // rail: must live as long as the deck.
    PageDeck(SectionRail& rail, QWidget* parent);

    void addPage(const PageSpec& spec, const PageContext& context);
    const QList<Entry>& entries() const { return m_entries; }
    // Each page, followed by its parts.
    QList<PagePart> destinations() const;
    // id: of a page or of a part; "ring" and "nodes" are the former ids of "live" and "servers". Null if
    // there is no such page.
    const Entry* entryOf(const QString& id) const;
    // Of two pages that are shown, the one at the right. REQUIRES: a page was added.
    const Entry& current() const { return m_entries.at(m_current); }
    // Does nothing if there is no such page. subject: see Page::showSubject(); may be empty.
    void open(const QString& id, const QString& subject = {});

Q_SIGNALS:
    void opened();

protected:
    bool event(QEvent* event) override;

private:
    void fitRow();
    QWidget* holderFor(QWidget* tools);
    QPushButton* addTab(const PageSpec& spec, const Theme& theme);
    QPushButton* addToggle(const PageSpec& spec);
    void showBadges(PageSection section);

    SectionRail& m_rail;
    QHBoxLayout* m_tabs;
    QHBoxLayout* m_row;
    QStackedWidget* m_stack;
    QStackedWidget* m_side;
    QList<Entry> m_entries;
    qsizetype m_current = 0;
    QMap<PageSection, QString> m_lastPage;
};

} // namespace ringmaster
