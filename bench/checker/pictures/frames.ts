/** Checks the frames of a replay and its time axis: nodes, roles, backlogs, links and the worst moment. */
import type { Replay, ReplayNode, ShownRole } from '../../../reports/replay/replay.ts';
import type { MessageTimelines } from '../../../sim/output/report-data/format/run-report.ts';
import { seconds, type Truth, type PictureViolation, within } from './truth.ts';

export function* frameViolations(replay: Replay, truth: Truth): Generator<PictureViolation> {
  for (const box of replay.nodes) {
    yield* checkBox(box, replay, truth);
    yield* checkBacklog(box, replay, truth);
  }
  yield* checkLinks(replay, truth);
}

function* checkBox(box: ReplayNode, { queues, endUs }: Replay, truth: Truth): Generator<PictureViolation> {
  const drawn = [
    ...[...box.states, ...box.roles].map(([us]) => us),
    ...box.leads.flatMap(({ fromUs, toUs }) => [fromUs, toUs]),
  ];
  for (const us of truth.moments(queues, drawn, endUs)) {
    const at = `at ${seconds(us)}`;
    const state = box.states.findLast(([fromUs]) => fromUs <= us)?.[1];
    const states = box.nodes.map((node) => truth.state(node, us));
    const ofMost = states.find((one) => states.filter((other) => other === one).length * 2 > states.length);
    if (state !== (ofMost ?? (states.includes('running') ? 'running' : states[0])))
      yield { claim: `frame: ${box.name} is ${state}`, problem: `${at}, it is ${states.join(', ')}` };
    const leads = queues.some((queue) => truth.leaders(queue, us).some((node) => box.nodes.includes(node)));
    if (leads !== box.leads.some((span) => within(span, us)))
      yield {
        claim: `time axis: when ${box.name} leads`,
        problem: `${at}, it ${leads ? 'leads' : 'does not'}`,
      };
    if (state !== 'running') continue;
    const role = box.roles.findLast(([fromUs]) => fromUs <= us)?.[1] ?? 'none';
    const fits = (queue: string): boolean => box.nodes.some((node) => hasRole(role, queue, node, us, truth));
    const acts = queues.some((queue) =>
      truth.listReplicas(queue, us, 'leader').some((node) => box.nodes.includes(node)),
    );
    if (leads ? role !== (acts ? 'leader' : 'stale_leader') : role !== 'none' && !queues.some(fits))
      yield {
        claim: `frame: ${box.name} has the role ${role}`,
        problem: `${at}, no queue gives it that role`,
      };
  }
}

function hasRole(role: ShownRole, queue: string, node: string, us: number, truth: Truth): boolean {
  if (!truth.exists(queue, us)) return false;
  const type = truth.findType(queue, us);
  const isLeaderless = truth.listReplicas(queue, us, 'leader').length === 0;
  if (role === 'replica') return truth.follows(queue, node, us);
  if (role === 'no_leader') return isLeaderless;
  if (role === 'voter')
    return (type ?? 'quorum') === 'quorum' && isLeaderless && truth.hasMajority(queue, node, us) !== false;
  return role === 'no_majority' && type !== 'classic' && truth.hasMajority(queue, node, us) !== true;
}

/** A backlog grows only on a running node that leads, or that receives from a leader. */
function* checkBacklog(
  { name, nodes, pile }: ReplayNode,
  { queues }: Replay,
  truth: Truth,
): Generator<PictureViolation> {
  // The pile is sampled, so the growth happened at some time since the previous entry.
  for (const [nth, [us, messages]] of pile.entries()) {
    const [beforeUs = 0, before = Infinity] = pile[nth - 1] ?? [];
    if (messages <= before) continue;
    const times = [beforeUs, us, ...truth.moments(queues, [], us).filter((each) => each > beforeUs)];
    const receives = (node: string, at: number): boolean =>
      queues.some((queue) => truth.leaders(queue, at).some((leader) => truth.mayTalk(leader, node, at)));
    if (!times.some((at) => nodes.some((node) => receives(node, at))))
      yield {
        claim: `frame: the backlog of ${name} grows`,
        problem: `at ${seconds(us)}, it reaches no leader, but goes from ${before} to ${messages} messages`,
      };
  }
}

