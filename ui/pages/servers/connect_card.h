// SPDX-License-Identifier: GPL-3.0-or-later
// "Connect an application": a snippet to copy, and what it still needs to run.
#pragma once

#include "ui/pages/page.h"
#include "ui/pages/servers/snippets.h"
#include "ui/widgets/cards/titled_card.h"

class QButtonGroup;
class QPlainTextEdit;

namespace ringmaster {

class ConnectCard : public TitledCard {
    Q_OBJECT
public:
    ConnectCard(const PageContext& context, QWidget* parent);

protected:
    void showEvent(QShowEvent* event) override;

private:
    QLayout* makeChoices();
    SnippetTarget target() const;
    void showSnippet();
    void probe(const QUrl& node);
    void supplyWhatIsMissing();

    const PageContext m_context;
    QButtonGroup* m_kinds;
    QPlainTextEdit* m_snippet;
    QLabel* m_note = nullptr;
    QPushButton* m_supply; // makes a token, or leads to a Redis port
    QPushButton* m_copy;
    QString m_token;
    QUrl m_probed;
    bool m_needsTunnel = false; // this machine cannot connect to m_probed by itself
};

} // namespace ringmaster
