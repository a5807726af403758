title: Read repair
scenario: repair.yaml
steps:
  - { to: 400ms, draws: [versions, quorums], messages: { Write: copy, Read: ask }, say: ann writes 1 at all three. }
  - { to: 900ms, say: n3 is cut off and misses the write of 2. }
  - ask: bob reads at n3. What does he get?
    choices: [1, 2]
    answer: 2
    to: 1700ms
    term: Read repair
    say: n3 asks another replica, and takes the newer value.
  - { from: 0s, to: 1700ms, draws: [operations], say: The same run as bars. }
