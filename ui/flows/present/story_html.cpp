// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/present/story_html.h"

#include "ui/flows/present/svg_recorder.h"
#include "ui/widgets/slides/slide_painter.h"

#include <QCoreApplication>
#include <QFile>
#include <QHash>
#include <QPainter>

// The resources of a static library must be named, outside of any namespace.
static void loadPresentResources()
{
    Q_INIT_RESOURCE(present);
}

namespace ringmaster {
namespace {

struct HtmlText {
    Q_DECLARE_TR_FUNCTIONS(StoryHtml)
};

QByteArray presentResource(const QString& name)
{
    loadPresentResources();
    QFile file(QStringLiteral(":/ringmaster/present/") + name);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

// Replaces each {{name}} in one pass, so that a value is never taken for a field.
QByteArray withFields(const QByteArray& frame, const QHash<QByteArray, QByteArray>& fields)
{
    QByteArray page;
    qsizetype done = 0;
    for (qsizetype at = frame.indexOf("{{"); at >= 0; at = frame.indexOf("{{", done)) {
        const qsizetype end = frame.indexOf("}}", at);
        page += frame.mid(done, at - done) + fields.value(frame.mid(at + 2, end - at - 2));
        done = end + 2;
    }
    return page + frame.mid(done);
}

QByteArray viewBoxOf(SlideShape shape)
{
    const QSize area = SlideFrame::canvasOf(shape).toSize();
    return "0 0 " + QByteArray::number(area.width()) + ' ' + QByteArray::number(area.height());
}

// The distinct elements of all pictures, numbered from 0 in the order of their first use.
class SharedElements {
public:
    // Returns the picture's elements as ranges of their numbers, such as "0-41 57 43-50".
    QByteArray add(const Slide& slide, SlideShape shape, const Theme& theme)
    {
        const QSize area = SlideFrame::canvasOf(shape).toSize();
        const QByteArrayList elements = m_recorder.record(area, [&](QPainter& painter) {
            paintSlide(painter, area, slide, SlideLayout::of(slide, {}, theme, shape), theme);
        });
        QList<std::pair<qsizetype, qsizetype>> ranges;
        for (const QByteArray& element : elements) {
            const qsizetype number = numberOf(element);
            if (!ranges.isEmpty() && ranges.last().second + 1 == number)
                ranges.last().second = number;
            else
                ranges.append({number, number});
        }
        QByteArrayList words;
        for (const auto& [first, last] : std::as_const(ranges))
            words.append(QByteArray::number(first) + (first == last ? "" : '-' + QByteArray::number(last)));
        return words.join(' ');
    }

    const QByteArray& markup() const { return m_markup; }
    const QByteArray& definitions() const { return m_recorder.definitions(); }

private:
    qsizetype numberOf(const QByteArray& element)
    {
        const qsizetype number = m_numbers.value(element, m_numbers.size());
        if (number == m_numbers.size()) {
            m_numbers.insert(element, number);
            m_markup += element + '\n';
        }
        return number;
    }

    SvgRecorder m_recorder{SvgRecorder::Text::OutlinesOnly};
    QHash<QByteArray, qsizetype> m_numbers;
    QByteArray m_markup;
};

QByteArray htmlColours(const Palette& palette)
{
    return QStringLiteral("color-scheme: %1; --background: %2; --panel: %3; --hairline: %4; --text: %5; "
                          "--secondary: %6; --accent: %7")
        .arg(QLatin1String(palette.dark ? "dark" : "light"), palette.background.name(), palette.panel.name(),
             palette.hairline.name(), palette.text.name(), palette.secondary.name(),
             palette.accentText.name())
        .toLatin1();
}

} // namespace

std::optional<QByteArray> storyHtml(const QList<Slide>& slides, const Theme& theme, const QString& note,
                                    qsizetype mostBytes)
{
    SharedElements elements;
    QByteArray items;
    for (const Slide& slide : slides) {
        const QByteArray wide = elements.add(slide, SlideShape::Wide, theme);
        const QByteArray upright = elements.add(slide, SlideShape::Upright, theme);
        items += "<li data-step=\"" + QByteArray::number(slide.step) + "\" data-wide=\"" + wide +
                 "\" data-upright=\"" + upright + "\" data-caption=\"" + markupText(slide.caption.text) +
                 "\">" + markupText(slideWords(slide)) + "</li>\n";
        if (items.size() + elements.markup().size() + elements.definitions().size() > mostBytes)
            return std::nullopt;
    }
    const QByteArray page = withFields(
        presentResource(QStringLiteral("story.html")),
        {{"style", presentResource(QStringLiteral("story.css"))},
         {"script", presentResource(QStringLiteral("story.mjs"))},
         {"colours", htmlColours(theme.palette())},
         {"title", markupText(slides.first().title)},
         {"note", markupText(note)},
         {"back", markupText(HtmlText::tr("Back"))},
         {"next", markupText(HtmlText::tr("Next"))},
         {"position", markupText(HtmlText::tr("Picture"))},
         {"noScript", markupText(HtmlText::tr("The pictures need JavaScript. This is their text."))},
         {"wide", viewBoxOf(SlideShape::Wide)},
         {"upright", viewBoxOf(SlideShape::Upright)},
         {"definitions", elements.definitions()},
         {"elements", elements.markup()},
         {"slides", items}});
    return page.size() > mostBytes ? std::nullopt : std::optional(page);
}

} // namespace ringmaster
