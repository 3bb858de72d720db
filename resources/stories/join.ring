title A join under load
about A new node takes over a part of the ring while a client keeps writing.

> A client starts to write, through all nodes in turn.
  load start
  wait 100 more writes succeed

> A new node, {new}, joins. It takes its tokens and copies their ranges. Meanwhile, writes to these ranges go to the
> old and the new owners.
  join
  wait all nodes are up
  expect new holds keys

> The writes continue on the new ring.
  wait 100 more writes succeed
  load stop
  expect no write failed

> Every key is read back, and has its last acknowledged write.
  expect no write is lost
