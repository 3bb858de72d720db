// SPDX-License-Identifier: GPL-3.0-or-later
// The window that plays a recording or a seed of the simulator. It needs no cluster.
#pragma once

#include "nodecore/io/os/own_programs.h"
#include "ui/replay/playback.h"
#include "ui/replay/run_loader.h"
#include "ui/theme/theme.h"

#include <QCoreApplication>
#include <QMainWindow>

class QLabel;
class QStackedWidget;

namespace ringmaster {

class ElidedLabel;
class ReplayView;

class ReplayWindow : public QMainWindow {
    Q_OBJECT
public:
    // theme: must outlive the window. programFolder: where the simulator is looked for before PATH.
    explicit ReplayWindow(Theme& theme, QString programFolder = ownProgramFolder());
    ~ReplayWindow() override;

    // Replaces the run that is shown. opened() or failed() follows; the window shows the reason too.
    void open(const ReplaySubject& subject);
    // Lets the user choose a file, and opens it.
    void askForFile();

    // Null while no run is shown.
    Playback* playback() const { return m_playback.get(); }

Q_SIGNALS:
    void opened();
    void failed(const QString& why);

private:
    QWidget* makeTop();
    QWidget* makeNotice();
    void showNotice(const QString& headline, const QString& words);
    void showRun(const SharedRun& run);
    void showKeys();

    Theme& m_theme;
    const QString m_programFolder;
    std::unique_ptr<RunLoader> m_loader;
    std::unique_ptr<Playback> m_playback;
    std::unique_ptr<ReplayView> m_view; // ends before the playback that it uses
    QStackedWidget* m_pages = nullptr;  // the notice, and the view if there is one
    ElidedLabel* m_title = nullptr;
    QLabel* m_cutShort = nullptr;
    QLabel* m_headline = nullptr;
    QLabel* m_words = nullptr;
};

} // namespace ringmaster
