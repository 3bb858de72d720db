title Failover
about A replica dies. Clients go on reading and writing, and the replica catches up when it is back.

> The key lives on three replicas: {A}, {B} and {C}. A client writes it to all of them.
  put "red" via A w=3 strict
  expect A holds "red"
  expect C holds "red"

> {A} is killed without warning.
  kill A
  wait B sees A down

> A read needs two replicas, and two are left. There is no leader to elect, so nobody has to wait.
  get via B r=2
  expect answer is "red"

> A write needs two as well.
  put "green" via B w=2
  wait C holds "green"

> {A} starts again from its disk, and gets the write that it has missed.
  restart A
  wait A holds "green"
