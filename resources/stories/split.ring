title A split and its healing
about The network splits in two. Both sides take writes, and both writes survive the healing.

> The cart lives on {A}, {B} and {C}. Alice and Bob both know its value.
  put "milk" via A as alice w=3 strict
  get via C as bob r=2
  expect answer is "milk"

> The network splits: {A} and {B} are on one side, {C} and {D} on the other.
  split A B
  wait A sees C down
  wait C sees A down
  wait C sees B down

> Bob's side has one replica. A write that insists on two primaries is refused there.
  put "milk, tea" via C as bob w=2 strict
  expect answer is refused
  expect C holds "milk"

> With a sloppy quorum, {D} stands in. Both sides take a write.
  put "milk, tea" via C as bob w=2
  put "milk, eggs" via A as alice w=2

> Each side reads its own write, and knows nothing of the other.
  get via C as bob r=2
  expect answer is "milk, tea"
  get via A as alice r=2
  expect answer is "milk, eggs"

> The split heals. Neither write has seen the other, so every replica keeps both.
  heal
  wait A holds "milk, tea" "milk, eggs"
  wait B holds "milk, tea" "milk, eggs"
  wait C holds "milk, tea" "milk, eggs"

> Alice reads both siblings and merges them.
  get via A as alice r=3 strict
  put "milk, eggs, tea" via A as alice w=3 strict
  expect C holds "milk, eggs, tea"
