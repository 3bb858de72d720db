// SPDX-License-Identifier: GPL-3.0-or-later
// The Stories page: opens with a gallery, and plays a built-in story or the user's own script step by step,
// as slides.
//
// A story runs on the open cluster, or on a temporary one that the page starts and that ends with the window.
// It never runs on a cluster that is marked as production.
#pragma once

#include "ui/flows/present/story_teller.h"
#include "ui/flows/scenarios/open_cluster.h"
#include "ui/pages/page.h"

class QLabel;
class QListView;
class QPushButton;
class QStackedWidget;

namespace ringmaster {

class ScriptEditor;
class SlideView;
class StepList;
class StoryActs;
class StoryControls;
class StoryGallery;
class StoryPlace;

PageSpec storiesPage();

class StoriesPage : public Page {
    Q_OBJECT
public:
    StoriesPage(const PageContext& context, QWidget* parent);

    // subject: the name of a story, which is opened. "read-repair:3" also plays its first three steps, on a
    // cluster of its own. ":recent" saves the session's journal as a story, and opens that.
    void showSubject(const QString& subject) override;
    // A story on the open cluster cleans up before the window closes.
    bool mayClose(const std::function<void()>& proceed) override;

    QWidget* tools() override { return m_tools; }

protected:
    void showEvent(QShowEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QWidget* buildStory();
    void buildTools();

    bool isOwnScriptChosen() const;
    void showOwnScriptInGallery();
    void listOwnStories();
    QString chosenFile() const; // empty unless it is one of m_files
    void openChosen();
    void saveRecent();
    void takeOwnScript();
    void takeEdit();
    void edit();
    bool checkScript();
    void choose(int row);
    void showGallery();
    void showStory();
    void showTools();
    void focusView();
    scenario::ClusterPort& port();
    void startRun();
    void startUnlessActive();
    void step();
    void playOrPause();
    void stop();
    void takeEnd();
    void goOn();
    bool isPlaying() const;
    std::chrono::milliseconds timeToSee() const;
    void setPace(std::chrono::milliseconds pace);

    const scenario::Run& shownRun() const;
    void showNow();
    void showStep(int row);
    void markShownStep();

    const PageContext m_context;
    OpenCluster m_open;
    scenario::TemporaryCluster m_own;
    SlideView* m_picture;
    StoryTeller m_teller;
    scenario::Runner& m_runner;          // the teller's
    scenario::Run m_chosen;              // the chosen script as a run that has not started
    bool m_showsRunner = false;          // the runner's run is of the chosen script
    bool m_runsOnOwn = false;            // of the latest run
    int m_round = 0;                     // counts repeated runs from 1
    std::chrono::milliseconds m_pace{0}; // the time to read the sentence of a step
    std::function<void()> m_closeWhenClean;

    QList<std::pair<QString, scenario::Script>> m_files; // the user's other stories, with their paths
    StepList* m_steps;
    StoryGallery* m_stories; // the built-in ones, the editor's script, and m_files
    ScriptEditor* m_editor;
    QStackedWidget* m_views; // the gallery, and the chosen story
    StoryControls* m_controls;
    StoryPlace* m_place;
    QAction* m_newScript = nullptr;
    QAction* m_openScript = nullptr;
    QAction* m_saveScript = nullptr;
    QAction* m_saveScriptAs = nullptr;
    QWidget* m_galleryTools = nullptr;
    QWidget* m_storyTools = nullptr;
    QPushButton* m_back = nullptr;
    QPushButton* m_edit = nullptr;
    StoryActs* m_acts = nullptr;
    QWidget* m_tools = nullptr;
    QPushButton* m_script = nullptr;
    QLabel* m_status = nullptr;
    QListView* m_stepView = nullptr;
};

} // namespace ringmaster
