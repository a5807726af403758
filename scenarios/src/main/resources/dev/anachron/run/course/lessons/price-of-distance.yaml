title: The price of consistency
scenario:
  name: price-of-distance
  duration: 6s
  measure: { from: 3500ms }
  base: strong
  cluster: { protocol: raft, nodes: 3, settings: { preferred: 1, election-timeout: 600ms..900ms } }
  network: { latency: 1ms, regions: { us: [n1, n2, ann], eu: [n3, bob] }, between: { us-eu: 40ms } }
  clients: [{ name: ann }, { name: bob, retry: 1s }]
  script:
    - { at: 3s, client: ann, write: { x: 1 }, asks: n1 }
    - { at: 4s, client: bob, read: x, asks: n1 }
  expect: { latency.read.max: "82ms ± 2%" }
  variants:
    eventual: { clients.bob.consistency: eventual, clients.bob.routing: sticky, script.2.asks: n3, expect: { latency.read.max: "2ms ± 5%" } }
steps:
  - variant: eventual
    draws: [latencies]
    from: 3900ms
    say: Nothing fails in this lesson. The leader n1 is in the US, and bob is in Europe. A message needs 40 milliseconds (ms) across the ocean, and 1 ms nearby.
  - to: 4100ms
    term: Latency
    say: Latency is the time from a request to its answer. With eventual consistency, bob reads at n3 in 2 ms.
  - variant: strong
    from: 3900ms
    ask: Now he demands strong consistency. About how long does his read take?
    choices: [2 ms, 40 ms, 80 ms]
    answer: 80 ms
    to: 4200ms
    say: n3 has the newest value, but cannot know that. So bob asks the leader. The request crosses the ocean, and so does the answer.
  - chart: where-the-time-went
    say: Each bar divides a latency by what the request waited for. The strong read spent its time on the network, so faster servers would not help.
  - ask: The two regions move twice as far apart. Which reads get slower?
    choices: [Strong ones, Eventual ones, Both]
    answer: Strong ones
    experiment: price-of-distance
    curves: [strong, bounded, eventual]
    say: In these runs the leader also asks a majority, so strong reads cross twice as often. Each line of the grid is ten times the one below. Bounded reads stay quick until the distance makes n3 too stale for their limit.
  - term: PACELC
    say: During a partition (P), choose availability (A) or consistency (C). Else (E), choose low latency (L) or consistency (C). You pay the second price every day.
