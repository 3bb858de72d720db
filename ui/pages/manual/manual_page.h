// SPDX-License-Identifier: GPL-3.0-or-later
// The manual: a list of its chapters, and one chapter with working links. Uses no network.
#pragma once

#include "ui/pages/page.h"

class QListWidget;
class QPushButton;
class QTextBrowser;

namespace ringmaster {

PageSpec manualPage();

class ManualPage : public Page {
    Q_OBJECT
public:
    ManualPage(const PageContext& context, QWidget* parent);

    // subject: a chapter with an optional heading, such as "operating/backup.md#restore".
    void showSubject(const QString& subject) override;
    QWidget* tools() override;

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Place {
        QString chapter;
        int scrolled = 0;
    };

    void listChapters();
    void showChapter(const Place& place);
    void follow(const QUrl& link);

    const PageContext m_context;
    QListWidget* m_chapters;
    QTextBrowser* m_text;
    QPushButton* m_back;
    QString m_chapter;     // empty until the page is first shown
    QList<Place> m_before; // for "Back"; the latest last
};

} // namespace ringmaster
