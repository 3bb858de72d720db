// SPDX-License-Identifier: GPL-3.0-or-later
// Decodes a value that is a picture. Left to itself, Qt offers the bytes to every installed decoder, and the
// one for SVG opens the local files that a picture names. This reader knows a fixed list of raster formats.
#pragma once

#include <QBuffer>
#include <QImageReader>

namespace ringmaster {

class RasterReader {
public:
    explicit RasterReader(const QByteArray& value);

    bool canRead() const { return m_reader.canRead(); }
    QByteArray format() const { return m_reader.format(); } // "png", "jpeg" and so on
    QSize size() const { return m_reader.size(); }
    // Returns a null image if the value is damaged, or has another format.
    QImage read() { return m_reader.read(); }
    QString errorString() const { return m_reader.errorString(); }

private:
    QBuffer m_buffer;
    QImageReader m_reader;
};

} // namespace ringmaster
