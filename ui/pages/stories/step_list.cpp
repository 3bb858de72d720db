// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/stories/step_list.h"

#include "ui/flows/present/story_words.h"
#include "ui/session/words.h"
#include "ui/theme/row_painting.h"

#include <QAbstractItemView>
#include <QPainter>

namespace ringmaster {

namespace {

constexpr int stepIndent = 38;
constexpr int stepMargin = 8;
constexpr int statementHeight = 19;

// The row of a step that has begun or is next.
StepRow dueRow(const scenario::Run& run, qsizetype step, StepRow row)
{
    using State = StepRow::State;
    const bool isRunning = run.phase == scenario::Run::Phase::InStep && step == run.steps.size() - 1;
    const QList<scenario::Verdict> verdicts = run.steps.value(step).verdicts;
    for (const scenario::Statement& statement : run.script.steps.at(step).statements) {
        const qsizetype at = row.lines.size();
        State state = isRunning && at == verdicts.size() ? State::Running : State::Later;
        if (at < verdicts.size())
            state = verdicts.at(at).isOk ? State::Done : State::Failed;
        row.lines.append({run.cast.filled(statement.text), visibleText(verdicts.value(at).remark),
                          statement.mode != scenario::Statement::Mode::Act, state});
    }
    if (step == run.steps.size())
        row.state = State::Next;
    else if (isRunning)
        row.state = State::Running;
    else if (!verdicts.isEmpty() && !verdicts.last().isOk)
        row.state = State::Failed;
    else if (verdicts.size() == row.lines.size())
        row.state = State::Done;
    return row;
}

} // namespace

QList<StepRow> stepRows(const scenario::Run& run)
{
    const qsizetype due = run.steps.size() + (run.phase == scenario::Run::Phase::BeforeStep ? 1 : 0);
    QList<StepRow> rows;
    for (const scenario::Step& step : run.script.steps) {
        const StepRow row{run.cast.filled(storyText(step.sentence))};
        rows.append(rows.size() < due ? dueRow(run, rows.size(), row) : row);
    }
    return rows;
}

void StepList::setRows(const QList<StepRow>& rows)
{
    if (rows == m_rows)
        return;
    if (rows.size() != m_rows.size()) {
        beginResetModel();
        m_rows = rows;
        return endResetModel();
    }
    Q_EMIT layoutAboutToBeChanged(); // the heights change
    m_rows = rows;
    Q_EMIT layoutChanged();
}

int StepList::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : int(m_rows.size());
}

QVariant StepList::data(const QModelIndex& index, int role) const
{
    if (!index.isValid() || (role != Qt::DisplayRole && role != Qt::AccessibleTextRole))
        return {};
    QStringList parts{row(index.row()).sentence};
    for (const StepRow::Line& line : row(index.row()).lines) {
        if (line.state == StepRow::State::Failed)
            parts.append(tr("Failed: %1; %2.").arg(line.text, line.remark));
        else if (line.isCheck && line.state == StepRow::State::Done)
            parts.append(tr("Checked: %1.").arg(line.text));
    }
    return parts.join(QLatin1Char(' '));
}

StepDelegate::StepDelegate(const Theme& theme, const StepList& steps, QAbstractItemView* view)
    : QStyledItemDelegate(view)
    , m_theme(theme)
    , m_steps(steps)
    , m_view(view)
{}

QRect StepDelegate::sentenceBox(const QRect& row, const QString& sentence) const
{
    QRect box = row.adjusted(stepIndent, stepMargin + 2, -stepMargin, 0);
    const QFontMetrics metrics(m_theme.font(FontRole::Body));
    box.setHeight(metrics.boundingRect(0, 0, box.width(), 0, Qt::TextWordWrap, sentence).height());
    return box;
}

QSize StepDelegate::sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const
{
    const StepRow& row = m_steps.row(index.row());
    const int width = m_view->viewport()->width();
    const int lines = row.lines.isEmpty() ? 0 : 4 + statementHeight * int(row.lines.size());
    return {width, sentenceBox({0, 0, width, 0}, row.sentence).bottom() + lines + stepMargin + 4};
}

void StepDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                         const QModelIndex& index) const
{
    const Palette& palette = m_theme.palette();
    const StepRow& row = m_steps.row(index.row());
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    paintRowGround(*painter, option, palette);
    paintNumber(*painter, QRectF(option.rect.left() + stepMargin, option.rect.top() + stepMargin, 20, 20),
                index.row() + 1, row.state);
    const QRect sentence = sentenceBox(option.rect, row.sentence);
    painter->setFont(m_theme.font(FontRole::Body));
    painter->setPen(row.state == StepRow::State::Later ? palette.secondary : palette.text);
    painter->drawText(sentence, Qt::TextWordWrap, row.sentence);
    QRect box(sentence.left(), sentence.bottom() + 5, sentence.width(), statementHeight);
    for (const StepRow::Line& line : row.lines) {
        paintLine(*painter, box, line);
        box.translate(0, statementHeight);
    }
    paintRowFocus(*painter, option, palette);
    painter->restore();
}

void StepDelegate::paintNumber(QPainter& painter, const QRectF& box, int number, StepRow::State state) const
{
    using State = StepRow::State;
    const Palette& palette = m_theme.palette();
    const bool isDue = state == State::Next || state == State::Running;
    const QColor colour = isDue                    ? palette.accentText
                          : state == State::Done   ? palette.goodText
                          : state == State::Failed ? palette.badText
                                                   : palette.secondary;
    painter.setPen(QPen(state == State::Later ? palette.faint : colour, isDue ? 2 : 1));
    painter.setBrush(state == State::Running ? QBrush(palette.accent) : QBrush());
    painter.drawEllipse(box);
    painter.setFont(m_theme.font(FontRole::Secondary));
    painter.setPen(state == State::Running ? palette.onAccent : colour);
    painter.drawText(box, Qt::AlignCenter, QString::number(number));
}

void StepDelegate::paintLine(QPainter& painter, const QRect& box, const StepRow::Line& line) const
{
    using State = StepRow::State;
    const Palette& palette = m_theme.palette();
    const bool hasFailed = line.state == State::Failed;
    const bool hasHeld = line.isCheck && line.state == State::Done;
    const QStringView mark = hasFailed                      ? u"✕"
                             : hasHeld                      ? u"✓"
                             : line.state == State::Running ? u"…"
                             : line.isCheck                 ? u"?"
                                                            : u"›";
    painter.setFont(m_theme.font(FontRole::Strong));
    painter.setPen(hasFailed ? palette.badText : hasHeld ? palette.goodText : palette.secondary);
    painter.drawText(QRect(box.left(), box.top(), 14, box.height()), Qt::AlignCenter, mark.toString());
    QFont font = m_theme.font(FontRole::Mono);
    font.setPixelSize(m_theme.font(FontRole::Secondary).pixelSize());
    painter.setFont(font);
    painter.setPen(line.state == State::Later ? palette.secondary : palette.text);
    const QRect text = box.adjusted(20, 0, 0, 0);
    paintCut(painter, text, Qt::AlignLeft, line.text);
    const QRect remark = text.adjusted(painter.fontMetrics().horizontalAdvance(line.text) + 10, 0, 0, 0);
    painter.setFont(m_theme.font(FontRole::Secondary));
    painter.setPen(hasFailed ? palette.badText : palette.secondary);
    if (!line.remark.isEmpty() && remark.width() > 0)
        paintCut(painter, remark, Qt::AlignLeft, QStringLiteral("→ ") + line.remark);
}

} // namespace ringmaster
