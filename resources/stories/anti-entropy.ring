title Anti-entropy without reads
about Replicas compare their hash trees in the background, so even keys that nobody reads are repaired.

> The cart lives on {A}, {B} and {C}. All three hold the old value, so their hash trees are equal.
  show trees A C
  put "old" via A w=3 strict
  expect C holds "old"

> {C} loses all its links.
  isolate C
  wait A sees C down

> A write that allows no stand-in leaves no hint. Nobody remembers that {C} has missed it, but its
> tree now differs.
  put "new" via A w=2 strict
  expect no node stood in
  expect C holds "old"

> The links come back, and nobody reads the cart. The replicas compare their hash trees, find the slot that
> differs, and copy the cart.
  heal
  wait C holds "new"
