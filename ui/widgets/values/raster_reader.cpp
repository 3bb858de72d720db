// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/values/raster_reader.h"

#include <array>

namespace ringmaster {

namespace {

struct RasterFormat {
    const char* name;
    QByteArrayView firstBytes;
};

constexpr std::array<RasterFormat, 6> rasterFormats{{{"png", "\x89PNG"},
                                                     {"jpeg", "\xff\xd8"},
                                                     {"gif", "GIF8"},
                                                     {"bmp", "BM"},
                                                     {"ico", {"\0\0\1\0", 4}},
                                                     {"webp", "RIFF"}}};

} // namespace

RasterReader::RasterReader(const QByteArray& value)
{
    m_buffer.setData(value);
    m_reader.setAutoDetectImageFormat(false);
    m_reader.setAutoTransform(true);
    for (const RasterFormat& format : rasterFormats) {
        if (value.startsWith(format.firstBytes)) {
            m_reader.setFormat(format.name);
            m_reader.setDevice(&m_buffer);
        }
    }
}

} // namespace ringmaster
