# The writer's own proposals overlap. With closed arrivals, all would succeed.
duration: 4s
cluster: { protocol: quorum, nodes: 3 }
network: { regions: { eu: [n1, w], us: [n2], ap: [n3] }, between: { eu-us: 40ms, us-ap: 60ms, eu-ap: 100ms } }
clients: [{ name: w, workload: { register: { reads: 0% } }, rate: 10/s, consistency: { writes: serial } }]
expect: { unavailable-for: "< 300ms" }
variants:
  patient: {}
  impatient: { clients.w.timeout: 400ms }
  far: { network.between.eu-us: 140ms, network.between.us-ap: 160ms, network.between.eu-ap: 200ms }
