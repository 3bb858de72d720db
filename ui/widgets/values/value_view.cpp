// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/values/value_view.h"

#include "nodecore/base/utf8.h"
#include "nodecore/io/files/durable_file.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/values/editable_text.h"
#include "ui/widgets/values/fold_text.h"
#include "ui/widgets/values/picture_view.h"

#include <QActionGroup>
#include <QClipboard>
#include <QFileDialog>
#include <QGuiApplication>
#include <QMenu>
#include <QMimeData>
#include <QPushButton>
#include <QStackedWidget>

namespace ringmaster {

namespace {

constexpr int imageHeight = 160;
constexpr int oneLineHeight = 32;

} // namespace

ValueView::ValueView(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_kinds(new QActionGroup(this))
    , m_forms(new QStackedWidget(this))
    , m_text(new FoldText(theme, this))
    , m_image(new PictureView(this))
    , m_caption(new ElidedLabel(QStringLiteral("secondary"), this))
    , m_menu(makeLink({}, this))
{
    build();
    buildMenu();
}

void ValueView::build()
{
    m_text->setObjectName(QStringLiteral("valueText"));
    m_text->setAccessibleName(tr("Value"));
    m_text->setProperty("value", QStringLiteral("true"));
    m_forms->addWidget(m_text);
    m_forms->addWidget(m_image);

    m_forms->setMinimumHeight(oneLineHeight);
    m_forms->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);

    auto* head = new QHBoxLayout;
    head->addWidget(m_caption, 1);
    head->addWidget(m_menu);
    QVBoxLayout* layout = bareColumn(this, 0);
    layout->addLayout(head);
    layout->addWidget(m_forms, 1);
}

void ValueView::buildMenu()
{
    auto* menu = new QMenu(this);
    const QStringList names{tr("Text"), tr("JSON"), tr("Hex"), tr("Image")};
    for (int kind = 0; kind < names.size(); ++kind) {
        QAction* action = menu->addAction(names.at(kind), this, [this, kind] { showAs(ValueKind(kind)); });
        action->setCheckable(true);
        m_kinds->addAction(action);
    }
    menu->addSeparator();
    const auto copy = [this] {
        auto* copied = new QMimeData;
        copied->setData(QStringLiteral("application/octet-stream"), m_value);
        copied->setText(textFromUtf8(m_value));
        QGuiApplication::clipboard()->setMimeData(copied);
        Q_EMIT said(tr("Copied the whole value."));
    };
    menu->addAction(tr("Copy"), this, copy)->setObjectName(QStringLiteral("copyValue"));
    menu->addAction(tr("Save as…"), this, [this] { save(); })->setObjectName(QStringLiteral("saveValue"));
    m_menu->setAccessibleName(tr("Show, copy or save the value"));
    // Not setMenu(): its event loop would still run when a newer value deletes the view.
    connect(m_menu, &QPushButton::clicked, menu,
            [this, menu] { menu->popup(m_menu->mapToGlobal(m_menu->rect().bottomLeft())); });
}

void ValueView::setCaption(const QString& caption)
{
    m_caption->setWhole(caption, Qt::ElideRight);
    m_text->setAccessibleDescription(caption);
}

QWidget* ValueView::takeTabAfter(QWidget* widget)
{
    setTabOrder(widget, m_menu);
    setTabOrder(m_menu, m_text);
    return m_text;
}

void ValueView::setValue(const QByteArray& value)
{
    if (value == m_value && m_kinds->checkedAction())
        return;
    const bool follows = m_kind == m_detected || !m_kinds->checkedAction();
    m_value = value;
    m_detected = detectKind(value);
    m_kinds->actions().at(int(ValueKind::Json))->setEnabled(m_detected == ValueKind::Json);
    m_kinds->actions().at(int(ValueKind::Image))->setEnabled(m_detected == ValueKind::Image);
    const bool canStay = m_kind == ValueKind::Text || m_kind == ValueKind::Hex;
    showAs(follows || !canStay ? m_detected : m_kind);
}

void ValueView::showAs(ValueKind kind)
{
    m_kind = kind;
    m_kinds->actions().at(int(kind))->setChecked(true);
    show();
}

void ValueView::show()
{
    m_forms->setCurrentWidget(m_kind == ValueKind::Image ? static_cast<QWidget*>(m_image) : m_text);
    m_forms->setMinimumHeight(m_kind == ValueKind::Image ? imageHeight : oneLineHeight);
    QString form = m_kinds->actions().at(int(m_kind))->text();
    if (m_kind == ValueKind::Image) {
        m_image->setValue(m_value);
    } else {
        const ShownText shown = m_kind == ValueKind::Json  ? indentedJson(m_value)
                                : m_kind == ValueKind::Hex ? hexDump(m_value)
                                                           : plainText(m_value);
        m_text->setLineWrapMode(m_kind == ValueKind::Text ? QPlainTextEdit::WidgetWidth
                                                          : QPlainTextEdit::NoWrap);
        // The time to wrap a word grows with the square of its length.
        m_text->setText(m_kind == ValueKind::Text ? inPieces(shown.text) : shown.text,
                        m_kind == ValueKind::Json);
        if (shown.isCut)
            form = tr("%1, the beginning").arg(form);
    }
    m_menu->setText(form + QStringLiteral(" ▾"));
    m_menu->setToolTip(kindWords(m_value, m_detected));
}

QString ValueView::saveTo(const QString& path, const QByteArray& value)
{
    FileReplacement file(path, Readers::OwnerOnly);
    return file.open() && file.write(value) && file.commit() ? QString() : file.errorString();
}

void ValueView::save()
{
    auto* dialog = new QFileDialog(window(), tr("Save the value"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    connect(dialog, &QFileDialog::fileSelected, this, [this, value = m_value](const QString& path) {
        const QString problem = saveTo(path, value);
        Q_EMIT said(problem.isEmpty() ? tr("Saved to %1.").arg(path)
                                      : tr("%1 could not be written: %2.").arg(path, problem));
    });
    dialog->open();
}

} // namespace ringmaster
