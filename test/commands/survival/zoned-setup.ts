/** A small setup across zones or behind proxies, with the parts that a test varies. */
export const TWO_SITES = '{ a1: { zone: a }, b1: { zone: a }, c1: { zone: c } }';
export const PODS =
  '{ kind: StatefulSet, operator: "2.21", machines: { w1: { zone: a }, w2: { zone: b }, w3: { zone: c } } }';
export const SAFE = 'rate: 0.5/s, stop: 9s, confirms: true, republish_unconfirmed: true';

export function writeZonedSetup({
  release = '4.2',
  nodes = '{ a1: { zone: a }, b1: { zone: b }, c1: { zone: c } }',
  queues = '{ name: bills, type: quorum }',
  via = '[a1, b1, c1]',
  publisher = '',
  consumer = '',
  workloads = '',
  more = '',
  expected = 'survives: any_zone',
} = {}): string {
  return `name: zoned
rabbitmq: "${release}"
nodes: ${nodes}
queues: [${queues}]
workloads: [
  { name: till, publish: { routing_key: bills, via: ${via}, ${SAFE} }, ${publisher} },
  { name: clerk, consume: { queue: bills, via: ${via}, prefetch: 5, ${consumer} } },
  ${workloads} ]
${more}
expect: { ${expected} }
`;
}

export type ZonedParts = Parameters<typeof writeZonedSetup>[0];
