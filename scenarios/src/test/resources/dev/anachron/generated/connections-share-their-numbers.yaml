duration: 2500ms
cluster: { protocol: quorum, settings: { versions: dotted }, nodes: 4 }
clients:
  - { name: c3, workload: { register: {  } }, rate: 13/s, arrivals: open }
