/** Checks the captions of a replay at every moment at which they are shown. */
import type { CaptionClaim } from '../../../reports/replay/claims.ts';
import type { Replay } from '../../../reports/replay/replay.ts';
import { sameNames, seconds, type Truth, type PictureViolation, within } from './truth.ts';

/** A step without a duration may be shown for this share of the replay. */
const STEP_SHOWN_MAX = 1 / 40;

export function* captionViolations(replay: Replay, truth: Truth): Generator<PictureViolation> {
  const { captions, endUs } = replay;
  const stepEnds = truth.history.steps.all.map(({ untilUs }) => untilUs);
  const lastMoments = [...captions.map(([us]) => Math.max(0, us - 1)), endUs - 1];
  const moments = truth.moments(
    replay.queues,
    [...captions.map(([us]) => us), ...lastMoments, ...stepEnds],
    endUs,
  );
  for (const us of moments) {
    const [, words, claim] = captions.findLast(([fromUs]) => fromUs <= us) ?? [];
    const problem = claim === undefined ? null : findProblem(claim, us, replay, truth);
    if (problem !== null) yield { claim: `caption: ${words}`, problem: `at ${seconds(us)}, ${problem}` };
  }
}

function findProblem(claim: CaptionClaim, us: number, replay: Replay, truth: Truth): string | null {
  const { nodes, linkCuts } = truth.report;
  const isAnyCut = linkCuts.some((cut) => within(cut, us));
  switch (claim.kind) {
    case 'none':
      return null;
    case 'leads': {
      const wrong = claim.leaders.find(
        ({ queue, nodes: named }) => !truth.leaders(queue, us).some((node) => named.includes(node)),
      );
      if (wrong !== undefined) return `${wrong.nodes.join(', ')} does not lead ${wrong.queue}`;
      const queue = claim.leaders[0]?.queue ?? '';
      const empty = claim.replicasOn.find((box) => !box.some((node) => truth.follows(queue, node, us)));
      return empty === undefined ? null : `${empty.join(', ')} has no replica`;
    }
    case 'several_leaders': {
      const leaders = truth.leaders(claim.queue, us);
      if (!sameNames(leaders, claim.nodes)) return `the leaders are [${leaders.join(', ')}]`;
      const wrong = claim.unable.find((node) => truth.canConfirm(claim.queue, node, us) === true);
      return wrong === undefined ? null : `${wrong} can confirm`;
    }
    case 'no_leader': {
      const led = claim.queues.find(
        (queue) => !truth.exists(queue, us) || truth.leaders(queue, us).length > 0,
      );
      return led === undefined ? null : `${led} has a leader, or does not exist`;
    }
    case 'no_majority': {
      const able = nodes.find((node) => claim.queues.some((queue) => truth.hasMajority(queue, node, us)));
      return able === undefined ? null : `${able} reaches a majority`;
    }
    case 'node_state': {
      const states = claim.nodes.map((node) => truth.state(node, us));
      return states.filter((state) => state === claim.state).length * 2 > states.length
        ? null
        : `the state is ${states.join(', ')}`;
    }
    case 'partition': {
      const linked = nodes.find(
        (other) => !claim.nodes.includes(other) && claim.nodes.some((node) => !truth.isCut(node, other, us)),
      );
      return linked === undefined ? null : `the link to ${linked} works`;
    }
    case 'link_cut':
      return truth.isCut(claim.nodes[0]!, claim.nodes[1]!, us) ? null : 'the link works';
    case 'link_up_but_partitioned': {
      const [a = '', b = ''] = claim.nodes;
      if (truth.isCut(a, b, us)) return 'the link is cut';
      return truth.areApart(a, b, us) ? null : 'the nodes are not partitioned';
    }
    case 'some_links_cut':
      return isAnyCut ? null : 'no link is cut';
    case 'links_up':
      return isAnyCut ? 'a link is cut' : null;
    case 'links_up_but_partitioned':
      if (isAnyCut) return 'a link is cut';
      return nodes.some((a) => nodes.some((b) => truth.areApart(a, b, us))) ? null : 'no node is partitioned';
    case 'step': {
      const isShown = truth.history.steps.all.some(
        ({ fromUs, untilUs }) =>
          fromUs === claim.atUs &&
          within({ fromUs, toUs: untilUs > fromUs ? untilUs : fromUs + replay.endUs * STEP_SHOWN_MAX }, us),
      );
      return isShown ? null : 'the step is not in force';
    }
    case 'wait':
      return waitProblem(claim.clients, us, truth);
    case 'loss': {
      const lost = truth.report.result.work.gone;
      return claim.messages <= lost ? null : `only ${lost} messages are lost in the whole run`;
    }
  }
}

export function waitProblem(clients: readonly string[], us: number, { stalls }: Truth): string | null {
  const working = clients.find(
    (client) => !stalls.some((stall) => within(stall, us) && stall.clients.includes(client)),
  );
  return working === undefined ? null : `${working} does not wait`;
}
