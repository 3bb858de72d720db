title A cart and a lock in one split
about The cart takes writes on both sides of a split. The lock is a strict key, and answers on one.

> A cart and a lock live on {A}, {B} and {C}. The cart is an ordinary key. The lock is strict: it needs the
> votes of two of these three.
  put "milk" via A as alice w=3
  get via C as bob r=2
  expect answer is "milk"

> The network splits: {A} and {B} are on one side, {C} and {D} on the other.
  split A B
  wait A sees C down
  wait C sees A down
  wait C sees B down

> Both sides take a write of the cart, and {D} stands in. A copy that cannot be delivered waits as a hint.
  put "milk, eggs" via A as alice w=2
  put "milk, tea" via C as bob w=2
  expect C holds "milk, tea"

> Alice gets the lock. {A} and {B} have two of the three votes, which is a majority.
  lock via A as alice

> Bob is refused. The copy on {C} says “free”, but one vote of three cannot know that this is still true.
  lock via C as bob
  expect answer is refused

> The split heals, and all copies catch up. Neither Alice nor Bob had seen the other's write, so the cart
> keeps both versions.
  heal
  wait all nodes are up
  wait C holds "milk, eggs" "milk, tea"
  wait A holds "milk, eggs" "milk, tea"
  wait B holds "milk, eggs" "milk, tea"
  wait no hints are left

> The lock has only one holder. Now a majority answers Bob, and says that Alice has it.
  lock via C as bob
  expect answer is taken

> Alice has released the lock.
  unlock via A as alice

> Bob gets the lock with a larger fencing number. Whoever checks that number can now refuse a late write of Alice's.
  lock via C as bob

> Now Alice finds the lock taken. The lock refused one side, and never had two holders. The cart refused
> nobody, and has two versions to merge.
  lock via A as alice
  expect answer is taken
