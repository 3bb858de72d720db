title A conflict and its merge
about Two clients change the same version. The store keeps both changes until a client merges them.

> Alice has put milk into the cart, and Bob has read it. Both have seen the same version.
  put "milk" via A as alice w=3 strict
  get via C as bob r=2
  expect answer is "milk"

> Alice adds eggs. Her write replaces the version that she has seen.
  put "milk, eggs" via A as alice w=3 strict
  expect B holds "milk, eggs"

> Bob adds tea. He has not seen Alice's eggs, so his write must not replace them. The cart keeps both
> versions as siblings.
  put "milk, tea" via C as bob w=3 strict
  expect C holds "milk, eggs" "milk, tea"

> The next read returns both siblings, with one context for both.
  get via A as alice r=2
  expect answer is "milk, eggs" "milk, tea"

> Alice merges them, and writes with that context. She has seen both, so her write replaces both.
  put "milk, eggs, tea" via A as alice w=3 strict

> Bob reads again. One version is left, and nothing was lost.
  get via C as bob r=2
  expect answer is "milk, eggs, tea"
