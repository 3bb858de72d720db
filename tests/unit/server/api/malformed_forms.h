// SPDX-License-Identifier: GPL-3.0-or-later
// Rows for tables of malformed requests, and those rows that all dialects with form fields have in common.
#pragma once

#include <QTest>

namespace ringmaster {

inline const QByteArray formType = "application/x-www-form-urlencoded";

inline void addRequestColumns()
{
    QTest::addColumn<QByteArray>("method");
    QTest::addColumn<QByteArray>("path");
    QTest::addColumn<QByteArray>("type");
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<int>("status");
}

// type: of the body; empty: none is sent.
inline void addRequest(const char* name, const QByteArray& method, const QByteArray& path, int status,
                       const QByteArray& type = {}, const QByteArray& body = {})
{
    QTest::newRow(name) << method << path << type << body << status;
}

// path: reads with GET and writes with POST. value: the name of the field with the value.
inline void addMalformedForms(const QByteArray& path, const QByteArray& value)
{
    const QByteArray form = "key=a&" + value + "=b";
    const QByteArray json = R"({"key": "a", ")" + value + R"(": "b"})";
    addRequest("read without a key", "GET", path, 400);
    addRequest("empty key", "GET", path + "?key=", 400);
    addRequest("two keys", "GET", path + "?key=a&key=b", 400);
    addRequest("key too long", "GET", path + "?key=" + QByteArray(5000, 'k'), 413);
    addRequest("key that is not text", "GET", path + "?key=%FF", 400);
    addRequest("broken percent", "GET", path + "?key=%4", 400);
    addRequest("unknown field", "GET", path + "?key=a&color=red", 400);
    addRequest("write without a key", "POST", path, 400, formType, value + "=a");
    addRequest("write without a value", "POST", path, 400, formType, "key=a");
    addRequest("write without anything", "POST", path, 400);
    addRequest("value that is not text", "POST", path, 400, formType, "key=a&" + value + "=%FF");
    addRequest("key in query and form", "POST", path + '?' + form, 400, formType, "key=a");
    addRequest("JSON that is called a form", "POST", path, 400, formType, json);
    addRequest("JSON", "POST", path, 400, "application/json", json);
    addRequest("a form that is called JSON", "POST", path, 400, "application/json", form);
    addRequest("a body above the limit", "POST", path, 413, formType, form + QByteArray(1024 * 1024, 'v'));
    addRequest("wrong method", "PUT", path + '?' + form, 405);
    addRequest("unknown path", "GET", path + "/other?key=a", 404);
}

} // namespace ringmaster
