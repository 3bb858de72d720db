title A stale read at R=1, W=1
about If R + W is not above N, a read may miss a write that was acknowledged before it began.

> The cart lives on {A}, {B} and {C}. All three hold the old value.
  put "old" via A as alice w=3 strict
  expect C holds "old"

> {C} loses all its links. Alice writes with W=1: one replica is enough for the acknowledgement.
  isolate C
  put "new" via A as alice w=1
  expect A holds "new"

> After that, Bob reads through {C} with R=1. {C} asks only itself: the answer is fast, and stale.
  get via C as bob r=1
  expect answer is "old"

> With R=3 from primaries, R + W is above N. Now {C} refuses the read instead of giving a stale answer.
  get via C as bob r=3 strict
  expect answer is refused

> The links come back, and the same read returns Alice's write.
  heal
  wait all nodes are up
  get via C as bob r=3 strict
  expect answer is "new"
