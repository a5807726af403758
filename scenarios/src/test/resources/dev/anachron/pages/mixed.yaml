name: mixed
question: Which R and W keep the shop's reads fresh?
duration: 10s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1, read-repair: none } }
network: { latency: 8ms }
clients:
  - { name: shop }    # uses R and W
  - { name: billing, consistency: quorum }
  - { name: feed, consistency: one }
script:
  - { at: 200ms, client: shop, write: { x: 5 } }
