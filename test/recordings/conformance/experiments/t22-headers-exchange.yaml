name: t22-headers-exchange
description: "x-match all, any, all-with-x and any-with-x, with unmatched messages returned."
nodes: [rabbit1]
exchanges:
  - { name: documents, type: headers, durable: true }
queues: [{ name: all, durable: true }, { name: any, durable: true }, { name: all-with-x, durable: true }, { name: any-with-x, durable: true }, { name: x-ignored, durable: true }]
bindings:
  - { source: documents, destination: all, arguments: { x-match: all, format: pdf, colour: red } }
  - { source: documents, destination: any, arguments: { x-match: any, format: pdf, colour: red } }
  - { source: documents, destination: all-with-x, arguments: { x-match: all-with-x, format: pdf, x-urgent: true } }
  - { source: documents, destination: any-with-x, arguments: { x-match: any-with-x, pages: 3, x-urgent: true } }
  - { source: documents, destination: x-ignored, arguments: { x-match: all, format: txt, x-urgent: true } }
workloads:
  - name: office
    publish:
      exchange: documents
      routing_key: "nobody reads this"
      rate: 40/s
      messages: 120
      start: 1s
      confirms: true
      mandatory: true
      headers:
        - { format: pdf, colour: red }
        - { format: pdf, colour: blue }
        - { format: txt, colour: red }
        - { format: pdf, x-urgent: true }
        - { pages: 3 }
        - { format: doc, pages: "3" }
settle: 6s
