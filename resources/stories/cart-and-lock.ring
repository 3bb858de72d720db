title A cart and a lock in one split
about The cart takes writes on both sides of a split. The lock is a strict key, and answers on one.

> A cart and a lock live on {A}, {B} and {C}. The cart is an ordinary key, and the lock is strict.
  put "milk" via A as alice w=3
  get via C as bob r=2
  expect answer is "milk"

> The network splits: {A} and {B} are on one side, {C} and {D} on the other.
  split A B
  wait A sees C down
  wait C sees A down
  wait C sees B down

> The cart stays available. {D} stands in, and both sides take a write.
  put "milk, eggs" via A as alice w=2
  put "milk, tea" via C as bob w=2
  expect C holds "milk, tea"

> Alice gets the lock. {A} and {B} are a majority: first they promise, then they accept.
  lock via A as alice

> Bob is refused. {C} alone cannot know that the lock is free, and nobody stands in for a vote.
  lock via C as bob
  expect answer is refused

> The split heals. The cart has two siblings to merge, and the lock has one holder.
  heal
  wait all nodes are up
  wait C holds "milk, eggs" "milk, tea"
  lock via C as bob
  expect answer is taken

> Alice releases the lock. Bob gets it with a larger token, which fences off late writes of hers.
  unlock via A as alice
  lock via C as bob
  lock via A as alice
  expect answer is taken
