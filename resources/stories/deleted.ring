title Deleted stays deleted
about A replica that has missed a delete comes back with the old value. The tombstone wins.

> The cart lives on {A}, {B} and {C}. All three hold the value.
  put "milk" via A as alice w=3 strict
  expect C holds "milk"

> {C} loses all its links.
  isolate C
  wait A sees C down

> The cart is deleted. {A} and {B} keep a tombstone, which says what the delete has seen. {C} still holds the
> value.
  delete via A as alice w=2 strict
  expect A holds a tombstone
  expect B holds a tombstone
  expect C holds "milk"

> The links come back. Without the tombstone, anti-entropy would copy the value from {C} to the others. With
> it, {C} learns of the delete.
  heal
  wait C holds no value
  expect A holds no value

> A read of all three replicas finds nothing.
  get via C as bob r=3 strict
  expect answer is absent
