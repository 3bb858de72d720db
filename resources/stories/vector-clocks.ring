# Figure 3 of DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store" (SOSP 2007). The paper's
# nodes Sx, Sy and Sz are A, B and C.
title Vector clocks
about The five versions of figure 3 in the Dynamo paper. A clock has a cell for each node, which counts the writes through it.

key essay

> Alice writes her first draft, D1, through {A}, and waits for W = 3 copies. {A} counts the write in its cell
> of the clock.
  put "D1" via A as alice w=3 strict
  expect C holds "D1"

> Her next write takes the clock of D1, and {A} adds 1 to its cell. No cell of D2 is behind, so D2 replaces D1.
  put "D2" via A as alice w=3 strict
  expect C holds "D2"

> Bob reads R = 3 copies. He gets D2, and its clock with it.
  get via C as bob r=3 strict
  expect answer is "D2"

> Alice replaces D2 through {B}. This time {B} adds 1 to its cell.
  put "D3" via B as alice w=3 strict
  expect C holds "D3"

> Bob has seen only D2, and will write through {C}. Which clock will his version have?

> D3 and D4 are each ahead in one cell, so neither replaces the other. Both stay as siblings.
  put "D4" via C as bob w=3 strict
  expect A holds "D3" "D4"

> Alice reads both siblings. Her next write will start from the larger of their two numbers in each cell.
  get via A as alice r=3 strict
  expect answer is "D3" "D4"

> She will write their merge through {A}. Which clock will it have?

> D5 has the larger number of each cell, and {A} has added 1 to its own. It replaces both siblings.
  put "D5" via A as alice w=3 strict
  expect A holds "D5"
  expect B holds "D5"
  expect C holds "D5"
