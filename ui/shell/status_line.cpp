// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/status_line.h"

#include "ui/session/health/health_watch.h"
#include "ui/session/words.h"
#include "ui/shell/whole_sentences.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/nodes/node_marks.h"
#include "ui/widgets/ring/ring_words.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr int statusHeight = 32;
constexpr int usualStatusLines = 2;
constexpr int mostStatusLines = 4; // for a first sentence that needs them
constexpr qsizetype mostStatusLetters = 4000;
constexpr int healthSize = 9;
constexpr int messageMs = 8000;

} // namespace

StatusLine::StatusLine(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_words(makeLabel({}, QStringLiteral("body"), this))
    , m_more(new QPushButton(tr("More"), this))
    , m_undo(new QPushButton(tr("Undo"), this))
    , m_figures(makeLabel({}, QStringLiteral("secondary"), this))
    , m_marks(new NodeMarks(theme, this))
{
    setProperty("ground", QStringLiteral("panel"));
    setAttribute(Qt::WA_StyledBackground);
    setFixedHeight(statusHeight);
    m_words->setObjectName(QStringLiteral("statusWords"));
    m_words->setWordWrap(true);
    m_words->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_more->setObjectName(QStringLiteral("statusMore"));
    m_more->setProperty("kind", QStringLiteral("link"));
    m_more->hide();
    connect(m_more, &QPushButton::clicked, this, &StatusLine::showWholeText);
    m_undo->setObjectName(QStringLiteral("statusUndo"));
    m_undo->setProperty("kind", QStringLiteral("link"));
    m_undo->setToolTip(tr("Takes back this write (Ctrl+Alt+Z)"));
    m_undo->hide();
    connect(m_undo, &QPushButton::clicked, this, &StatusLine::undoAsked);

    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(34, 0, 12, 0);
    layout->setSpacing(16);
    layout->addWidget(m_words, 1);
    layout->addWidget(m_more);
    layout->addWidget(m_undo);
    layout->addWidget(m_figures);
    layout->addWidget(m_marks);
    m_messageTime.setSingleShot(true);
    m_messageTime.setInterval(messageMs);
    connect(&m_messageTime, &QTimer::timeout, this, [this] {
        m_message.clear();
        showWords();
    });
}

void StatusLine::setFacts(const ClusterFacts& facts, const QList<Finding>& findings)
{
    const Health before = std::exchange(m_health, healthOf(facts.availability));
    m_sentence = facts.availability.sentence;
    qint64 hints = 0;
    for (const NodeRow& row : facts.nodes)
        hints += row.hints;
    if (hints > 0)
        m_sentence += hints == 1 ? tr(" 1 hint waits.") : tr(" %1 hints wait.").arg(grouped(hints));
    if (m_health == Health::Good && facts.availability.membersUp < facts.availability.membersTotal)
        m_health = Health::Warning;
    // A node that was started here but never joined is not in the snapshot.
    const auto failed = std::find_if(facts.nodes.begin(), facts.nodes.end(), [](const NodeRow& row) {
        return row.state == NodeState::Down && !row.inRing && !row.problem.isEmpty();
    });
    if (failed != facts.nodes.end()) {
        m_sentence += tr(" %1 is not running: %2").arg(failed->name, problemWords(*failed));
        m_health = m_health == Health::Good ? Health::Warning : m_health;
    }
    addGravest(findings);
    if (m_health != before &&
        m_messageRole != u"bad") // a remark about the state before must not hide the new one
        m_message.clear();
    m_isSplit = facts.sides.size() > 1;
    m_nodes = facts.nodes;
    m_figures->setText(figureWords(facts.snapshot));
    showWords();
}

// If the sentence tells of trouble already, that is the cause of most findings.
void StatusLine::addGravest(const QList<Finding>& findings)
{
    const auto gravest = std::ranges::max_element(findings, {}, &Finding::severity);
    if (gravest == findings.end() || gravest->severity == FindingSeverity::Notice)
        return;
    if (gravest->code == FindingCode::ClusterLost) // the error of each address adds nothing to this
        m_sentence = tr("%1. See the page Health.").arg(visibleText(gravest->title));
    else if (m_health == Health::Good)
        m_sentence += tr(" %1.").arg(visibleText(gravest->title));
    if (m_health != Health::Bad)
        m_health = signOf(gravest->severity);
}

void StatusLine::say(const QString& message)
{
    showMessage(message, QStringLiteral("strong"));
}

void StatusLine::sayWithUndo(const QString& message)
{
    say(message);
    m_undo->show();
    showWords();
}

void StatusLine::withdrawUndo()
{
    if (!m_undo->isHidden())
        say({});
}

void StatusLine::refuse(const QString& message)
{
    showMessage(message, QStringLiteral("bad"));
}

void StatusLine::showMessage(const QString& message, const QString& role)
{
    m_message = message.trimmed().left(mostStatusLetters);
    m_messageRole = role;
    m_undo->hide();
    m_messageTime.start();
    showWords();
}

QString StatusLine::sentence() const
{
    return m_sentence;
}

std::optional<Health> StatusLine::sign() const
{
    if (m_message.isEmpty())
        return m_health;
    return m_messageRole == u"bad" ? std::optional(Health::Bad) : std::nullopt;
}

void StatusLine::paintEvent(QPaintEvent* event)
{
    QWidget::paintEvent(event);
    QPainter painter(this);
    if (const std::optional<Health> health = sign())
        drawHealth(painter, QRectF(16, (height() - healthSize) / 2.0, healthSize, healthSize), *health,
                   m_theme.palette());
}

void StatusLine::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    showWords();
}

