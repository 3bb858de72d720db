// SPDX-License-Identifier: GPL-3.0-or-later
// Shows a value that is a picture, as large as fits and never enlarged.
#pragma once

#include <QImage>
#include <QLabel>

namespace ringmaster {

class PictureView : public QLabel {
    Q_OBJECT
public:
    explicit PictureView(QWidget* parent = nullptr);

    // Returns false, and shows the reason, if the picture is damaged or too large.
    bool setValue(const QByteArray& value);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void fit();

    QImage m_image;
};

} // namespace ringmaster
