// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/present/svg_recorder.h"

#include <QBuffer>
#include <QGlyphRun>
#include <QPaintEngine>
#include <QPainter>
#include <QPainterPath>
#include <QPixmap>
#include <QRawFont>
#include <QTextLayout>

#include <algorithm>
#include <cmath>
#include <utility>

namespace ringmaster {
namespace {

constexpr double glyphEm = 512; // glyphs are defined in this size, with whole numbers

QByteArray svgNumber(double number, int decimals = 1)
{
    const double unit = std::pow(10, decimals);
    return QByteArray::number(std::round(number * unit) / unit + 0.0, 'g', 10); // + 0.0 turns -0 into 0
}

QByteArray svgAttribute(const QByteArray& name, const QByteArray& value)
{
    return ' ' + name + "=\"" + value + '"';
}

QByteArray svgUse(const QByteArray& id, const QByteArray& attributes)
{
    return "<use xlink:href=\"#" + id + '"' + attributes + "/>";
}

// For <use>, in whole numbers.
QByteArray svgOffset(QPointF offset)
{
    const QPoint whole = offset.toPoint();
    return (whole.x() == 0 ? QByteArray() : svgAttribute("x", QByteArray::number(whole.x()))) +
           (whole.y() == 0 ? QByteArray() : svgAttribute("y", QByteArray::number(whole.y())));
}

QByteArray svgTransform(const QTransform& transform)
{
    const QByteArray shift = svgNumber(transform.dx()) + ' ' + svgNumber(transform.dy());
    if (transform.type() <= QTransform::TxTranslate)
        return svgAttribute("transform", "translate(" + shift + ')');
    QByteArray matrix = "matrix(";
    for (const double factor : {transform.m11(), transform.m12(), transform.m21(), transform.m22()})
        matrix += svgNumber(factor, 4) + ' ';
    return svgAttribute("transform", matrix + shift + ')');
}

QByteArray svgPathData(const QPainterPath& path, int decimals)
{
    QByteArray data;
    QPointF start;
    for (int i = 0; i < path.elementCount(); ++i) {
        const QPainterPath::Element element = path.elementAt(i);
        data += element.isMoveTo() ? 'M' : element.isLineTo() ? 'L' : element.isCurveTo() ? 'C' : ' ';
        data += svgNumber(element.x, decimals) + ' ' + svgNumber(element.y, decimals);
        const bool isLast = i + 1 == path.elementCount() || path.elementAt(i + 1).isMoveTo();
        if (element.isMoveTo())
            start = element;
        else if (isLast && start == element)
            data += 'Z';
    }
    return svgAttribute("d", data);
}

// name: "fill" or "stroke".
QByteArray svgColour(const QByteArray& name, const QColor& colour, double opacity)
{
    const double alpha = colour.alphaF() * opacity;
    return svgAttribute(name, colour.name().toLatin1()) +
           (alpha < 1 ? svgAttribute(name + "-opacity", svgNumber(alpha, 2)) : QByteArray());
}

QByteArray svgStroke(const QPen& pen, double scale, double opacity)
{
    const double width = pen.isCosmetic() ? std::max(pen.widthF(), 1.0) : pen.widthF() * scale;
    QByteArray stroke =
        svgColour("stroke", pen.color(), opacity) + svgAttribute("stroke-width", svgNumber(width, 2));
    if (pen.capStyle() != Qt::FlatCap)
        stroke += svgAttribute("stroke-linecap", pen.capStyle() == Qt::RoundCap ? "round" : "square");
    if (pen.joinStyle() == Qt::RoundJoin || pen.joinStyle() == Qt::BevelJoin)
        stroke += svgAttribute("stroke-linejoin", pen.joinStyle() == Qt::RoundJoin ? "round" : "bevel");
    QByteArrayList dashes;
    for (const double length : pen.dashPattern())
        dashes.append(svgNumber(length * width, 2));
    return dashes.isEmpty() ? stroke : stroke + svgAttribute("stroke-dasharray", dashes.join(' '));
}

// QPainter turns what the engine does not offer, such as gradients, into pixmaps.
class SvgEngine : public QPaintEngine {
public:
    SvgEngine(SvgDefinitions& definitions, SvgRecorder::Text text)
        : QPaintEngine(PrimitiveTransform | PixmapTransform | AlphaBlend | PainterPaths | Antialiasing |
                       ConstantOpacity | PaintOutsidePaintEvent)
        , m_definitions(definitions)
        , m_text(text)
    {}