void StatusLine::showWords()
{
    const QString text = m_message.isEmpty() ? m_sentence.trimmed() : m_message;
    setLook(m_words, "role", m_message.isEmpty() ? QStringLiteral("body") : m_messageRole);
    m_words->ensurePolished();
    m_marks->setRows(m_nodes, width() * 45 / 100);
    const int gap = layout()->spacing();
    if (m_message.isEmpty())
        m_undo->hide();
    const int taken = m_marks->width() + gap + (m_undo->isHidden() ? 0 : m_undo->sizeHint().width() + gap);
    const int room = rect().marginsRemoved(layout()->contentsMargins()).width() - taken;
    m_figures->setVisible(
        m_words->fontMetrics().horizontalAdvance(text) + gap + m_figures->sizeHint().width() < room);
    if (text != m_fitted || room != m_fittedRoom)
        fitWords(text, room);
    update();
}

void StatusLine::fitWords(const QString& text, int room)
{
    m_fitted = text;
    m_fittedRoom = room;
    const QFontMetrics metrics = m_words->fontMetrics();
    const int besideMore = room - m_more->sizeHint().width() - layout()->spacing();
    // The picture says what each side of a split can do, so that is not worth a second line.
    const int wantedLines = m_isSplit && m_message.isEmpty() ? 1 : usualStatusLines;
    QString shown = sentencesThatFit(text, metrics, room, wantedLines);
    if (shown != text)
        shown.clear();
    for (int lines = wantedLines; shown.isEmpty() && lines <= mostStatusLines; ++lines)
        shown = sentencesThatFit(text, metrics, besideMore, lines);
    const bool isWhole = shown == text;
    m_words->setText(isWhole || !shown.isEmpty() ? shown : tr("There is a long message."));
    m_words->setAccessibleName(text);
    m_words->setToolTip(isWhole ? QString() : plainToolTip(text));
    m_more->setVisible(!isWhole);
    setFixedHeight(std::max(statusHeight, m_words->heightForWidth(isWhole ? room : besideMore)));
}

void StatusLine::showWholeText()
{
    auto* popup = new QFrame(this, Qt::Popup);
    popup->setAttribute(Qt::WA_DeleteOnClose);
    popup->setProperty("card", QStringLiteral("panel"));
    QLabel* words = makeLabel(m_fitted, QStringLiteral("body"), popup);
    words->setObjectName(QStringLiteral("statusWholeText"));
    words->setWordWrap(true);
    words->setTextInteractionFlags(Qt::TextSelectableByMouse);
    (new QHBoxLayout(popup))->addWidget(words);
    popup->ensurePolished();
    popup->resize(m_fittedRoom, popup->heightForWidth(m_fittedRoom));
    popup->move(mapToGlobal(QPoint(m_words->x(), -popup->height() - 4)));
    popup->show();
}

QString figureWords(const ClusterSnapshot& snapshot)
{
    if (!snapshot.connected)
        return {};
    double perSecond = 0;
    for (const MemberSnapshot& member : snapshot.members)
        perSecond += member.reachable ? member.requestsPerSecond : 0;
    QStringList latencies;
    if (snapshot.getLatency.p99Ms > 0)
        latencies.append(StatusLine::tr("read %1").arg(latencyWords(snapshot.getLatency.p99Ms)));
    if (snapshot.putLatency.p99Ms > 0)
        latencies.append(StatusLine::tr("write %1").arg(latencyWords(snapshot.putLatency.p99Ms)));
    QString words = StatusLine::tr("%1 requests/s").arg(rateWords(perSecond));
    if (!latencies.isEmpty() && snapshot.requestsPerSecond > 0) // an idle node repeats its last figures
        words += StatusLine::tr(" · p99 %1").arg(latencies.join(QStringLiteral(", ")));
    return words;
}

} // namespace ringmaster
