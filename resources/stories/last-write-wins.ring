title Why last-write-wins loses
about Clocks differ. A store that orders writes by their timestamps silently drops an acknowledged write.

> The clock of {A} is an hour ahead. Alice writes first, through {A}.
  clock A +1h
  put "first" via A as alice w=3 strict
  expect B holds "first"

> Bob writes later, through {C}, whose clock is right. Ringmaster keeps both writes as siblings.
  put "second" via C as bob w=3 strict
  expect C holds "first" "second"

> By the timestamps, the first write is the newest.
  get via B as carol r=3
  expect answer is "first" "second"
  expect newest is "first"

> Carol does what a last-write-wins store does by itself: she keeps the sibling with the largest timestamp.
  put newest via B as carol w=3 strict
  expect B holds "first"

> Bob's write was the last one, and three replicas acknowledged it. It is gone, and nobody saw an error.
  get via C as bob r=3
  expect answer is "first"
