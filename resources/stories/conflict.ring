title A conflict and its merge
about Two clients change the same version. The store keeps both changes until a client merges them.

> A shopping cart holds milk. Alice and Bob both read it, and get the same context.
  put "milk" via A w=3 strict
  get via A as alice r=2
  get via B as bob r=2
  expect answer is "milk"

> Alice adds eggs. Her write replaces the version that she has read.
  put "milk, eggs" via A as alice w=3 strict
  expect B holds "milk, eggs"

> Bob adds tea. His context does not cover Alice's write, so his write does not replace it: the key has two
> siblings.
  put "milk, tea" via B as bob w=3 strict
  expect C holds "milk, eggs" "milk, tea"

> The next read returns both siblings, with one context for both.
  get via C as alice r=2
  expect answer is "milk, eggs" "milk, tea"

> Alice merges them, and writes with that context. One version is left, and nothing was lost.
  put "milk, eggs, tea" via C as alice w=3 strict
  get via A as bob r=2
  expect answer is "milk, eggs, tea"
