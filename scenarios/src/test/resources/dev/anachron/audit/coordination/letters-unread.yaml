name: letters-unread
duration: 500ms
cluster: { protocol: clocks, nodes: 3, settings: { letters: round, pace: 20ms..40ms, bugs: [letters-unread] } }
expect: { clock-condition: holds }
