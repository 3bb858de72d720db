// SPDX-License-Identifier: GPL-3.0-or-later
// A page that lives in the tests only: the least that a page is, using all that a page is given.
#pragma once

#include "ui/pages/page.h"
#include "ui/theme/style_sheet.h"

#include <QAction>
#include <QJsonObject>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace ringmaster {

class HelloPage : public Page {
public:
    HelloPage(const PageContext& context, QWidget* parent)
        : Page(parent)
        , m_context(context)
        , m_words(makeLabel({}, QStringLiteral("title"), this))
        , m_tool(new QPushButton(QStringLiteral("Tool"), this))
    {
        m_words->setObjectName(QStringLiteral("helloWords"));
        auto* layout = new QVBoxLayout(this);
        layout->setContentsMargins(24, 14, 24, 0);
        layout->addWidget(m_words, 0, Qt::AlignTop);
        auto* wave = new QAction(QStringLiteral("Wave to all"), this);
        wave->setShortcut(QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_J));
        wave->setProperty("clusterMenu", true);
        connect(wave, &QAction::triggered, this, [this] { m_context.say(QStringLiteral("waved")); });
        addAction(wave);
        m_tool->setObjectName(QStringLiteral("helloTool"));
        const Session& session = m_context.session;
        connect(&session, &Session::factsChanged, this, [this] { greet(); });
        connect(&session, &Session::selectionChanged, this, [this] { greet(); });
        connect(&session.source(), &ClusterSource::eventReceived, this, [this](const QJsonObject& event) {
            m_context.say(event[QStringLiteral("type")].toString());
        });
        greet();
    }

    void showSubject(const QString& subject) override
    {
        m_subject = subject;
        setBadge({.text = QString::number(subject.size()), .health = Health::Warning});
        greet();
    }

    QWidget* tools() override { return m_tool; }

private:
    void greet()
    {
        const Session& session = m_context.session;
        const QString whom = m_subject.isEmpty() ? session.facts().snapshot.cluster : m_subject;
        m_words->setText(QStringLiteral("Hello, %1 %2").arg(whom, session.selectedNode()).trimmed());
    }

    PageContext m_context;
    QString m_subject;
    QLabel* m_words;
    QPushButton* m_tool;
};

inline PageSpec helloPage()
{
    return {
        .id = QStringLiteral("hello"),
        .name = QStringLiteral("Hello"),
        .shortcut = QKeySequence(Qt::CTRL | Qt::Key_J),
        .width = PageWidth::Whole,
        .make = [](const PageContext& context, QWidget* parent) { return new HelloPage(context, parent); },
    };
}

} // namespace ringmaster
