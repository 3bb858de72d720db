// SPDX-License-Identifier: GPL-3.0-or-later
// What the window shows while its cluster serves: the sections, the pages, and the right column with the
// forms and the inspector. Connects these parts with each other, and opens the manual for them.
#pragma once

#include "ui/pages/page.h"
#include "ui/widgets/forms/forms_panel.h"

class QSplitter;

namespace ringmaster {

class InspectorPanel;
class ManualWindow;
class NodeActs;
class PageDeck;
class StatusLine;

class PageArea : public QWidget {
    Q_OBJECT
public:
    // All references must outlive the page area.
    PageArea(Session& session, const Theme& theme, NodeActs& acts, StatusLine& status,
             const QList<PageSpec>& pages, QWidget* parent);
    ~PageArea() override;

    PageDeck& deck() const { return *m_deck; }
    InspectorPanel& inspector() const { return *m_inspector; }

    // id: see PageDeck::entryOf(), or "manual". Does nothing if there is no such page.
    void openPage(const QString& id, const QString& subject = {});
    // Like openPage(), and moves the keyboard focus to the page, so that its keys work at once.
    void enterPage(const QString& id, const QString& subject = {});
    void openJob(const JobRequest& request);
    // Opens the first page if the current one hides the forms and the inspector.
    void showColumn();
    void enterForm(FormsPanel::Tab form);
    void showKey(const Key& key);

    // Of the right column, as the user has dragged it; 0 fits it to the window.
    int columnWidth() const { return m_columnWidth; }
    void setColumnWidth(int width) { m_columnWidth = width; }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void build();
    void addPages(const QList<PageSpec>& pages, NodeActs& acts);
    void connectInspector();
    void connectForms();
    void useSelectedKey(bool reads);
    void showSelection();

    Session& m_session;
    const Theme& m_theme;
    StatusLine& m_status;
    PageDeck* m_deck = nullptr;
    QSplitter* m_across = nullptr; // the deck and the right column
    int m_columnWidth = 0;
    InspectorPanel* m_inspector = nullptr;
    FormsPanel* m_forms = nullptr;
    ManualWindow* m_manual = nullptr; // null until it is first opened
    Selection m_selection;            // that the forms were last told of
};

} // namespace ringmaster
