course: Levels
lessons:
  - { scenario: mixed, teaches: You can choose R and W. }
break-it:
  - scenario: mixed
    title: An old price
    task: Make shop read an old value. Then choose R and W against it.
    from: 1s
    actions: [cut, read, write]
    at-most: 4
    goal: { stale-reads: "> 0" }
    settings:
      cluster.settings.read-quorum: [2, 3]
      cluster.settings.write-quorum: [2, 3]
    solution:
      - { at: 1s, partition: [[n3], [n1, n2]] }
      - { at: 1500ms, client: shop, write: { x: 6 }, asks: n1 }
      - { at: 2500ms, client: shop, read: x, asks: n3 }
