// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/data_dock.h"

#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/style_sheet.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPointer>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>

namespace ringmaster {

namespace {

// Asks for the height of its form. If the window is too small for that, scrolls to the form's last problem.
class FormScroller final : public QScrollArea {
public:
    FormScroller(RequestForm* form, QWidget* parent)
        : QScrollArea(parent)
    {
        setWidgetResizable(true);
        setFrameShape(QFrame::NoFrame);
        setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        setFocusPolicy(Qt::NoFocus);
        setWidget(form);
        connect(form, &RequestForm::asked, this, [this] {
            m_problem = nullptr;
            verticalScrollBar()->setValue(0);
        });
        connect(form, &RequestForm::problemShown, this, [this](QWidget* where) {
            m_problem = where;
            showProblem();
        });
        // The form gets its new height later, and places its widgets after that.
        connect(verticalScrollBar(), &QScrollBar::rangeChanged, this, &FormScroller::showProblem,
                Qt::QueuedConnection);
    }

    QSize minimumSizeHint() const override { return widget()->minimumSizeHint(); }
    QSize sizeHint() const override { return widget()->sizeHint(); }

private:
    bool event(QEvent* event) override
    {
        if (event->type() == QEvent::LayoutRequest)
            updateGeometry();
        return QScrollArea::event(event);
    }
    void showProblem()
    {
        constexpr int messageHeight = 48; // below a field
        if (!m_problem)
            return;
        ensureVisible(0, m_problem->geometry().bottom(), 0, messageHeight);
        ensureVisible(0, m_problem->y(), 0, 0);
    }

    QPointer<QWidget> m_problem;
};

} // namespace

DataDock::DataDock(KeyValuePort& port, const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_write(new WriteForm(port, theme, this))
    , m_read(new ReadForm(port, theme, this))
    , m_toggle(new QPushButton(this))
    , m_last(new ElidedLabel(QStringLiteral("secondary"), this))
    , m_body(makeBody())
{
    setProperty("ground", QStringLiteral("panel"));
    setAttribute(Qt::WA_StyledBackground);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(makeBar());
    layout->addWidget(m_body, 1);
    connect(m_write, &WriteForm::answered, this, &DataDock::keyShown);
    connect(m_read, &ReadForm::answered, this, &DataDock::keyShown);
    connect(m_read, &ReadForm::answered, m_write, &WriteForm::remember);
    connect(m_write, &WriteForm::answered, this,
            [this](const Key& key) { showLast(tr("Last: wrote %1").arg(visibleBytes(key.bytes()))); });
    connect(m_read, &ReadForm::answered, this,
            [this](const Key& key) { showLast(tr("Last: read %1").arg(visibleBytes(key.bytes()))); });
    // Each form takes over the other one's key when a request is sent. When the answer arrives, the user may
    // already have typed something else.
    connect(m_write, &WriteForm::asked, m_read, &ReadForm::setKey);
    connect(m_read, &ReadForm::asked, m_write, &WriteForm::followKey);
    connect(m_read, &ReadForm::clockTaken, m_write, &WriteForm::useClock);
    setOpen(true);
}

QWidget* DataDock::makeBar()
{
    auto* bar = new QWidget(this);
    bar->setFixedHeight(closedHeight);
    m_toggle->setObjectName(QStringLiteral("dockToggle"));
    m_toggle->setProperty("kind", QStringLiteral("bar"));
    connect(m_toggle, &QPushButton::clicked, this, [this] { Q_EMIT openAsked(!m_open); });
    auto* layout = new QHBoxLayout(bar);
    layout->setContentsMargins(12, 0, 24, 0);
    layout->setSpacing(16);
    layout->addWidget(m_toggle);
    layout->addWidget(m_last, 1);
    layout->addStretch(0); // keeps the toggle on the left while m_last is hidden
    return bar;
}

QWidget* DataDock::makeBody()
{
    auto* body = new QWidget(this);
    auto* rule = new QFrame(body);
    rule->setProperty("rule", QStringLiteral("down"));
    auto* layout = new QHBoxLayout(body);
    layout->setContentsMargins(24, 0, 24, 12);
    layout->setSpacing(24);
    layout->addWidget(new FormScroller(m_write, body), 1);
    layout->addWidget(rule);
    layout->addWidget(new FormScroller(m_read, body), 1);
    return body;
}

void DataDock::setFacts(const ClusterFacts& facts)
{
    m_write->setFacts(facts);
    m_read->setFacts(facts);
}

void DataDock::setKey(const QString& key)
{
    m_write->setKey(key);
    m_read->setKey(key);
}

void DataDock::setOpen(bool open)
{
    m_open = open;
    m_body->setVisible(open);
    m_last->setVisible(!open);
    m_toggle->setText(open ? tr("▾  Write and read") : tr("▴  Write and read"));
    m_toggle->setAccessibleName(open ? tr("Close the forms") : tr("Open the forms"));
    m_toggle->setToolTip(tr("Ctrl+S opens the Write form, Ctrl+R the Read form"));
}

void DataDock::showLast(const QString& outcome)
{
    m_last->setWhole(outcome, Qt::ElideRight);
}

} // namespace ringmaster
