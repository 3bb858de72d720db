// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/present/picture_files.h"

#include "nodecore/io/files/durable_file.h"
#include "ui/flows/present/svg_recorder.h"
#include "ui/widgets/slides/slide_painter.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QFileDialog>
#include <QFileInfo>
#include <QPdfWriter>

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

void writeSvg(const PicturePages& pictures, QIODevice& out)
{
    SvgRecorder recorder(SvgRecorder::Text::Searchable);
    const QByteArrayList elements = recorder.record(pictures.size, pictures.pages.last());
    out.write(QStringLiteral(
                  R"(<svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink" )"
                  R"(width="%1" height="%2" viewBox="0 0 %1 %2">)")
                  .arg(pictures.size.width())
                  .arg(pictures.size.height())
                  .toLatin1());
    const QString title = pictures.title.isEmpty() ? QStringLiteral("Ringmaster") : pictures.title;
    out.write("\n<title>" + markupText(title) + "</title>\n<defs>\n" + recorder.definitions() + "</defs>\n" +
              elements.join('\n') + "\n</svg>\n");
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
        return failure(ErrorCode::Malformed,
                       PictureText::tr("%1 was not written: its name must end with .pdf, .svg or .png, or "
                                       "for a whole story with .html.")
                           .arg(path));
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
    return writeDurably(QFileInfo(path).absoluteFilePath(), bytes.data(), Readers::OwnerOnly);
}

bool isHtmlName(const QString& path)
{
    const QString suffix = QFileInfo(path).suffix().toLower();
    return suffix == u"html" || suffix == u"htm";
}

Result<QString> saveStoryFile(const SlideDeck& deck, const Theme& theme, const QString& path,
                              qsizetype mostBytes)
{
    QString note;
    if (!isHtmlName(path))
        return savePictures(pagesOf(deck.stepEnds(), theme), path).transform([&] { return note; });
    std::optional<QByteArray> page = storyHtml(deck.slides(), theme, note, mostBytes);
    if (!page) {
        note = PictureText::tr("The story is long, so the file shows only the end of each step.");
        page = storyHtml(deck.slides().first(1) + deck.stepEnds(), theme, note, mostBytes);
    }
    if (!page)
        return failure(ErrorCode::TooLarge,
                       PictureText::tr("%1 was not written: even the ends of the steps need more than 2 MB. "
                                       "Divide the story, or save it as PDF.")
                           .arg(path));
    return writeDurably(QFileInfo(path).absoluteFilePath(), *page, Readers::OwnerOnly).transform([&] {
        return note;
    });
}

void choosePictureFile(QWidget* parent, PictureFormats formats, const QString& name,
                       const std::function<void(const QString& path)>& chosen)
{
    const bool isStory = formats != PictureFormats::SvgOrPng;
    auto* dialog =
        new QFileDialog(parent->window(),
                        isStory ? PictureText::tr("Save the story") : PictureText::tr("Save the picture"), {},
                        formats == PictureFormats::Pdf    ? QStringLiteral("PDF (*.pdf)")
                        : formats == PictureFormats::Html ? QStringLiteral("HTML (*.html)")
                                                          : QStringLiteral("SVG (*.svg);;PNG (*.png)"));
    const auto takeFilter = [dialog](const QString& filter) {
        dialog->setDefaultSuffix(filter.section(u' ', 0, 0).toLower());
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

QString saveStoryAndTell(const SlideDeck& deck, const Theme& theme, const QString& path)
{
    const Result<QString> note = saveStoryFile(deck, theme, path);
    return note ? PictureText::tr("Saved %1. %2").arg(QFileInfo(path).fileName(), *note).trimmed()
                : note.error().message;
}

} // namespace ringmaster
