title Read repair
about A read finds a replica that is behind, and sends it the newer version.

> The cart lives on {A}, {B} and {C}. All three hold the old value.
  put "old" via A as alice w=3 strict
  expect C holds "old"

# The links stay cut to the end, so anti-entropy cannot repair C: D is no replica and holds nothing.
> {C} loses its links with the other two replicas, so anti-entropy cannot help it. {D} still reaches everybody.
  cut C A
  cut C B
  wait A sees C down

> A write that allows no stand-in leaves no hint. {C} is behind, and nothing is on its way to it.
  put "new" via A as alice w=2 strict
  expect no node stood in
  expect C holds "old"

> Bob reads all three replicas through {D}. {D} sees that {C} is behind, and repairs it.
  expect C holds "old"
  get via D as bob r=3 strict
  expect answer is "new"
  wait C was repaired
  wait C holds "new"
