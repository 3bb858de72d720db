// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/values/value_view.h"

#include "nodecore/io/files/durable_file.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/values/fold_text.h"

#include <QBuffer>
#include <QButtonGroup>
#include <QClipboard>
#include <QFileDialog>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QImageReader>
#include <QLabel>
#include <QMimeData>
#include <QPushButton>
#include <QStackedWidget>
#include <QVBoxLayout>

namespace ringmaster {

namespace {

constexpr int mostImageSide = 8192;
constexpr int imageHeight = 240;

} // namespace

ValueView::ValueView(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_kinds(new QButtonGroup(this))
    , m_forms(new QStackedWidget(this))
    , m_text(new FoldText(theme, this))
    , m_image(makeLabel({}, QStringLiteral("secondary"), this))
    , m_about(makeLabel({}, QStringLiteral("secondary"), this))
{
    build();
}

void ValueView::build()
{
    m_text->setObjectName(QStringLiteral("valueText"));
    m_text->setAccessibleName(tr("Value"));
    m_image->setAlignment(Qt::AlignCenter);
    m_image->setWordWrap(true);
    m_forms->addWidget(m_text);
    m_forms->addWidget(m_image);

    auto* kinds = new QHBoxLayout;
    kinds->setSpacing(4);
    const QStringList names{tr("Text"), tr("JSON"), tr("Hex"), tr("Image")};
    for (int kind = 0; kind < names.size(); ++kind) {
        auto* button = new QPushButton(names.at(kind), this);
        button->setCheckable(true);
        button->setProperty("kind", QStringLiteral("choice"));
        m_kinds->addButton(button, kind);
        kinds->addWidget(button);
    }
    kinds->addStretch(1);
    connect(m_kinds, &QButtonGroup::idClicked, this, [this](int kind) { showAs(ValueKind(kind)); });

    auto* acts = new QHBoxLayout;
    acts->addWidget(m_about, 1);
    const auto addAct = [&](const QString& text, const char* name, auto act) {
        auto* button = new QPushButton(text, this);
        button->setObjectName(QString::fromLatin1(name));
        button->setProperty("kind", QStringLiteral("link"));
        connect(button, &QPushButton::clicked, this, act);
        acts->addWidget(button);
    };
    addAct(tr("Copy"), "copyValue", [this] {
        auto* copied = new QMimeData;
        copied->setData(QStringLiteral("application/octet-stream"), m_value);
        copied->setText(QString::fromUtf8(m_value));
        QGuiApplication::clipboard()->setMimeData(copied);
        Q_EMIT said(tr("Copied the whole value."));
    });
    addAct(tr("Save as…"), "saveValue", [this] { save(); });

    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(6);
    layout->addLayout(kinds);
    layout->addWidget(m_forms, 1);
    layout->addLayout(acts);
}

void ValueView::setValue(const QByteArray& value)
{
    if (value == m_value && m_kinds->checkedButton())
        return;
    const bool follows = m_kind == m_detected || !m_kinds->checkedButton();
    m_value = value;
    m_detected = detectKind(value);
    m_kinds->button(int(ValueKind::Json))->setEnabled(m_detected == ValueKind::Json);
    m_kinds->button(int(ValueKind::Image))->setEnabled(m_detected == ValueKind::Image);
    const bool canStay = m_kind == ValueKind::Text || m_kind == ValueKind::Hex;
    showAs(follows || !canStay ? m_detected : m_kind);
}

void ValueView::showAs(ValueKind kind)
{
    m_kind = kind;
    m_kinds->button(int(kind))->setChecked(true);
    show();
}

void ValueView::show()
{
    m_forms->setCurrentWidget(m_kind == ValueKind::Image ? static_cast<QWidget*>(m_image) : m_text);
    QString about = kindWords(m_value, m_detected);
    if (m_kind == ValueKind::Image) {
        showImage();
    } else {
        const ShownText shown = m_kind == ValueKind::Json  ? indentedJson(m_value)
                                : m_kind == ValueKind::Hex ? hexDump(m_value)
                                                           : plainText(m_value);
        m_text->setLineWrapMode(m_kind == ValueKind::Text ? QPlainTextEdit::WidgetWidth
                                                          : QPlainTextEdit::NoWrap);
        m_text->setText(shown.text, m_kind == ValueKind::Json);
        if (shown.isCut)
            about += tr(" · only the beginning is shown");
    }
    m_about->setText(about);
}

void ValueView::showImage()
{
    QBuffer buffer(&m_value);
    QImageReader reader(&buffer);
    const QSize size = reader.size();
    const bool isLarge = size.width() > mostImageSide || size.height() > mostImageSide;
    const QImage image = isLarge ? QImage() : reader.read();
    if (image.isNull()) {
        m_image->setText(isLarge ? tr("The image is too large to be shown. Save it to look at it.")
                                 : tr("The image is damaged: %1").arg(reader.errorString()));
        return;
    }
    const double ratio = devicePixelRatioF();
    QPixmap pixmap =
        QPixmap::fromImage(image.scaled(QSize(width(), imageHeight).boundedTo(image.size()) * ratio,
                                        Qt::KeepAspectRatio, Qt::SmoothTransformation));
    pixmap.setDevicePixelRatio(ratio);
    m_image->setPixmap(pixmap);
    m_image->setAccessibleName(tr("Image, %1 × %2 pixels").arg(size.width()).arg(size.height()));
}

QString ValueView::saveTo(const QString& path, const QByteArray& value)
{
    FileReplacement file(path);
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
