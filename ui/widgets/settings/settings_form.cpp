// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/settings/settings_form.h"

#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QRegularExpression>
#include <QScrollArea>
#include <QWheelEvent>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int optionListHeight = 248;
constexpr int optionColumnWidth = 200;
// As on a command line. For a prefix it means all keys.
constexpr QLatin1StringView emptyOptionValue("''");

// Scrolling the list must not change the choice that passes under the pointer.
class OptionChoice : public QComboBox {
public:
    using QComboBox::QComboBox;

protected:
    void wheelEvent(QWheelEvent* event) override { event->ignore(); }
};

// A managed cluster takes a port where ringnode takes an address.
OptionSpec asManagedOption(OptionSpec option)
{
    if (option.name != u"redis" && option.name != u"avro")
        return option;
    option.argument = u"PORT"_s;
    option.help = SettingsForm::tr("%1. Further nodes of a machine take the next ports")
                      .arg(option.help.section(u';', 0, 0).replace(u"address for"_s, u"port for"_s));
    return option;
}

QList<OptionSpec> offeredOptions(const NodeSettings& settings, const OptionFilter& isOffered)
{
    QMap<QString, OptionSpec> byName;
    for (const QString& name : settings.keys())
        byName.insert(
            name,
            {.name = name, .argument = u"VALUE"_s, .help = SettingsForm::tr("an option of another release")});
    for (const OptionSpec& option : nodeOptionSpecs())
        byName.insert(option.name, asManagedOption(option));
    for (const OptionSpec& option :
         discoverySpecs()) { // the nodes of a managed cluster are told of each other
        if (!settings.contains(option.name))
            byName.remove(option.name);
    }
    QList<OptionSpec> options = byName.values();
    options.removeIf([&](const OptionSpec& option) { return !isOffered(option.name); });
    std::ranges::stable_partition(options,
                                  [&](const OptionSpec& option) { return settings.contains(option.name); });
    return options;
}

// "64", or the form of the value if the default takes more than a word.
QString placeholderOf(const OptionSpec& option)
{
    static const QRegularExpression oneWord(uR"([( ]default:? ([\w.]+)[;:)])"_s);
    const QRegularExpressionMatch match = oneWord.match(option.help);
    return match.hasMatch() ? SettingsForm::tr("default: %1").arg(match.captured(1)) : option.argument;
}

} // namespace

SettingsForm::SettingsForm(NodeSettings settings, const OptionFilter& isOffered, QWidget* parent)
    : QWidget(parent)
    , m_settings(std::move(settings))
    , m_nothing(makeLabel(tr("No option has these words."), u"secondary"_s, this))
{
    auto* searched = new QLineEdit(this);
    searched->setObjectName(u"findOption"_s);
    searched->setAccessibleName(tr("Find an option"));
    searched->setPlaceholderText(tr("Find an option, such as memory or Redis"));
    connect(searched, &QLineEdit::textChanged, this, &SettingsForm::search);
    auto* list = new QWidget(this);
    auto* rows = new QVBoxLayout(list);
    rows->setContentsMargins(12, 10, 12, 10);
    rows->setSpacing(12);
    for (const OptionSpec& option : offeredOptions(m_settings, isOffered)) {
        m_rows.append({.widget = makeRow(option), .words = option.name + u' ' + option.help});
        rows->addWidget(m_rows.last().widget);
    }
    rows->addWidget(m_nothing);
    rows->addStretch(1);
    m_nothing->hide();
    auto* scrolled = new QScrollArea(this);
    scrolled->setWidget(list);
    scrolled->setWidgetResizable(true);
    scrolled->setFocusPolicy(Qt::NoFocus);
    scrolled->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scrolled->setFixedHeight(optionListHeight);
    auto* panel = new QFrame(this);
    panel->setProperty("card", u"panel"_s);
    auto* framed = new QVBoxLayout(panel);
    framed->setContentsMargins(0, 1, 1, 1);
    framed->addWidget(scrolled);
    QVBoxLayout* layout = bareColumn(this, 8);
    layout->addWidget(searched);
    layout->addWidget(panel);
    forwardFocus(this, searched);
}