function* checkLinks({ links, nodes, endUs }: Replay, truth: Truth): Generator<PictureViolation> {
  for (const { between, cuts } of links) {
    const [left, right] = between.map((place) => nodes[place]!) as [ReplayNode, ReplayNode];
    const pairs = left.nodes.flatMap((a) => right.nodes.map((b) => [a, b] as const));
    const drawn = cuts.flatMap(({ fromUs, toUs }) => [fromUs, toUs]);
    for (const us of truth.moments([], drawn, endUs)) {
      const isDrawnCut = cuts.some((cut) => within(cut, us));
      const isWrong = isDrawnCut
        ? pairs.every(([a, b]) => truth.talk(a, b, us) && !truth.areApart(a, b, us))
        : pairs.length === 1 && truth.isCut(...pairs[0]!, us);
      if (isWrong)
        yield {
          claim: `frame: the link between ${left.name} and ${right.name} ${isDrawnCut ? 'is cut' : 'works'}`,
          problem: `at ${seconds(us)}, it ${isDrawnCut ? 'works' : 'is cut'}`,
        };
    }
  }
}

/** The page opens on the loss, or else during a stall. */
export function* worstMomentViolations(
  { nodes, worstUs, endUs }: Replay,
  truth: Truth,
): Generator<PictureViolation> {
  const claim = `the worst moment is ${seconds(worstUs)}`;
  const losses = nodes.flatMap((node) => node.losses);
  const waitCauses = truth.waitCauses.filter(({ fromUs, toUs }) => fromUs < Math.min(toUs, endUs));
  if (losses.length > 0) {
    if (losses.every(({ atUs }) => atUs > worstUs)) yield { claim, problem: 'nothing is lost yet' };
  } else if (waitCauses.length > 0 && !waitCauses.some((waitCause) => within(waitCause, worstUs)))
    yield { claim, problem: 'it lies outside every stall' };
}

/** The picture and the timelines count what the ledger counts, and show no duplicate before its second delivery. */
export function* fateViolations(
  { nodes }: Replay,
  timelines: MessageTimelines,
  { report }: Truth,
): Generator<PictureViolation> {
  const cells = [...timelines.cells, ...(timelines.further?.cells ?? [])];
  const selectFates = (outcome: string) => report.flow.fates.filter((fate) => fate.outcome === outcome);
  const sum = (all: readonly { readonly messages: number }[]): number =>
    all.reduce((total, { messages }) => total + messages, 0);
  const drawn = sum(nodes.flatMap(({ losses }) => losses));
  const { work, messages } = report.result;
  // Like the headline, the replay also counts messages that were delivered but never processed.
  const lost = Math.max(sum(selectFates('lost')), work.gone);
  if (drawn > lost) yield { claim: `frame: ${drawn} lost`, problem: `the ledger has ${lost}` };
  if (drawn > 0 && !cells.some(({ kind }) => kind === 'lost'))
    yield { claim: `frame: ${drawn} lost`, problem: 'the time axis has no lost job' };
  const countJobs = (wanted: string): number =>
    work.groups.reduce((all, { reason, jobs }) => all + (reason === wanted ? jobs : 0), 0);
  const totals = {
    gone: work.gone,
    circling: countJobs('circling'),
    parked: countJobs('set_aside') + countJobs('no_consumer'),
    stuck: work.unfinished - countJobs('circling'),
    'timed out': countJobs('timed_out'),
    'failed calls': countJobs('call_failed'),
    nacked: countJobs('nacked'),
    returned: countJobs('returned'),
    unconfirmed: countJobs('unconfirmed'),
    blocked: countJobs('blocked'),
    'never sent': countJobs('unsent'),
    duplicated: work.processed_repeatedly,
    redelivered: messages.redelivered,
  };
  for (const [kind, total] of Object.entries(totals)) {
    const own = cells.filter(
      (cell) => (cell.kind === 'lost' || cell.kind === 'dropped' ? 'gone' : cell.kind) === kind,
    );
    const count = own.reduce((all, cell) => all + cell.count, 0);
    if (count !== total) yield { claim: `time axis: ${count} ${kind}`, problem: `the ledger has ${total}` };
  }
  const firstUs = cells.find(({ kind }) => kind === 'duplicated')?.atUs ?? Infinity;
  const deliveredUs = Math.min(...selectFates('duplicated').map(({ timeUs }) => timeUs));
  // Marks are shared within a bin, so a second success may be dated slightly early.
  if (firstUs < deliveredUs - BIN_US && deliveredUs < Infinity)
    yield {
      claim: `time axis: duplicates from ${seconds(firstUs)}`,
      problem: `the first second delivery is at ${seconds(deliveredUs)}`,
    };
}

const BIN_US = 100_000;
