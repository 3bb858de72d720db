// SPDX-License-Identifier: GPL-3.0-or-later
// The manual in a window of its own: a search field, the chapters or the sections that were found, and one
// chapter with working links. Uses no network.
#pragma once

#include "ui/theme/theme.h"

#include <QTimer>
#include <QWidget>

class QLabel;
class QLineEdit;
class QListWidget;
class QPushButton;
class QTextBrowser;

namespace ringmaster {

class ManualWindow : public QWidget {
    Q_OBJECT
public:
    // Pages and --screenshot open the manual as if it were a page with this id.
    static constexpr QLatin1StringView pageId{"manual"};

    // theme: must outlive the window.
    ManualWindow(const Theme& theme, QWidget* parent);

    // Shows and raises the window. place: a chapter with an optional heading, such as
    // "operating/backup.md#restore"; empty keeps the present one; "?words" searches.
    void open(const QString& place);

private:
    struct Place {
        QString chapter;
        int scrolled = 0;
    };

    void build();
    void fillList();
    void goTo(const QString& link, const QString& from); // from: the chapter to which the link is relative
    void revealMatch();
    void showChapter(const Place& place);
    void markWords();

    const Theme& m_theme;
    QLineEdit* m_find;
    QListWidget* m_list;
    QTextBrowser* m_text;
    QPushButton* m_back;
    QLabel* m_note;
    QTimer m_pause; // in typing, after which the search runs
    QString m_chapter;
    QList<Place> m_before; // for "Back"; the latest last
};

} // namespace ringmaster
