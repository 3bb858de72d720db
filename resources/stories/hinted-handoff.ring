title Hinted handoff
about A node stands in for an unreachable replica, keeps the write as a hint, and hands it over later.

> The cart lives on {A}, {B} and {C}. The next node on the ring, {D}, holds nothing of it.
  put "milk" via A w=3 strict
  expect C holds "milk"
  expect D holds no value

> {C} loses all its links.
  isolate C
  wait A sees C down

> A write asks for three copies and gets them: {D} stands in, and keeps its copy as a hint for {C}.
  put "milk, tea" via A w=3
  expect D stood in for C
  expect D keeps a hint for C
  expect C holds "milk"

# C still reaches no other replica, so anti-entropy cannot bring the value; and nobody reads.
> Only the link between {C} and {D} comes back. {C} reaches no other replica, so only the hint can bring it
> the new value.
  heal C D
  wait C holds "milk, tea"

> The other links come back. {D} has deleted the hint, and never became a replica.
  heal
  wait no hints are left
  expect D holds no value
