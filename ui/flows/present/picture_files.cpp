// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/present/picture_files.h"

#include "nodecore/io/files/durable_file.h"
#include "ui/widgets/slides/slide_painter.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QFileDialog>
#include <QFileInfo>
#include <QPdfWriter>
#include <QtSvg/QSvgGenerator>

namespace ringmaster {
namespace {

constexpr int dotsPerInch = 96;

struct PictureText {
    Q_DECLARE_TR_FUNCTIONS(PictureFiles)
};

void writePdf(const PicturePages& pictures, QIODevice& out)
{
    QPdfWriter pdf(&out);
    pdf.setTitle(pictures.title);
    pdf.setCreator(QStringLiteral("Ringmaster"));
    pdf.setResolution(dotsPerInch);
    pdf.setPageSize(
        QPageSize(QSizeF(pictures.size) / dotsPerInch, QPageSize::Inch, {}, QPageSize::ExactMatch));
    pdf.setPageMargins({});
    QPainter painter(&pdf);
    for (const auto& page : pictures.pages) {
        if (&page != &pictures.pages.first())
            pdf.newPage();
        page(painter);
    }
}

// Qt 6.4 does not escape a title, and later versions do, so the file gets a fixed one.
void writeSvg(const PicturePages& pictures, QIODevice& out)
{
    QSvgGenerator svg;
    svg.setOutputDevice(&out);
    svg.setTitle(QStringLiteral("Ringmaster"));
    svg.setResolution(dotsPerInch);
    svg.setSize(pictures.size);
    svg.setViewBox(QRect({}, pictures.size));
    QPainter painter(&svg);
    pictures.pages.last()(painter);
}

void writePng(const PicturePages& pictures, QIODevice& out)
{
    constexpr int pixelRatio = 2;
    QImage image(pictures.size * pixelRatio, QImage::Format_ARGB32_Premultiplied);
    image.setDevicePixelRatio(pixelRatio);
    QPainter painter(&image);
    pictures.pages.last()(painter);
    painter.end();
    image.save(&out, "png");
}

auto writerFor(const QString& path)
{
    const QString suffix = QFileInfo(path).suffix().toLower();
    return suffix == u"pdf" ? writePdf : suffix == u"svg" ? writeSvg : suffix == u"png" ? writePng : nullptr;
}

} // namespace

PicturePages pagesOf(const QList<Slide>& slides, const Theme& theme)
{
    PicturePages pictures{slides.value(0).title, SlideLayout::canvas.toSize(), {}};
    for (const Slide& slide : slides)
        pictures.pages.append([slide, &theme](QPainter& painter) {
            paintSlide(painter, SlideLayout::canvas, slide, SlideLayout::of(slide, {}, theme), theme);
        });
    return pictures;
}

Result<void> validatePictureName(const QString& path)
{
    if (writerFor(path) == nullptr)
        return failure(
            ErrorCode::Malformed,
            PictureText::tr("%1 was not written: its name must end with .pdf, .svg or .png.").arg(path));
    return {};
}

Result<void> savePictures(const PicturePages& pictures, const QString& path)
{
    if (const Result<void> named = validatePictureName(path); !named)
        return named;
    if (pictures.pages.isEmpty())
        return failure(ErrorCode::Absent,
                       PictureText::tr("%1 was not written: there is no picture.").arg(path));
    QBuffer bytes;
    bytes.open(QIODevice::WriteOnly);
    writerFor(path)(pictures, bytes);
    return writeDurably(QFileInfo(path).absoluteFilePath(), bytes.data());
}

void choosePictureFile(QWidget* parent, PictureFormats formats, const QString& name,
                       const std::function<void(const QString& path)>& chosen)
{
    const bool isPdf = formats == PictureFormats::Pdf;
    auto* dialog = new QFileDialog(
        parent->window(), isPdf ? PictureText::tr("Save the story") : PictureText::tr("Save the picture"), {},
        isPdf ? QStringLiteral("PDF (*.pdf)") : QStringLiteral("SVG (*.svg);;PNG (*.png)"));
    const auto takeFilter = [dialog](const QString& filter) {
        dialog->setDefaultSuffix(filter.left(3).toLower());
    };
    takeFilter(dialog->selectedNameFilter());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->selectFile(QString(name).replace(u'/', u' ').replace(u'.', u' '));
    QObject::connect(dialog, &QFileDialog::filterSelected, dialog, takeFilter);
    QObject::connect(dialog, &QFileDialog::fileSelected, parent, chosen);
    dialog->open();
}

QString saveAndTell(const PicturePages& pictures, const QString& path)
{
    const Result<void> saved = savePictures(pictures, path);
    return saved ? PictureText::tr("Saved %1.").arg(QFileInfo(path).fileName()) : saved.error().message;
}

} // namespace ringmaster
