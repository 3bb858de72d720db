// SPDX-License-Identifier: GPL-3.0-or-later
// The page Overview: the findings of the cluster, and charts of what the nodes did during the last week.
//
// It gathers figures all the time, but draws only while it is visible.
#pragma once

#include "ui/pages/dashboard/convergence.h"
#include "ui/pages/dashboard/figures/figure_points.h"
#include "ui/pages/dashboard/health/history_watch.h"
#include "ui/pages/page.h"

class QButtonGroup;
class QLabel;
class QMenu;
class QPushButton;

namespace ringmaster {

class ChartGrid;
class ElidedLabel;
class HealthOverview;
class KeyBoard;
class NodeCards;

PageSpec dashboardPage();

class DashboardPage : public Page {
    Q_OBJECT
public:
    DashboardPage(const PageContext& context, QWidget* parent);

    // The name of a node: shows only this node. ":keys": shows the hot and large keys.
    void showSubject(const QString& subject) override;
    QWidget* tools() override { return m_tools; }
    // The visible time as .csv, or a picture of the page as .png, whatever the name ends with.
    void exportTo(const QString& path);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void build();
    QWidget* buildHead();
    void buildTools();
    void addLengths(QLayout* to);
    void addActions();
    void takeSample();
    void takePast();
    FigureHistory shownFigures() const;
    void showFigures();
    void showKeys(bool areShown);
    void showHint();
    void showSubtitle(const QList<Absence>& absences);
    void showNodes();
    void showNode(const QString& name);
    void showNextNode(int direction);
    void showLast(qint64 lengthMs);
    void showSpan(TimeSpan span);
    void showAround(TimeSpan span);
    void zoom(double factor);
    void setPaused(bool isPaused);
    void askExport(const QString& suffix);
    QPixmap picture() const;
    TimeSpan wholeSpan() const;

    const PageContext m_context;
    FigureSampler m_sampler;
    HistoryWatch m_past;
    SlotDifferences m_differences;
    ConvergenceLog m_convergence;
    Convergence m_now;
    QString m_node; // empty: all
    QStringList m_nodes;
    TimeSpan m_span;
    bool m_isPaused = false;
    bool m_isSpanChosen = false;

    HealthOverview* m_overview = nullptr;
    QLabel* m_hint = nullptr;
    ElidedLabel* m_subtitle = nullptr;
    QPushButton* m_nodeButton = nullptr;
    QWidget* m_tools = nullptr;
    QPushButton* m_moreButton = nullptr;
    QPushButton* m_keysButton = nullptr;
    QList<QWidget*> m_chartButtons; // hidden while the keys are shown
    KeyBoard* m_keys = nullptr;     // takes the place of the charts
    QPushButton* m_pause = nullptr;
    QButtonGroup* m_lengths = nullptr;
    ChartGrid* m_charts = nullptr;
    NodeCards* m_cards = nullptr;
};

} // namespace ringmaster
