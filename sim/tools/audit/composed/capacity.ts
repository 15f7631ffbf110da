/** Asks `capacity` whether the cluster holds an outage of its consumers. */
import type { Rounds } from '../../../runner/rounds.ts';
import type { Finding } from '../../../analysis/result/finding.ts';
import { formatCounted } from '../../../text/phrases.ts';
import { listCapacityFindings } from '../../capacity/index.ts';
import type { ModelledCluster } from '../../rules/index.ts';
import { type Allowance, formatError } from '../allowance.ts';
import type { ClusterAudit } from '../cluster-audit.ts';

const TITLES: Readonly<Record<string, string>> = {
  consumer_outage: 'The cluster cannot hold an hour of consumer downtime',
  outage_drops: 'Messages are dropped during an hour of consumer downtime',
  catch_up: 'Consumers are too slow to catch up after downtime',
};

const REJECTING = 'Publishes are rejected during an hour of consumer downtime';

/** Similar queues are merged for the outage, but one run declares them all. */
const QUEUES_MAX = 3_000;

const LIMITS = ['length_limit', 'message_ttl', 'queue_ttl', 'auto_delete_queue'];

/** The findings that already name the root cause, with the queues and clients concerned. */
const SAME_CAUSE: Readonly<Record<string, readonly string[]>> = {
  outage_drops: LIMITS,
  catch_up: ['slow_consumer', 'standing_backlog', 'consumer_never_acknowledges', ...LIMITS],
};

/** Its findings count as observed, because they come without a scenario that reproduces them. */
export function* checkCapacity(
  audit: ClusterAudit,
  cluster: ModelledCluster,
  allowance: Allowance,
): Rounds<void, unknown> {
  const { queues } = audit.summary();
  if ((queues ?? 0) > QUEUES_MAX)
    return audit.skip(
      'capacity',
      `Capacity was not checked, because that takes long with ${formatCounted(queues!, 'queue')}. Run watership capacity on the same source.`,
    );
  let isDone = false;
  function* work(): Rounds<void, unknown> {
    for (const finding of yield* allowance.counting(listCapacityFindings(cluster))) report(audit, finding);
    isDone = true;
  }
  try {
    yield* allowance.unlessInterrupted(work());
    if (!isDone) audit.skip('capacity', `Capacity was not checked, because ${allowance.leaveOut()}.`);
  } catch (error) {
    audit.skip('failed_run', `The capacity check failed: ${formatError(error)}.`, { essential: true });
  }
}

function report(audit: ClusterAudit, finding: Finding): void {
  const { status, kind, message } = finding;
  if (status === 'skipped') audit.skip('capacity', message);
  if (status !== 'failed') return;
  if (audit.findings.some((each) => SAME_CAUSE[kind]?.includes(each.kind))) return;
  const names = { vhost: null, queues: [], clients: [], nodes: [], key: null, locations: [] };
  // A limit that discards messages is critical, and one that rejects them is not.
  const isRejecting = kind === 'outage_drops' && finding.severity !== 'critical';
  const title = isRejecting ? REJECTING : (TITLES[kind] ?? message);
  audit.add({ ...finding, ...names, status, cluster: audit.name, title, proven: false, proof: null });
}
