/**
 * Chooses the instants at which faults are tried. One instant meets every route at some stage, so few runs cover many
 * stages. A stage in which nothing protects the message always gets a run, and the others share what is left of five.
 */
import { findWorkloadName } from '../analysis/result/client-names.ts';
import type { MessageStage, StageSpan } from '../analysis/result/message-stage.ts';
import { getOrInsert } from '../kernel/get-or-insert.ts';
import { listHitNodes } from '../scenario/chaos/hit-nodes.ts';
import { collectDeclarations } from '../scenario/declared.ts';
import type { ChaosRow, Expectations, Scenario, Workload } from '../scenario/model.ts';
import { describeRole, isIdempotent, isPublisher, isSubscriber } from '../scenario/workload-roles.ts';
import { DEFAULT_VHOST, toResourceName } from '../world/records/resource-name.ts';

/** A moment at which steps take effect, with the stages to which they could move. */
export interface StageTarget {
  readonly rows: readonly ChaosRow[];
  /** The time of the steps. */
  readonly atUs: number;
  readonly impactUs: number;
  readonly spans: readonly StageSpan[];
}

export interface ChosenInstant {
  readonly target: StageTarget;
  readonly span: StageSpan;
  /** How much later the steps come. */
  readonly shiftUs: number;
}

const RUNS = { usual: 5, most: 20 };
/** What a fault at a stage can do, the worst first. */
const RISKS = ['loss', 'duplicate', 'none'] as const;
type StageRisk = (typeof RISKS)[number];
const PUBLISHING: ReadonlySet<MessageStage> = new Set(['sent', 'accepted', 'safe']);

export function chooseInstants(
  scenario: Scenario,
  targets: readonly StageTarget[],
): readonly ChosenInstant[] {
  const chosen: ChosenInstant[] = [];
  for (const { target, span, risk } of rankStages(scenario, targets)) {
    const isNeeded = risk === 'loss' || (risk === 'duplicate' && limitsDuplicates(scenario.expect));
    if (chosen.length >= (isNeeded ? RUNS.most : RUNS.usual)) continue;
    // A message is most exposed early in a stage, before another node or the disk has it.
    const lengthUs = span.untilUs - span.fromUs;
    const lastUs = span.stage === 'handling' ? span.untilUs - 1 : span.fromUs + Math.ceil(lengthUs / 2);
    const isMet = (shiftUs: number): boolean =>
      target.impactUs + shiftUs > span.fromUs && target.impactUs + shiftUs <= lastUs;
    if (isMet(0) || chosen.some((each) => each.target.atUs === target.atUs && isMet(each.shiftUs))) continue;
    const aimUs =
      span.fromUs + Math.ceil(span.stage === 'handling' ? lengthUs / 2 : Math.min(lengthUs / 4, EARLY_US));
    if (aimUs !== target.impactUs) chosen.push({ target, span, shiftUs: aimUs - target.impactUs });
  }
  return chosen;
}

/** Less than a message needs from one host to the next. */
const EARLY_US = 25;

/** The stages that a fault touches, by their risk. Within a risk, faults and kinds of stage take turns. */
function rankStages(scenario: Scenario, targets: readonly StageTarget[]) {
  const byName = new Map(scenario.workloads.map((each) => [each.name, each]));
  const streams = new Set(
    collectDeclarations(scenario).queues.flatMap(({ name, type }) => (type === 'stream' ? name : [])),
  );
  const ranked = targets.flatMap((target, nthTarget) => {
    const seen = new Map<StageRisk, Map<MessageStage, number>>();
    return target.spans.flatMap((span) => {
      const workload = byName.get(span.client) ?? byName.get(findWorkloadName(span.client));
      if (workload === undefined || !target.rows.some((row) => touches(row, span, workload, scenario)))
        return [];
      // An early ack is under way while the handler runs, so that is no stage of its own.
      if (span.stage === 'acknowledging' && isSubscriber(workload) && workload.acksEarly) return [];
      const isMissed = span.stage === 'delivering' && missesWhileAway(workload, streams);
      const risk = isMissed ? 'loss' : assessRisk(span, workload, target, scenario);
      const earlier = getOrInsert(seen, risk, () => new Map<MessageStage, number>());
      const repeats = earlier.get(span.stage) ?? 0;
      // Each fault begins with another stage, so that five runs for five faults try five stages.
      const turn = (earlier.size + nthTarget) % RUNS.usual;
      earlier.set(span.stage, repeats + 1);
      return { target, span, risk, repeats, turn };
    });
  });
  return ranked.toSorted(
    (a, b) => RISKS.indexOf(a.risk) - RISKS.indexOf(b.risk) || a.repeats - b.repeats || a.turn - b.turn,
  );
}

