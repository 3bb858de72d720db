title One split, three answers
about A cart keeps both versions. A counter merges by itself. A lock refuses on one side.

> Three keys live on {A}, {B} and {C}. The cart is an ordinary key, the likes are a counter, and the lock
> is a strict key.
  put "milk" via A as alice w=3
  get via C as bob r=2
  expect answer is "milk"

> The network splits. Alice reaches only {A} and {B}, and Bob only the other nodes.
  split A B
  wait A sees C down
  wait C sees A down
  wait C sees B down

> Both sides change the cart, and neither sees the other's write.
  put "milk, eggs" via A as alice w=2
  put "milk, tea" via C as bob w=2

> Both sides count likes: Alice adds 10, and Bob adds 7. Each node notes its own share.
  add 10 via A as alice w=2
  add 7 via C as bob w=2
  wait B counts 10
  expect C counts 7

> Both want the lock. Alice's side has two of its three votes, so Bob is refused.
  lock via A as alice
  lock via C as bob
  expect answer is refused

> The split heals, and the sides exchange what they have missed.
  heal
  wait all nodes are up
  wait no hints are left
  wait A holds "milk, eggs" "milk, tea"
  wait B holds "milk, eggs" "milk, tea"
  wait C holds "milk, eggs" "milk, tea"
  wait A counts 17
  wait B counts 17
  wait C counts 17

> First answer: keep both versions. That works for any value, but somebody has to merge the cart.
  get via C as bob r=2
  expect answer is "milk, eggs" "milk, tea"

> Second answer: merge by itself. 10 + 7 = 17, and nobody had to decide. That works for counters, sets and maps.
  count via C as bob r=2
  expect answer is "17"

> Third answer: refuse on one side. The lock never had two holders, but Bob could not use it during the split.
  lock via C as bob
  expect answer is taken
