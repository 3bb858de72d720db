# FoundationDB calls this swizzle-clogging. It finds flaws that show only while the members disagree about
# who is reachable.
title Swizzle
about Nodes are cut off in random order and let back in another, while a client keeps writing.

> A client starts to write, through all nodes in turn.
  load start
  wait 30 more writes succeed

> Three nodes are cut off, one after another. Writes wait, go to stand-ins, or fail.
  isolate any
  sleep 1s
  isolate any
  sleep 1s
  isolate any
  sleep 1s

> They come back in random order.
  heal any
  sleep 500ms
  heal any
  sleep 500ms
  heal any
  wait all nodes are up
  wait 30 more writes succeed

> When all hints are home, every key has its last acknowledged write.
  load stop
  wait no hints are left
  expect no write is lost