/** If a step names no client and no host, such as one on a role or a zone, it may touch any message. */
function touches({ action }: ChaosRow, span: StageSpan, workload: Workload, scenario: Scenario): boolean {
  if ('workloads' in action) return isHit(action, span, workload);
  const hosts = new Set([...scenario.nodes, ...scenario.proxies].map(({ name }) => name));
  const hit = listHitNodes(action);
  if (hit.length === 0 || hit.some((name) => !hosts.has(name))) return true;
  // The records of a delivery name the proxy, and not the node behind it.
  const behindProxies = scenario.proxies.flatMap(({ name, servers }) =>
    span.hosts.includes(name) ? servers : [],
  );
  return [...span.hosts, ...behindProxies].some((host) => hit.includes(host));
}

function isHit(
  { workloads }: { readonly workloads: readonly string[] },
  span: StageSpan,
  { name }: Workload,
): boolean {
  return workloads.includes(span.client) || workloads.includes(name);
}

function assessRisk(
  span: StageSpan,
  workload: Workload,
  { rows }: StageTarget,
  scenario: Scenario,
): StageRisk {
  if (!PUBLISHING.has(span.stage)) {
    const acksFirst =
      describeRole(workload).intake?.ack === 'auto' || (isSubscriber(workload) && workload.acksEarly);
    if (acksFirst) return 'loss';
    return span.stage === 'delivering' || isIdempotent(workload) ? 'none' : 'duplicate';
  }
  const endsProcess = rows.some(({ action }) => 'workloads' in action && isHit(action, span, workload));
  if (!isResent(workload, endsProcess)) return span.stage === 'safe' ? 'none' : 'loss';
  const mayRepeat = scenario.workloads.some((each) => isSubscriber(each) && !isIdempotent(each));
  return mayRepeat && span.stage !== 'sent' ? 'duplicate' : 'none';
}

/** True for a consumer whose queue ends with its connection, or that does not store its offset in a stream. */
function missesWhileAway(workload: Workload, streams: ReadonlySet<string>): boolean {
  if (!isSubscriber(workload)) return false;
  const { declare, queue, vhost = DEFAULT_VHOST, tracksOffset } = workload;
  const isStream = streams.has(toResourceName(vhost, queue));
  return isStream ? tracksOffset !== true : !!declare && (declare.exclusive || declare.autoDelete);
}

/** A service that waits for its confirms gets the input again, and so publishes again. */
function isResent(workload: Workload, endsProcess: boolean): boolean {
  const { publishes } = describeRole(workload);
  if (publishes === null || !(publishes.confirms || publishes.transaction)) return false;
  return (
    !isPublisher(workload) ||
    (workload.republishUnconfirmed && (!endsProcess || workload.buffer === 'outbox'))
  );
}

function limitsDuplicates(expect: Expectations | null): boolean {
  if (expect === null) return false;
  return (
    expect.guarantee?.name === 'exactly_once' ||
    expect.otherDamage === 'strict' ||
    (expect.scorecard ?? []).some(({ column }) => column === 'duplicates') ||
    (expect.services ?? []).some(({ measure }) => measure === 'duplicates') ||
    (expect.outcomes ?? []).some(({ figure }) => figure === 'duplicates')
  );
}