QWidget* SettingsForm::makeRow(const OptionSpec& option)
{
    static const QRegularExpression choices(uR"(\A[a-z0-9-]+(\|[a-z0-9-]+)+\z)"_s);
    auto* row = new QWidget(this);
    auto* left = new QVBoxLayout;
    left->setSpacing(2);
    QWidget* editor = option.argument.isEmpty()           ? makeSwitch(option)
                      : option.argument.contains(choices) ? makeChoice(option, option.argument.split(u'|'))
                                                          : makeLine(option);
    editor->setObjectName(u"option-"_s + option.name);
    editor->setAccessibleName(option.name);
    editor->setAccessibleDescription(option.help);
    editor->setFixedWidth(optionColumnWidth);
    if (!option.argument.isEmpty())
        left->addWidget(makeLabel(option.name, u"strong"_s, row));
    left->addWidget(editor);
    left->addStretch(1);
    // The help calls the value by the name of the argument.
    const bool namesValue = !option.argument.isEmpty() && !option.argument.contains(choices);
    QLabel* help =
        makeParagraph(namesValue ? u"%1: %2."_s.arg(option.argument, option.help) : option.help + u'.',
                      u"secondary"_s, row);
    help->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    QHBoxLayout* layout = bareRow(row, 12);
    layout->addLayout(left);
    layout->addWidget(help, 1);
    return row;
}

QWidget* SettingsForm::makeSwitch(const OptionSpec& option)
{
    static const QStringList off = u"false no off 0"_s.split(u' ');
    auto* box = new QCheckBox(option.name, this);
    box->setChecked(!off.contains(m_settings.value(option.name, off.first()), Qt::CaseInsensitive));
    connect(box, &QCheckBox::toggled, this,
            [this, name = option.name](bool isOn) { set(name, isOn ? u"true"_s : QString()); });
    return box;
}

QWidget* SettingsForm::makeChoice(const OptionSpec& option, const QStringList& choices)
{
    auto* box = new OptionChoice(this);
    box->setFocusPolicy(Qt::StrongFocus);
    box->addItem(tr("default"));
    box->addItems(choices);
    const QString value = m_settings.value(option.name);
    if (!value.isEmpty() && !choices.contains(value))
        box->addItem(value);
    box->setCurrentText(value);
    connect(box, &QComboBox::currentIndexChanged, this, [this, box, name = option.name](int index) {
        set(name, index == 0 ? QString() : box->currentText());
    });
    return box;
}

QWidget* SettingsForm::makeLine(const OptionSpec& option)
{
    const QString value = m_settings.value(option.name);
    auto* line =
        new QLineEdit(value.isEmpty() && m_settings.contains(option.name) ? emptyOptionValue : value, this);
    line->setPlaceholderText(placeholderOf(option));
    connect(line, &QLineEdit::textChanged, this,
            [this, name = option.name](const QString& text) { set(name, text.trimmed()); });
    return line;
}

void SettingsForm::set(const QString& name, const QString& text)
{
    if (text.isEmpty())
        m_settings.remove(name);
    else
        m_settings.insert(name, text == emptyOptionValue ? u""_s : text);
    Q_EMIT edited();
}

void SettingsForm::search(const QString& text)
{
    const QStringList wanted = text.split(u' ', Qt::SkipEmptyParts);
    bool hasAny = false;
    for (const Row& row : std::as_const(m_rows)) {
        const bool fits = std::ranges::all_of(
            wanted, [&row](const QString& word) { return row.words.contains(word, Qt::CaseInsensitive); });
        row.widget->setVisible(fits);
        hasAny = hasAny || fits;
    }
    m_nothing->setVisible(!hasAny);
}

} // namespace ringmaster
