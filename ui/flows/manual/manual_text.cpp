// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/manual/manual_text.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>
#include <QTextBlock>
#include <QTextCursor>
#include <QTextDocument>
#include <QTextTable>
#include <QUrl>

#include <algorithm>

// The linker includes resources of a static library only if something refers to them. The macro must be used
// outside of namespaces.
static void takeManualResources()
{
    Q_INIT_RESOURCE(manual);
}

namespace ringmaster {
namespace {

QDir manualFolder()
{
    takeManualResources();
    return {QStringLiteral(":/ringmaster/manual")};
}

// The rule of GitHub, for which the links are written.
QString anchorOfHeading(const QString& heading)
{
    static const QRegularExpression other(QStringLiteral("[^\\p{L}\\p{N} _-]"));
    return heading.toLower().remove(other).replace(QLatin1Char(' '), QLatin1Char('-'));
}

struct ManualSection {
    ManualHit hit;
    QString text = {}; // with the heading, without the targets of links
};

QList<ManualSection> allSections()
{
    static const QRegularExpression markup(QStringLiteral(R"(\]\([^)]*\)|[`*\[])"));
    QList<ManualSection> sections;
    for (const QString& chapter : manualChapters()) {
        const QString title = manualTitle(chapter);
        bool isInCode = false;
        for (QString line : manualText(chapter).split(u'\n')) {
            if (line.startsWith(u"```"))
                isInCode = !isInCode;
            line.remove(markup);
            if (!isInCode && line.startsWith(u'#')) {
                const QString heading = line.section(u' ', 1);
                sections.append({{.target = chapter + u'#' + anchorOfHeading(heading),
                                  .title = title,
                                  .heading = heading}});
            }
            if (!sections.isEmpty())
                sections.last().text += line + u' ';
        }
    }
    return sections;
}

// Returns 0 if the section lacks a word.
qsizetype scoreOf(const ManualSection& section, const QStringList& words)
{
    constexpr qsizetype mostCounted = 10; // so that a long section does not beat a heading
    qsizetype score = 0;
    for (const QString& word : words) {
        const qsizetype count = section.text.count(word, Qt::CaseInsensitive);
        if (count == 0)
            return 0;
        score += std::min(count, mostCounted) +
                 (section.hit.heading.contains(word, Qt::CaseInsensitive) ? mostCounted : 0);
    }
    return score;
}

bool isCodeBlock(const QTextBlock& block)
{
    return block.isValid() && (block.blockFormat().hasProperty(QTextFormat::BlockCodeLanguage) ||
                               block.blockFormat().hasProperty(QTextFormat::BlockCodeFence));
}

QTextBlockFormat manualBlockFormat(const QTextBlock& block, const Palette& colours)
{
    QTextBlockFormat format = block.blockFormat();
    const bool isInTable = QTextCursor(block).currentTable() != nullptr;
    format.setLineHeight(isInTable ? 115 : 135, QTextBlockFormat::ProportionalHeight);
    format.setTopMargin(format.headingLevel() > 1 ? 20 : 0);
    format.setBottomMargin(isInTable ? 0 : block.textList() != nullptr ? 4 : 8);
    if (isCodeBlock(block)) {
        format.setBackground(colours.background);
        format.setNonBreakableLines(false);
        format.setLineHeight(3, QTextBlockFormat::LineDistanceHeight);
        format.setBottomMargin(isCodeBlock(block.next()) ? 0 : 12);
    }
    return format;
}

QTextCharFormat manualCharFormat(const QTextBlock& block, QTextCharFormat format, const Theme& theme)
{
    const int level = block.blockFormat().headingLevel();
    const QStringList mono = theme.font(FontRole::Mono).families();
    const bool isCode =
        isCodeBlock(block) || format.fontFixedPitch() || format.hasProperty(QTextFormat::FontFamilies);
    format.clearProperty(QTextFormat::FontSizeAdjustment);
    format.clearProperty(QTextFormat::FontPointSize);
    format.setProperty(QTextFormat::FontPixelSize, isCode ? 13 : 14);
    if (isCode)
        format.setFontFamilies(mono);
    if (format.isAnchor())
        format.setForeground(theme.palette().accentText);
    if (level > 0) {
        format.setProperty(QTextFormat::FontPixelSize, std::max(15, 30 - 6 * level));
        format.setFontWeight(QFont::DemiBold);
        format.setAnchor(true);
        format.setAnchorNames({anchorOfHeading(block.text())});
    }
    return format;
}

void styleManualBlock(const QTextBlock& block, const Theme& theme)
{
    QTextCursor cursor(block);
    cursor.setBlockFormat(manualBlockFormat(block, theme.palette()));
    for (const QTextLayout::FormatRange& range : block.textFormats()) {
        cursor.setPosition(block.position() + range.start);
        cursor.setPosition(block.position() + range.start + range.length, QTextCursor::KeepAnchor);
        cursor.setCharFormat(manualCharFormat(block, range.format, theme));
    }
}

void styleManualTable(QTextTable& table, const Palette& colours)
{
    QTextTableFormat format = table.format();
    format.setBorder(1);
    format.setBorderCollapse(true);
    format.setBorderStyle(QTextFrameFormat::BorderStyle_Solid);
    format.setBorderBrush(colours.hairline);
    format.setCellSpacing(0);
    format.setCellPadding(6);
    format.setBottomMargin(12);
    table.setFormat(format);
}

} // namespace

QStringList manualChapters()
{
    const QDir folder = manualFolder();
    const QString first = QStringLiteral("README.md");
    const QString contents = manualText(first);
    QStringList chapters;
    for (QDirIterator files(folder.path(), QDir::Files, QDirIterator::Subdirectories); files.hasNext();)
        chapters.append(folder.relativeFilePath(files.next()));
    const auto place = [&](const QString& chapter) {
        const qsizetype linked = contents.indexOf(QStringLiteral("](%1)").arg(chapter));
        return std::tuple(chapter != first, linked < 0, linked, chapter);
    };
    std::ranges::sort(chapters, {}, place);
    return chapters;
}

QString manualText(const QString& chapter)
{
    static const QRegularExpression unshown(
        QStringLiteral(R"(!\[[^\]]*\]\([^)]*\)|<picture>.*?</picture>|<!--.*?-->)"),
        QRegularExpression::DotMatchesEverythingOption);
    QFile file(manualFolder().filePath(chapter));
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()).remove(unshown) : QString();
}

