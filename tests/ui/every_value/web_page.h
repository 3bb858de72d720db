// SPDX-License-Identifier: GPL-3.0-or-later
// The forms of a node's web page, in a real browser.
#pragma once

#include "tests/cluster/browser.h"
#include "tests/ui/every_value/table.h"

namespace ringmaster::every_value {

class WebPage {
public:
    explicit WebPage(const QString& url)
    {
        require(m_browser.open(url), u"Chromium does not start. On Debian: apt install chromium"_s);
        waitUntil("the page is loaded", [this] {
            return m_browser.evaluate(u"document.getElementById('members')?.innerText.includes('READY')"_s)
                .toBool();
        });
    }

    Outcome readAndEdit(const Cell& cell)
    {
        read(cell);
        return submit(u"write"_s, u"value: '42'"_s);
    }
    Outcome nameAndExpiry(const Cell& cell)
    {
        clear();
        return submit(u"write"_s, u"key: '%1', expiry: '9h'"_s.arg(cell.key));
    }
    Outcome nameOnly(const Cell& cell)
    {
        clear();
        return submit(u"write"_s, u"key: '%1'"_s.arg(cell.key));
    }
    Outcome nameAndValue(const Cell& cell)
    {
        clear();
        return submit(u"write"_s, u"key: '%1', value: '42'"_s.arg(cell.key));
    }

private:
    void clear()
    {
        m_browser.evaluate(u"for (const form of document.forms) { form.reset();"
                           "form.querySelector('ul').replaceChildren(); }"_s);
    }
    void read(const Cell& cell)
    {
        clear();
        submit(u"read"_s, u"key: '%1'"_s.arg(cell.key));
    }

    // fields: the members of a JavaScript object. The outcome has what all forms show afterwards.
    Outcome submit(const QString& form, const QString& fields)
    {
        m_browser.evaluate(
            u"(form => {"
            "for (const [name, text] of Object.entries({%2})) {"
            "  form[name].value = text;"
            "  form[name].dispatchEvent(new Event('input', {bubbles: true})); }"
            "form.querySelector('button').click(); })(document.getElementById('%1'))"_s.arg(form, fields));
        waitUntil("the page has its answer", [this] {
            return m_browser.evaluate(u"!document.querySelector('[aria-busy]')"_s).toBool();
        });
        return {
            m_browser.evaluate(u"[...document.querySelectorAll('li')].map(row => row.innerText).join(' ')"_s)
                .toString()};
    }

    Browser m_browser;
};

} // namespace ringmaster::every_value
