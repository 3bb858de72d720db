// SPDX-License-Identifier: GPL-3.0-or-later
// Qt's libraries are built without the thread sanitizer, which therefore does not see that a queued call, a
// job of a pool or the end of a QThread orders two threads. These definitions stand in front of Qt's, and
// report that order.
#include <QEvent>
#include <QThread>
#include <QThreadPool>

#include <dlfcn.h>
#include <sanitizer/tsan_interface.h>

// The names below are those of Qt 6.4.
#if QT_VERSION < QT_VERSION_CHECK(6, 5, 0)

namespace {

// Returns Qt's own definition. A member function takes its object as the first argument.
template <class Function>
Function* definitionInQt(const char* symbol)
{
    return reinterpret_cast<Function*>(dlsym(RTLD_NEXT, symbol));
}

bool beforeEvent(void** arguments)
{
    if (static_cast<const QEvent*>(arguments[1])->type() == QEvent::MetaCall)
        __tsan_acquire(arguments[0]);
    return false; // deliver the event
}

[[gnu::constructor]] void watchEvents()
{
    QInternal::registerCallback(QInternal::EventNotifyCallback, beforeEvent);
}

} // namespace

bool QMetaObject::invokeMethodImpl(QObject* object, QtPrivate::QSlotObjectBase* slot, Qt::ConnectionType type,
                                   void* ret)
{
    static const auto invoke = definitionInQt<bool(QObject*, QtPrivate::QSlotObjectBase*, Qt::ConnectionType,
                                                   void*)>(
        "_ZN11QMetaObject16invokeMethodImplEP7QObjectPN9QtPrivate15QSlotObjectBaseEN2Qt14ConnectionTypeEPv");
    __tsan_release(object);
    return invoke(object, slot, type, ret);
}

void QThread::start(Priority priority)
{
    static const auto start = definitionInQt<void(QThread*, Priority)>("_ZN7QThread5startENS_8PriorityE");
    connect(
        this, &QThread::finished, this, [this] { __tsan_release(this); }, Qt::DirectConnection);
    start(this, priority);
}

bool QThread::wait(QDeadlineTimer deadline)
{
    static const auto wait =
        definitionInQt<bool(QThread*, QDeadlineTimer)>("_ZN7QThread4waitE14QDeadlineTimer");
    const bool hasEnded = wait(this, deadline);
    if (hasEnded)
        __tsan_acquire(this);
    return hasEnded;
}

void QThreadPool::start(std::function<void()> functionToRun, int priority)
{
    static const auto start = definitionInQt<void(QThreadPool*, std::function<void()>, int)>(
        "_ZN11QThreadPool5startESt8functionIFvvEEi");
    auto* job = new std::function<void()>(std::move(functionToRun));
    __tsan_release(job);
    // Not instrumented, because it reads its own capture before it can acquire.
    const auto run = [job]() __attribute__((no_sanitize("thread")))
    {
        __tsan_acquire(job);
        (*std::unique_ptr<std::function<void()>>(job))();
    };
    start(this, run, priority);
}

#endif