QString manualTitle(const QString& chapter)
{
    static const QRegularExpression heading(QStringLiteral("^# (.*)$"), QRegularExpression::MultilineOption);
    return heading.match(manualText(chapter)).captured(1).remove(QLatin1Char('`'));
}

QString manualTarget(const QString& from, const QString& link)
{
    const QUrl url(link);
    if (!url.isRelative() || url.path().startsWith(QLatin1Char('/')))
        return {};
    const QString chapter =
        url.path().isEmpty() ? from : QDir::cleanPath(from + QStringLiteral("/../") + url.path());
    if (chapter.startsWith(u"..") || !QFileInfo(manualFolder().filePath(chapter)).isFile())
        return {};
    return url.hasFragment() ? chapter + QLatin1Char('#') + url.fragment() : chapter;
}

QList<ManualHit> searchManual(const QString& text)
{
    static const QList<ManualSection> sections = allSections();
    const QStringList words = text.split(u' ', Qt::SkipEmptyParts);
    QList<ManualHit> hits;
    for (const ManualSection& section : sections) {
        if (const qsizetype score = scoreOf(section, words); score > 0)
            hits.emplace_back(section.hit).score = score;
    }
    std::ranges::stable_sort(hits, std::greater(), &ManualHit::score);
    return hits;
}

void setManualChapter(QTextDocument& document, const QString& chapter, const Theme& theme)
{
    document.setMarkdown(manualText(chapter),
                         {QTextDocument::MarkdownDialectGitHub, QTextDocument::MarkdownNoHTML});
    QTextCursor edit(&document);
    edit.beginEditBlock(); // one layout for all changes
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next())
        styleManualBlock(block, theme);
    for (QTextFrame* frame : document.rootFrame()->childFrames()) {
        if (auto* table = qobject_cast<QTextTable*>(frame))
            styleManualTable(*table, theme.palette());
    }
    edit.endEditBlock();
}

} // namespace ringmaster
