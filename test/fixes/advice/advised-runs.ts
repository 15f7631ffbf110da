/** What advice.test.ts shares with served-advice.test.ts. */

export const restart = (consume: string, publish = '', queue = ''): string => `rabbitmq: "4.3"
nodes: [n1]
queues: [{ name: q${queue} }]
workloads:
  - { name: desk, publish: { routing_key: q, rate: 1/s, stop: 60s, confirms: true, republish_unconfirmed: true${publish} } }
  - { name: depot, consume: { queue: q, ${consume} } }
chaos: [{ at: 5s, kill_client: depot }]
`;
