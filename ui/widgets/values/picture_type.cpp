// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/values/picture_type.h"

#include "ui/widgets/values/raster_reader.h"
#include "ui/widgets/values/value_text.h"

namespace ringmaster {

namespace {

QByteArray pictureTypeOf(const QByteArray& bytes)
{
    if (!isImage(bytes))
        return {};
    const QByteArray format = RasterReader(bytes).format();
    return format == "ico" ? QByteArray("image/x-icon") : "image/" + format;
}

} // namespace

QByteArray typeAfterEdit(const WholeValue& old, const QByteArray& bytes)
{
    const QByteArray picture = pictureTypeOf(bytes);
    if (old.contentType.isEmpty() || picture == pictureTypeOf(old.bytes))
        return old.contentType;
    return picture.isEmpty() && !old.contentType.startsWith("image/") ? old.contentType : picture;
}

} // namespace ringmaster
