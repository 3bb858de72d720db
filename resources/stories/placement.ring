title How a key finds its nodes
about No directory says where a key lives. Every node works it out from the key's hash and the ring's tokens.

key holiday anywhere
key wallet anywhere

> A hash turns the key “holiday” into a number. Its beginning picks one of the ring's 65 536 slots.
  show hash on holiday

> Each node owns several tokens, which are slots too. A token owns the range that ends at it.
  show tokens on holiday

> From the key's slot, walk clockwise and take the node of each token. Skip a node that you already have,
> and stop at N = 3.
  show nodes on holiday

> These three are the key's preference list, and get its copies. The next node, {D}, is a fallback: it stands
> in if one of them is down.
  put "Rome" on holiday via A w=3 strict
  expect A holds "Rome" on holiday
  expect C holds "Rome" on holiday
  expect D holds no value on holiday

> Another key has another slot. Which three nodes will hold it?
  show tokens on wallet

> The same walk gives another list. So the keys spread over all nodes.
  show nodes on wallet
  put "20 EUR" on wallet via A w=3 strict

> A read needs no search either. It asks the nodes of the same list.
  get on wallet via B r=3 strict
  expect answer is "20 EUR"
