# SPDX-License-Identifier: GPL-3.0-or-later
"""A Redis client that hides nothing. A status begins with "+", an error with "-"; strings are bytes."""

import socket


class Resp:
    def __init__(self, box, address):
        self.link = box.enter_context(socket.create_connection(address, 60))
        self.stream = box.enter_context(self.link.makefile("rb"))

    def send(self, *commands):
        parts = []
        for command in commands:
            words = [word if isinstance(word, bytes) else str(word).encode() for word in command]
            parts += [b"*%d\r\n" % len(words), *(b"$%d\r\n%s\r\n" % (len(word), word) for word in words)]
        self.link.sendall(b"".join(parts))

    def reply(self):
        line = self.stream.readline()[:-2].decode("latin-1")
        if line in ("$-1", "_"):
            return None
        if line[0] == "$":
            return self.stream.read(int(line[1:]) + 2)[:-2]
        if line[0] == "%":
            return dict((self.reply(), self.reply()) for _ in range(int(line[1:])))
        if line[0] == "~":
            return {self.reply() for _ in range(int(line[1:]))}
        if line[0] == "*" and line != "*-1":
            return [self.reply() for _ in range(int(line[1:]))]
        return int(line[1:]) if line[0] == ":" else line

    def pipeline(self, commands):
        self.send(*commands)
        return [self.reply() for _ in commands]

    def __call__(self, *words):
        return self.pipeline([words])[0]
