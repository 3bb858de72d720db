// SPDX-License-Identifier: GPL-3.0-or-later
// Saves pictures as PDF, SVG or PNG files.
#pragma once

#include "nodecore/base/result.h"
#include "ui/theme/theme.h"
#include "ui/widgets/slides/slide.h"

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

enum class PictureFormats { Pdf, SvgOrPng };

// Opens the dialog without blocking. name: of the file, without a suffix. Calls chosen unless the user
// cancels.
void choosePictureFile(QWidget* parent, PictureFormats formats, const QString& name,
                       const std::function<void(const QString& path)>& chosen);

// Saves the pictures, and returns a sentence that says how it went.
QString saveAndTell(const PicturePages& pictures, const QString& path);

} // namespace ringmaster
