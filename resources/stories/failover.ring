title Failover
about A replica dies. Clients go on reading and writing, and the replica catches up when it is back.

> The cart lives on three replicas: {A}, {B} and {C}. A client writes it to all of them.
  put "milk" via A w=3 strict
  expect A holds "milk"
  expect C holds "milk"

> {A} is killed without warning.
  kill A
  wait B sees A down

> A read needs two replicas, and two are left. There is no leader to elect, so nobody has to wait.
  get via B r=2
  expect answer is "milk"

> A write needs two copies as well. The copy for {A} waits as a hint.
  put "milk, tea" via B w=2
  wait C holds "milk, tea"

> {A} starts again from its disk, and gets the write that it has missed.
  restart A
  wait A holds "milk, tea"