    const QByteArrayList& elements() const { return m_elements; }

    Type type() const override { return User; }
    bool begin(QPaintDevice* /*device*/) override { return true; }
    bool end() override { return true; }
    void updateState(const QPaintEngineState& /*state*/) override {}
    void drawPath(const QPainterPath& path) override { addShape(path, state->brush()); }

    using QPaintEngine::drawPolygon;
    void drawPolygon(const QPointF* points, int count, PolygonDrawMode mode) override
    {
        QPainterPath path;
        path.setFillRule(mode == OddEvenMode ? Qt::OddEvenFill : Qt::WindingFill);
        path.addPolygon(QList<QPointF>(points, points + count));
        if (mode != PolylineMode)
            path.closeSubpath();
        addShape(path, mode == PolylineMode ? QBrush() : state->brush());
    }

    void drawPixmap(const QRectF& box, const QPixmap& pixmap, const QRectF& part) override
    {
        QBuffer png;
        pixmap.copy(part.toRect()).save(&png, "png");
        add("<image" + svgTransform(from(box.topLeft())) + svgAttribute("width", svgNumber(box.width())) +
            svgAttribute("height", svgNumber(box.height())) + svgAttribute("preserveAspectRatio", "none") +
            svgAttribute("opacity", svgNumber(state->opacity(), 2)) +
            svgAttribute("xlink:href", "data:image/png;base64," + png.data().toBase64()) + "/>");
    }

    void drawTextItem(const QPointF& at, const QTextItem& item) override
    {
        if (item.text().trimmed().isEmpty())
            return;
        const QByteArray place = svgTransform(from(at));
        const QByteArray fill = svgColour("fill", state->pen().color(), state->opacity());
        const QByteArray outlines = m_definitions.idOfText(item);
        if (!outlines.isEmpty())
            add(svgUse(outlines, place + fill));
        if (!outlines.isEmpty() && m_text == SvgRecorder::Text::OutlinesOnly)
            return;
        add("<text" + place + (outlines.isEmpty() ? fill : svgAttribute("fill-opacity", "0")) +
            svgAttribute("font-family", "sans-serif") +
            svgAttribute("font-size", QByteArray::number(QFontInfo(item.font()).pixelSize())) +
            (item.font().bold() ? svgAttribute("font-weight", "bold") : QByteArray()) +
            svgAttribute("textLength", svgNumber(item.width())) + '>' + markupText(item.text()) + "</text>");
    }

private:
    QTransform from(QPointF origin) const { return state->transform().translate(origin.x(), origin.y()); }

    void addShape(const QPainterPath& path, const QBrush& brush)
    {
        const QPen pen = state->pen();
        const bool isFilled = brush.style() != Qt::NoBrush && brush.color().alpha() > 0;
        const bool isStroked = pen.style() != Qt::NoPen && pen.color().alpha() > 0;
        if (path.isEmpty() || (!isFilled && !isStroked))
            return;
        const QByteArray data = svgPathData(state->transform().map(path), 1);
        QByteArray look =
            isFilled ? svgColour("fill", brush.color(), state->opacity()) : svgAttribute("fill", "none");
        if (isFilled && path.fillRule() == Qt::OddEvenFill && data.count('M') > 1)
            look += svgAttribute("fill-rule", "evenodd");
        if (isStroked)
            look += svgStroke(pen, std::sqrt(std::abs(state->transform().determinant())), state->opacity());
        add("<path" + data + look + "/>");
    }

    void add(const QByteArray& element)
    {
        if (!painter()->hasClipping())
            return m_elements.append(element);
        const QByteArray shape = svgPathData(state->transform().map(painter()->clipPath()), 1);
        const QByteArray clip = m_definitions.idOf("clipPath", "><path" + shape + "/></clipPath>");
        m_elements.append("<g" + svgAttribute("clip-path", "url(#" + clip + ')') + '>' + element + "</g>");
    }

    SvgDefinitions& m_definitions;
    const SvgRecorder::Text m_text;
    QByteArrayList m_elements;
};

class SvgDevice : public QPaintDevice {
public:
    SvgDevice(QSize size, QPaintEngine& engine)
        : m_size(size)
        , m_engine(engine)
    {}

