// SPDX-License-Identifier: GPL-3.0-or-later
// The pages, of which one is shown, below a row with the tabs of its section and with its tools, which get a
// second row if they need it. Keeps the rail in step. Each section remembers its last page.
#pragma once

#include "ui/pages/page.h"

#include <QMap>

class QHBoxLayout;
class QStackedWidget;

namespace ringmaster {

class SectionRail;
class TabButton;

class PageDeck : public QWidget {
    Q_OBJECT
public:
    struct Entry {
        PageSpec spec;
        Page* page = nullptr;
        TabButton* tab = nullptr;
        QWidget* tools = nullptr; // holds Page::tools(); null if the page has none
    };

    // rail: must live as long as the deck.
    PageDeck(SectionRail& rail, QWidget* parent);

    void addPage(const PageSpec& spec, const PageContext& context);
    const QList<Entry>& entries() const { return m_entries; }
    // Null if there is no such page. "ring" and "nodes" are the former names of "live" and "servers".
    const Entry* entryOf(const QString& id) const;
    // REQUIRES: a page was added.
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
    void showBadges(PageSection section);

    SectionRail& m_rail;
    QHBoxLayout* m_tabs;
    QHBoxLayout* m_row;
    QStackedWidget* m_stack;
    QList<Entry> m_entries;
    qsizetype m_current = 0;
    QMap<PageSection, QString> m_lastPage;
};

} // namespace ringmaster
