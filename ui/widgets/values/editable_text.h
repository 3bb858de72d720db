// SPDX-License-Identifier: GPL-3.0-or-later
// A value as text for an editor, and the way back. Text that was not changed gives exactly the value's bytes,
// and changed text keeps the value's line ends and its style of JSON. A plain value.
#pragma once

#include "nodecore/base/result.h"

#include <QString>

#include <optional>

class QTextDocument;

namespace ringmaster {

enum class EditForm { Text, Json, Hex };

class EditableText {
public:
    static constexpr qsizetype mostBytes = 2 * 1024 * 1024;
    // Qt lays out a whole line at each keystroke, so longer lines are shown in pieces. A piece ends with the
    // mark, which is no part of the value.
    static constexpr qsizetype longestLine = 2000;
    static constexpr QChar continuationMark = u'↩';

    // Returns nothing if the value is too large, or if this form would not keep its bytes.
    static std::optional<EditableText> of(const QByteArray& value, EditForm form);
    // Tries JSON, text and hex.
    static std::optional<EditableText> of(const QByteArray& value);

    EditForm form() const { return m_form; }
    bool isInPieces() const { return m_isInPieces; }
    const QString& text() const { return m_text; }
    // Returns Malformed, with the line, if the text is no valid JSON or hex in these forms.
    [[nodiscard]] Result<QByteArray> valueOf(const QString& edited) const;
    // The bytes of the text as it stands, unchecked. REQUIRES: form() is not Hex.
    QByteArray valueAsText(const QString& edited) const;

private:
    enum class JsonStyle { AsTyped, Compact, Spaced };

    EditForm m_form = EditForm::Text;
    JsonStyle m_style = JsonStyle::AsTyped;
    bool m_hasCrLf = false;
    bool m_isInPieces = false;
    QString m_text;
};

// What an editor holds, also while its text is not valid.
struct TypedValue {
    std::optional<EditableText> editable; // nothing: the value is too large to be shown
    QString text;
    Result<QByteArray> value;
};

// Cuts long lines as EditableText does.
QString inPieces(const QString& text);

// As toPlainText(), which would turn no-break spaces into blanks.
QString textOfDocument(const QTextDocument& document);

} // namespace ringmaster
