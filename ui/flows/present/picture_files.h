// SPDX-License-Identifier: GPL-3.0-or-later
// Saves pictures as PDF, SVG or PNG files, and stories also as HTML.
#pragma once

#include "nodecore/base/result.h"
#include "ui/flows/present/story_html.h"
#include "ui/theme/theme.h"
#include "ui/widgets/slides/slide_deck.h"

#include <QPainter>

#include <functional>

namespace ringmaster {

struct PicturePages {
    QString title;
    QSize size;
    QList<std::function<void(QPainter&)>> pages; // each paints `size` from the origin
};

// theme: must outlive the result.
PicturePages pagesOf(const QList<Slide>& slides, const Theme& theme);

// Fails unless the name ends with .pdf, .svg or .png.
[[nodiscard]] Result<void> validatePictureName(const QString& path);

// The file's suffix chooses the format. A PDF gets all pages; the other formats get the last one, a PNG with
// twice the pixels. An existing file stays as it is unless the new one is written whole.
[[nodiscard]] Result<void> savePictures(const PicturePages& pictures, const QString& path);

bool isHtmlName(const QString& path);

// Saves all slides as HTML, or the ends of the steps as savePictures() does. An HTML file that would exceed
// mostBytes gets only the ends of the steps, and fails with TooLarge if they exceed it too. Returns a
// sentence if slides were left out of an HTML file, and otherwise an empty text.
[[nodiscard]] Result<QString> saveStoryFile(const SlideDeck& deck, const Theme& theme, const QString& path,
                                            qsizetype mostBytes = mostHtmlBytes);

enum class PictureFormats { Pdf, Html, SvgOrPng };

// Opens the dialog without blocking. name: of the file, without a suffix. Calls chosen unless the user
// cancels.
void choosePictureFile(QWidget* parent, PictureFormats formats, const QString& name,
                       const std::function<void(const QString& path)>& chosen);

// These save, and return a sentence that says how it went.
QString saveAndTell(const PicturePages& pictures, const QString& path);
QString saveStoryAndTell(const SlideDeck& deck, const Theme& theme, const QString& path);

} // namespace ringmaster
