// SPDX-License-Identifier: GPL-3.0-or-later
// The start screen in a home folder of its own, and its use by mouse and keyboard. A base of test suites.
#pragma once

#include "tests/support/patience.h"
#include "tests/ui/screenshots.h"
#include "ui/shell/clusters_window.h"

#include <QAbstractButton>
#include <QLineEdit>
#include <QScrollArea>
#include <QTemporaryDir>
#include <QTest>

namespace ringmaster {

class ClustersWindowFixture {
protected:
    void showWindow();
    template <class T>
    T* part(const char* name, QWidget* in = nullptr) const
    {
        return (in != nullptr ? in : m_window.get())->findChild<T*>(QString::fromLatin1(name));
    }
    void press(const char* name, QWidget* in = nullptr) const;
    void type(const char* name, const QString& text, QWidget* in = nullptr) const;
    ClusterCard* card() const; // of the new cluster
    QString cardWords() const { return card() != nullptr ? card()->accessibleDescription() : QString(); }
    void shoot(const QString& name) { keepScreenshots(*m_window, *m_theme, name); }

    QTemporaryDir m_home;
    QString m_folder;
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<ClustersWindow> m_window;
};

inline void ClustersWindowFixture::showWindow()
{
    qputenv("XDG_DATA_HOME", QFile::encodeName(m_home.path()));
    qputenv("XDG_CONFIG_HOME", QFile::encodeName(m_home.path()));
    m_theme = std::make_unique<Theme>(ThemeMode::Light);
    m_window = std::make_unique<ClustersWindow>(*m_theme);
    m_window->show();
    QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
    QTRY_VERIFY_WITH_TIMEOUT(m_window->finder().hasLooked(), patienceMs);
}

inline void ClustersWindowFixture::press(const char* name, QWidget* in) const
{
    auto* button = part<QAbstractButton>(name, in);
    QVERIFY2(button != nullptr && button->isVisible(), name);
    m_window->findChild<QScrollArea*>()->ensureWidgetVisible(button);
    QTest::mouseClick(button, Qt::LeftButton);
}

inline void ClustersWindowFixture::type(const char* name, const QString& text, QWidget* in) const
{
    auto* edit = part<QLineEdit>(name, in);
    edit->setFocus();
    edit->selectAll();
    QTest::keyClicks(edit, text);
}

inline ClusterCard* ClustersWindowFixture::card() const
{
    for (ClusterCard* card : m_window->findChildren<ClusterCard*>()) {
        if (card->cluster().place == m_folder)
            return card;
    }
    return nullptr;
}

} // namespace ringmaster
