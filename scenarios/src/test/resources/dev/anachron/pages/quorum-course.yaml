course: Quorums
lessons:
  - scenario: repair
    teaches: You know what read repair does.
    steps: steps.yaml
break-it:
  - scenario: repair
    title: Miss a write
    task: N = 3, W = 1, R = 1. Let a read miss a write that is done.
    set:
      cluster.settings: { read-quorum: 1, write-quorum: 1, read-repair: none }
      duration: 20s
      faults: []
      script: [{ at: 600ms, client: ann, write: { x: 1 } }]
    from: 1s
    actions: [cut, read, write]
    at-most: 4
    goal: { stale-reads: "> 0" }
    settings:
      cluster.settings.read-quorum: [2, 3]
      cluster.settings.write-quorum: [2]
      cluster.settings.read-repair: [blocking]
    words: { goal: A read missed a write. }
    solution:
      - { at: 1s, partition: [[n3], [n1, n2]] }
      - { at: 2s, client: ann, write: { x: 2 }, asks: n1 }
      - { at: 3s, client: bob, read: x, asks: n3 }
