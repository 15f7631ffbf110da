/**
 * The program that `determinism.test.ts` starts with several versions of Node. It runs scenario files and prints one
 * line of JSON: the version of Node, a hash for each run, a hash of the last run's report, and a hash of services on
 * virtual time. The arguments are pairs of a file and a seed.
 */
import { createHash } from 'node:crypto';
import { argv, stdout, versions } from 'node:process';
import { renderReport } from '../../reports/write-report.ts';
import { parse } from '../../sim/inputs/load.ts';
import { rehearse } from '../../sim/tools/serve/rehearse.ts';
import { loadFile, simulate } from '../simulation.ts';
import { type ServiceLog, services } from '../tools/serve/services.ts';

/** The output of the program. */
export interface Printed {
  /** The version of Node, such as `22.1.0`. */
  readonly node: string;
  /** The hashes of the runs, in the order of the arguments. */
  readonly hashes: readonly string[];
  /** The SHA-256 of the report's HTML. */
  readonly report: string;
  /** The SHA-256 of what each service has seen in three minutes of a partition, with the trace hash of its run. */
  readonly services: string;
}

const SHOP = `
name: shop
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
cluster_partition_handling: pause_minority
queues:
  - { name: orders, declare_on: rabbit2, arguments: { x-queue-type: quorum } }
chaos:
  - { at: 10s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 100s }
`;

const words = argv.slice(2);
const hashes: string[] = [];
let html = '';
for (let i = 0; i + 1 < words.length; i += 2) {
  const [scenario] = loadFile(words[i]!);
  const forReport = i + 3 >= words.length;
  const run = simulate(scenario!, { seed: Number(words[i + 1]), forReport });
  hashes.push(run.result.trace_hash);
  if (run.report !== null) html = await renderReport(run.report('npx watership run'));
}
const report = createHash('sha256').update(html).digest('hex');
const seenByServices = createHash('sha256');
for (const service of Object.values(services)) {
  const seen: ServiceLog = { confirmed: new Set(), events: [] };
  const [scenario] = parse(SHOP);
  const run = await rehearse(scenario!, ({ urls }) => service(urls, seen, 3), { time: 'virtual' });
  seenByServices.update(JSON.stringify([run.result.trace_hash, [...seen.confirmed], seen.events]));
}
const printed: Printed = { node: versions.node, hashes, report, services: seenByServices.digest('hex') };
stdout.write(`${JSON.stringify(printed)}\n`);