    QPaintEngine* paintEngine() const override { return &m_engine; }

protected:
    int metric(PaintDeviceMetric which) const override
    {
        switch (which) {
        case PdmWidth:
            return m_size.width();
        case PdmHeight:
            return m_size.height();
        case PdmDpiX:
        case PdmDpiY:
        case PdmPhysicalDpiX:
        case PdmPhysicalDpiY:
            return 96;
        case PdmDepth:
            return 32;
        case PdmDevicePixelRatio:
            return 1;
        case PdmDevicePixelRatioScaled:
            return static_cast<int>(devicePixelRatioFScale());
        default:
            return 0;
        }
    }

private:
    const QSize m_size;
    QPaintEngine& m_engine;
};

} // namespace

QByteArray markupText(QString text)
{
    text.removeIf([](QChar each) { return each < u' ' || each >= QChar(0xFFFE); }); // XML forbids them
    return text.toHtmlEscaped().toUtf8();
}

QByteArray SvgDefinitions::idOf(const QByteArray& tag, const QByteArray& rest)
{
    QByteArray& id = m_ids[tag + rest];
    if (id.isEmpty()) {
        id = '_' + QByteArray::number(m_ids.size(), 36);
        m_markup += '<' + tag + svgAttribute("id", id) + rest + '\n';
    }
    return id;
}

QByteArray SvgDefinitions::idOfText(const QTextItem& item)
{
    const std::pair key(item.font().toString(), item.text());
    if (const auto known = m_texts.constFind(key); known != m_texts.constEnd())
        return *known;
    QTextOption option(Qt::AlignLeft | Qt::AlignAbsolute);
    option.setWrapMode(QTextOption::NoWrap);
    option.setTextDirection(item.renderFlags().testFlag(QTextItem::RightToLeft) ? Qt::RightToLeft
                                                                                : Qt::LeftToRight);
    QTextLayout layout(item.text(), item.font());
    layout.setTextOption(option);
    layout.beginLayout();
    const QTextLine line = layout.createLine();
    layout.endLayout();
    QByteArrayList runs;
    for (const QGlyphRun& run : layout.glyphRuns())
        runs.append(wordsOf(run, line.ascent()));
    const bool isWhole = !runs.isEmpty() && !runs.contains(QByteArray());
    return m_texts[key] = isWhole ? idOf("g", '>' + runs.join() + "</g>") : QByteArray();
}

// Returns an empty id for a glyph without an outline, such as a space.
QByteArray SvgDefinitions::idOfGlyph(const QRawFont& font, quint32 glyph)
{
    const std::pair key(font.familyName() + font.styleName() + QString::number(font.weight()), glyph);
    if (const auto known = m_glyphs.constFind(key); known != m_glyphs.constEnd())
        return *known;
    QRawFont large = font;
    large.setPixelSize(glyphEm);
    const QPainterPath outline = large.pathForGlyph(glyph);
    return m_glyphs[key] = outline.isEmpty() ? QByteArray() : idOf("path", svgPathData(outline, 0) + "/>");
}

// Returns nothing if the font lacks a character, or has pictures instead of outlines.
QByteArray SvgDefinitions::wordsOf(const QGlyphRun& run, double ascent)
{
    const QRawFont font = run.rawFont();
    const QList<quint32> glyphs = run.glyphIndexes();
    const QList<QPointF> positions = run.positions();
    // For a script that no font has, Qt draws boxes with a font without tables, whose familyName() crashes.
    if (glyphs.contains(0) || font.fontTable("cmap").isEmpty() || !font.fontTable("CBDT").isEmpty() ||
        !font.fontTable("COLR").isEmpty())
        return {};
    const double scale = font.pixelSize() / glyphEm;
    QByteArray words;
    QByteArray word;
    QPointF wordStart;
    for (qsizetype i = 0; i < glyphs.size(); ++i) {
        const QByteArray glyph = idOfGlyph(font, glyphs.at(i));
        const QPointF at = (positions.at(i) - QPointF(0, ascent)) / scale;
        if (word.isEmpty())
            wordStart = at;
        if (!glyph.isEmpty())
            word += svgUse(glyph, svgOffset(at - wordStart));
        if (!word.isEmpty() && (glyph.isEmpty() || i + 1 == glyphs.size()))
            words += svgUse(idOf("g", '>' + std::exchange(word, {}) + "</g>"), svgOffset(wordStart));
    }
    return "<g" + svgAttribute("transform", "scale(" + svgNumber(scale, 6) + ')') + '>' + words + "</g>";
}

QByteArrayList SvgRecorder::record(QSize size, const std::function<void(QPainter&)>& paint)
{
    SvgEngine engine(m_definitions, m_text);
    SvgDevice device(size, engine);
    QPainter painter(&device);
    paint(painter);
    painter.end();
    return engine.elements();
}

} // namespace ringmaster
