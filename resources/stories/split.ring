title A split and its healing
about The network splits in two. Both sides take writes, and both writes survive the healing.

> The key lives on {A}, {B} and {C}. Alice and Bob both know its value.
  put "start" via A as alice w=3 strict
  get via C as bob r=2
  expect answer is "start"

> The network splits: {A} and {B} are on one side, {C} and {D} on the other.
  split A B
  wait A sees C down
  wait C sees A down
  wait C sees B down

> Bob's side has one replica. A write that insists on two primaries is refused there.
  put "east" via C as bob w=2 strict
  expect answer is refused
  expect C holds "start"

> With a sloppy quorum, {D} stands in. Both sides take a write, and each side reads its own.
  put "east" via C as bob w=2
  put "west" via A as alice w=2
  get via C as bob r=2
  expect answer is "east"
  get via A as alice r=2
  expect answer is "west"

> The split heals. Neither write has seen the other, so every replica keeps both.
  heal
  wait A holds "east" "west"
  wait B holds "east" "west"
  wait C holds "east" "west"

> Alice reads both siblings and merges them.
  get via A as alice r=3 strict
  put "east, west" via A as alice w=3 strict
  expect C holds "east, west"
