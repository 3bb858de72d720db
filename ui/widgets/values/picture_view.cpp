// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/values/picture_view.h"

#include "ui/widgets/values/raster_reader.h"

namespace ringmaster {

namespace {

constexpr int mostPictureSide = 8192;
constexpr int mostKeptSide = 2048; // bounds the memory, and the time of a resize

} // namespace

PictureView::PictureView(QWidget* parent)
    : QLabel(parent)
{
    setTextFormat(Qt::PlainText);
    setProperty("role", QStringLiteral("secondary"));
    setAlignment(Qt::AlignCenter);
    setWordWrap(true);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
}

bool PictureView::setValue(const QByteArray& value)
{
    RasterReader reader(value);
    const QSize size = reader.size();
    const int side = std::max(size.width(), size.height());
    m_image = side > mostPictureSide ? QImage() : reader.read();
    if (m_image.isNull()) {
        setText(side > mostPictureSide ? tr("The image is too large to be shown. Save it to look at it.")
                                       : tr("The image is damaged: %1").arg(reader.errorString()));
        setAccessibleName({});
    } else {
        if (side > mostKeptSide)
            m_image =
                m_image.scaled(mostKeptSide, mostKeptSide, Qt::KeepAspectRatio, Qt::SmoothTransformation);
        setAccessibleName(tr("Image, %1 × %2 pixels").arg(size.width()).arg(size.height()));
        fit();
    }
    setToolTip(accessibleName());
    return !m_image.isNull();
}

void PictureView::resizeEvent(QResizeEvent* event)
{
    QLabel::resizeEvent(event);
    if (!m_image.isNull())
        fit();
}

void PictureView::fit()
{
    const double ratio = devicePixelRatioF();
    QPixmap fitted = QPixmap::fromImage(m_image.scaled(size().boundedTo(m_image.size()) * ratio,
                                                       Qt::KeepAspectRatio, Qt::SmoothTransformation));
    fitted.setDevicePixelRatio(ratio);
    setPixmap(fitted);
}

} // namespace ringmaster
