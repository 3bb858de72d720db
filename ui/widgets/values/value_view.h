// SPDX-License-Identifier: GPL-3.0-or-later
// Shows one value as text, JSON, bytes or an image, as it is detected or as a person chooses. A value is
// never interpreted beyond that: no rich text, no links, no scripts. Copy and Save take all of it, also where
// only its beginning is shown.
#pragma once

#include "ui/theme/theme.h"
#include "ui/widgets/values/value_text.h"

#include <QWidget>

class QActionGroup;
class QPushButton;
class QStackedWidget;

namespace ringmaster {

class ElidedLabel;
class FoldText;
class PictureView;

class ValueView : public QWidget {
    Q_OBJECT
public:
    // theme must outlive the view.
    explicit ValueView(const Theme& theme, QWidget* parent = nullptr);

    // The chosen form stays while the new value can be shown in it.
    void setValue(const QByteArray& value);
    const QByteArray& value() const { return m_value; }
    ValueKind shownAs() const { return m_kind; }
    void showAs(ValueKind kind);
    // One line above the value, beside the menu.
    void setCaption(const QString& caption);
    // Puts the view's controls after this widget in the order of Tab, and returns the last of them.
    QWidget* takeTabAfter(QWidget* widget);

    // Replaces the file; returns why it could not be written, or nothing.
    static QString saveTo(const QString& path, const QByteArray& value);

Q_SIGNALS:
    void said(const QString& message); // "Saved to ...", for the status line

private:
    void build();
    void buildMenu();
    void show();
    void save();

    QByteArray m_value;
    ValueKind m_detected = ValueKind::Text;
    ValueKind m_kind = ValueKind::Text;
    QActionGroup* m_kinds;
    QStackedWidget* m_forms;
    FoldText* m_text;
    PictureView* m_image;
    ElidedLabel* m_caption;
    QPushButton* m_menu;
};

} // namespace ringmaster
