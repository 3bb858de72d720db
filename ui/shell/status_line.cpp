// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/status_line.h"

#include "ui/session/health/health_watch.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/nodes/node_marks.h"
#include "ui/widgets/ring/ring_words.h"

#include <QFontMetrics>
#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QRegularExpression>
#include <QString>

#include <algorithm>

namespace ringmaster {

namespace {

// Shortens a text by leaving out sentences, never a part of one.
// Returns as many of the first sentences as fit into so many wrapped lines; nothing if the first is too long.
QString sentencesThatFit(const QString& text, const QFontMetrics& metrics, int width, int lines)
{
    // QTextBoundaryFinder sees no end before a sentence that begins with a name such as "n2".
    static const QRegularExpression sentenceEnd(QStringLiteral(R"([.!?](?=\s)|\S(?=\n|$))"));
    const QRect room(0, 0, width, lines * metrics.height() + metrics.height() / 2);
    QString fitting;
    for (const QRegularExpressionMatch& end : sentenceEnd.globalMatch(text)) {
        const QString longer = text.left(end.capturedEnd());
        if (longer.size() > width * lines) // too long to be worth measuring
            break;
        const QRect needed = metrics.boundingRect(room, Qt::TextWordWrap, longer);
        if (needed.width() > room.width() || needed.height() > room.height())
            break;
        fitting = longer;
    }
    return fitting;
}

constexpr int statusHeight = 32;
constexpr int usualStatusLines = 2;
constexpr int mostStatusLines = 4; // for a first sentence that needs them
constexpr qsizetype mostStatusLetters = 4000;
constexpr qsizetype mostFindingsInMore = 5;
constexpr int healthSize = 9;
constexpr int messageMs = 8000;

} // namespace

StatusLine::StatusLine(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_words(makeParagraph({}, QStringLiteral("body"), this, "statusWords"))
    , m_more(makeLink(tr("More"), this, "statusMore"))
    , m_undo(makeLink(tr("Undo"), this, "statusUndo"))
    , m_figures(makeLabel({}, QStringLiteral("secondary"), this))
    , m_marks(new NodeMarks(theme, this))
{
    setProperty("ground", QStringLiteral("panel"));
    setAttribute(Qt::WA_StyledBackground);
    setFixedHeight(statusHeight);
    m_words->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_more->hide();
    connect(m_more, &QPushButton::clicked, this, &StatusLine::showWholeText);
    m_undo->setToolTip(tr("Takes back this write (Ctrl+Alt+Z)"));
    m_undo->setFocusPolicy(Qt::NoFocus); // or a page that hides hands it the focus, and Space undoes a write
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

void StatusLine::setFacts(const ClusterFacts& facts, const ClusterHealth& health)
{
    m_health = healthOf(facts.availability);
    m_sentence = facts.availability.sentence;
    qint64 hints = 0;
    for (const NodeRow& row : facts.nodes)
        hints += row.hints;
    if (hints > 0)
        m_sentence += hints == 1 ? tr(" 1 hint waits.") : tr(" %1 hints wait.").arg(grouped(hints));
    if (m_health == Health::Good && facts.availability.membersUp < facts.availability.membersTotal)
        m_health = Health::Warning;
    // A remark about the state before must not hide the new one.
    if (std::exchange(m_availability, m_health) != m_health && m_messageRole != u"bad")
        m_message.clear();
    takeVerdict(health);
    m_nodes = facts.nodes;
    m_figures->setText(figureWords(facts.snapshot));
    showWords();
}

void StatusLine::takeVerdict(const ClusterHealth& health)
{
    m_reasons.clear();
    if (health.verdict.isEmpty())
        return;
    for (const Finding& finding : health.findings.mid(0, mostFindingsInMore))
        m_reasons +=
            tr("\n%1. %2").arg(visibleText(finding.title), visibleText(finding.effect.section(u'\n', 0, 0)));
    if (health.findings.size() > mostFindingsInMore)
        m_reasons += tr("\nThe page Health has all %1 findings.").arg(health.findings.size());
    // "Every key can be read" speaks only of stored keys, and would contradict a critical finding.
    if (health.severity() != FindingSeverity::Critical)
        m_reasons += u'\n' + m_sentence;
    m_sentence = tr("%1.").arg(visibleText(health.verdict));
    const FindingSeverity severity = health.severity().value_or(FindingSeverity::Notice);
    m_health = severity == FindingSeverity::Notice ? Health::Good : signOf(severity);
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
    const QString whole = m_message.isEmpty() ? text + m_reasons : text;
    const int more = whole == text ? 0 : m_more->sizeHint().width() + gap;
    m_figures->setVisible(
        m_words->fontMetrics().horizontalAdvance(text) + gap + m_figures->sizeHint().width() + more < room);
    if (whole != m_fitted || room != m_fittedRoom) {
        m_fitted = whole;
        m_fittedRoom = room;
        fitWords(text);
    }
    update();
}

void StatusLine::fitWords(const QString& text)
{
    const int room = m_fittedRoom;
    const QFontMetrics metrics = m_words->fontMetrics();
    const int besideMore = room - m_more->sizeHint().width() - layout()->spacing();
    const int wantedLines = m_message.isEmpty() ? 1 : usualStatusLines;
    QString shown = sentencesThatFit(text, metrics, room, wantedLines);
    if (shown != m_fitted)
        shown.clear();
    for (int lines = wantedLines; shown.isEmpty() && lines <= mostStatusLines; ++lines)
        shown = sentencesThatFit(text, metrics, besideMore, lines);
    const bool isWhole = shown == m_fitted;
    m_words->setText(isWhole || !shown.isEmpty() ? shown : tr("There is a long message."));
    m_words->setAccessibleName(text);
    m_words->setToolTip(isWhole ? QString() : plainToolTip(m_fitted));
    m_more->setVisible(!isWhole);
    setFixedHeight(std::max(statusHeight, m_words->heightForWidth(isWhole ? room : besideMore)));
}

void StatusLine::showWholeText()
{
    auto* popup = new QFrame(this, Qt::Popup);
    popup->setAttribute(Qt::WA_DeleteOnClose);
    popup->setProperty("card", QStringLiteral("panel"));
    QLabel* words = makeParagraph(m_fitted, QStringLiteral("body"), popup, "statusWholeText");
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
