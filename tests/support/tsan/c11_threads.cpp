// SPDX-License-Identifier: GPL-3.0-or-later
// librdkafka uses the threads of C11. glibc builds them on POSIX threads, but past the functions that the
// thread sanitizer intercepts, so a program crashes in its first such thread. These definitions call the
// intercepted ones.
#include <cerrno>
#include <memory>
#include <pthread.h>
#include <threads.h>

namespace {

int outcomeOf(int error)
{
    if (error == 0)
        return thrd_success;
    return error == ETIMEDOUT ? thrd_timedout : thrd_error;
}

pthread_mutex_t* posix(mtx_t* mutex)
{
    return reinterpret_cast<pthread_mutex_t*>(mutex);
}

pthread_cond_t* posix(cnd_t* condition)
{
    return reinterpret_cast<pthread_cond_t*>(condition);
}

struct ThreadStart {
    thrd_start_t function;
    void* argument;
};

void* runThread(void* given)
{
    const std::unique_ptr<ThreadStart> start(static_cast<ThreadStart*>(given));
    return new int(start->function(start->argument));
}

} // namespace

extern "C" {

int thrd_create(thrd_t* thread, thrd_start_t function, void* argument)
{
    return outcomeOf(pthread_create(thread, nullptr, runThread, new ThreadStart{function, argument}));
}

int thrd_join(thrd_t thread, int* result)
{
    void* returned = nullptr;
    const int error = pthread_join(thread, &returned);
    const std::unique_ptr<int> code(static_cast<int*>(returned));
    if (code && result)
        *result = *code;
    return outcomeOf(error);
}

int mtx_lock(mtx_t* mutex)
{
    return outcomeOf(pthread_mutex_lock(posix(mutex)));
}

int mtx_unlock(mtx_t* mutex)
{
    return outcomeOf(pthread_mutex_unlock(posix(mutex)));
}

void mtx_destroy(mtx_t* mutex)
{
    pthread_mutex_destroy(posix(mutex));
}

int cnd_wait(cnd_t* condition, mtx_t* mutex)
{
    return outcomeOf(pthread_cond_wait(posix(condition), posix(mutex)));
}

int cnd_timedwait(cnd_t* condition, mtx_t* mutex, const timespec* until)
{
    return outcomeOf(pthread_cond_timedwait(posix(condition), posix(mutex), until));
}

} // extern "C"
