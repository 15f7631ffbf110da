/** `survives` also fails on risks that a few runs need not show, so hardening begins with those. */
import type { Scenario } from '../../scenario/model.ts';
import type { Plan } from '../candidates/complete.ts';
import { switchStrategy } from '../candidates/recipes.ts';
import { listMissingParts } from '../candidates/standard-setup.ts';
import { tryIfValid } from '../edits/change.ts';
import type { Steps } from '../trials/trials.ts';
import { NO_DAMAGE } from './compare.ts';
import type { CureStep, FixCase } from './fix-case.ts';
import type { FixSearcher } from './searcher.ts';
import { MAJORITY_NODES } from '../candidates/cluster-size.ts';
import { listAffectedCluster } from '../trials/affected.ts';

/** The least of the standard setup that removes the risks which `base` leaves. */
export function* removeKnownRisks(
  searcher: FixSearcher,
  base: Plan,
  countRisks: (scenario: Scenario) => number,
): Steps<readonly CureStep[]> {
  const { scenario, baseline } = searcher.trials;
  // Making a cluster of a single node is a decision of its own.
  if (scenario.nodes.length === 1) return [];
  const each: FixCase = {
    subject: 'a known risk that fails "survives"',
    traffic: 'own',
    isStatic: true,
    run: searcher.own.run,
    judge: (trial) => ({
      ...NO_DAMAGE,
      expectations: tryIfValid(() => countRisks(trial.scenario)) ?? Infinity,
    }),
  };
  const parts = listMissingParts(scenario, baseline.run);
  const taken = searcher.complete(base).map(({ target }) => target);
  // Both nodes of a pair would pause.
  const isPair = listAffectedCluster(scenario, baseline.run).length < MAJORITY_NODES;
  const canPause = !isPair || parts.odd_nodes.length > 0;
  const moves = [
    canPause ? [...(isPair ? parts.odd_nodes : []), ...switchStrategy(scenario, 'pause_minority')] : [],
    ...(['every_address', 'republishing', 'manual_acks', 'odd_nodes', 'quorum_queues'] as const).map(
      (name) => parts[name],
    ),
  ]
    .map((move) => move.filter(({ target }) => !taken.includes(target)))
    .filter(({ length }) => length > 0);
  const goal = [
    { measure: 'expectations', cases: [each], isTolerated: (size: number) => size === 0 } as const,
  ];
  return moves.length === 0
    ? []
    : yield* searcher.findSafeSteps(goal, { base, allow: () => [], proposed: [moves] });
}
