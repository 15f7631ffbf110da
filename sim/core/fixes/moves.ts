/** What the search tries next, in which order, and what each change has to gain to be worth making. */
import { type SetupPart, setupParts } from '../../model/catalog/rules/companions.ts';
import { groupBy } from '../../model/kernel/get-or-insert.ts';
import type { Trial } from './trials.ts';
import { listShortages } from './affected.ts';
import { UNSET } from '../scenario/settings/setting.ts';
import { COSTS, listCandidates, listSequels } from './candidates.ts';
import type { Completer, Plan } from './complete.ts';
import { type Edit, type Edits, isCorrection, isWritten, SUSPICIONS } from './edit.ts';
import type { JudgedRun } from './judge.ts';
import { needsFix } from './needs-fix.ts';
import { isBehind, measureGain, type Penalty } from './penalty.ts';
import { STRATEGY_KEY } from './recipes.ts';
import { staggerMaintenance } from './standard-setup.ts';

/** The points that a move has to save, on average over the cases. The likeliest cause comes first. */
export const PRICES = {
  correction: 0.4,
  prevention: 0.8,
  standard: 1,
  /** Timeouts in clients take new code, and refuse a few messages at each reconnect. */
  timeout: 3,
  /** Nearly every partition repeats a few messages. */
  deduplication: 2.4,
  /** Another value of a setting that the scenario sets, or that the causal chain cites. */
  tuning: 1,
  guess: 2,
  hardware: 2,
  /** An upgrade, or a cluster instead of one node. Only saved messages pay for it; otherwise it is a second choice. */
  lastResort: 20,
};
type MoveKind = keyof typeof PRICES;

const TIMEOUTS: readonly SetupPart[] = ['heartbeat', 'publisher_timeout', 'consumer_timeout'];
/** An outage of about 15 s, which a timeout of 10 s and a reconnect cannot shorten by much. */
const TIMEOUT_DOUBLINGS = 1.2;
/** Large topologies offer dozens of values for a key such as `routing_key`. */
const VALUES_MAX = 4;

/** Later tiers are only tried if no move of an earlier one is worth making. */
export const TIERS = ['suspects', 'deduplication', 'others', 'longShots'] as const;
export type Tier = (typeof TIERS)[number];

export function isQuickFailover({ failed, down, split, outage }: Penalty): boolean {
  return failed + down + split === 0 && outage <= TIMEOUT_DOUBLINGS;
}

export class Moves {
  constructor(
    private readonly completer: Completer,
    private readonly baseline: Trial,
    private readonly proposed: Plan,
  ) {}

  private get isSingleNode(): boolean {
    return this.baseline.scenario.nodes.length === 1;
  }

  classify([edit]: Edits): MoveKind {
    const { target, addsRoom, cost, prevention, suspicion, isSound, direction } = edit!;
    const part = this.completer.findPart(edit!);
    // A version that needs less memory or disk space competes with hardware.
    if (target === 'rabbitmq' && listShortages(this.baseline.run.result).length > 0) return 'guess';
    if (target === 'rabbitmq' || (part === 'odd_nodes' && this.isSingleNode)) return 'lastResort';
    if (addsRoom && cost === 'high') return 'hardware';
    if (isCorrection(edit!) && cost !== 'high' && (suspicion === 'chain' || prevention || edit!.entersRange))
      return 'correction';
    if (part !== undefined && this.completer.threat !== 'any')
      return TIMEOUTS.includes(part) ? 'timeout' : 'standard';
    if (edit!.key === 'dedupe' && this.completer.threat === 'partition') return 'deduplication';
    // Raising a sound limit only suits this run, so whatever else cures it comes first.
    if (prevention !== undefined) return isSound && direction === 'higher' ? 'tuning' : 'prevention';
    return suspicion === undefined || edit!.key === 'count' ? 'guess' : 'tuning';
  }

  /** True for a value outside its range, or a limit that "Why" blames. Other changes would only hide it. */
  isMistake(move: Edits): boolean {
    const { entersRange = false, suspicion, addsRoom = false } = move[0]!;
    return entersRange || (addsRoom && suspicion === 'chain' && this.classify(move) === 'correction');
  }

  /** True unless the catalog or a mistake of the scenario speaks for the move. */
  isSpeculative(move: Edits): boolean {
    return ['tuning', 'guess', 'hardware', 'lastResort'].includes(this.classify(move));
  }

  /**
   * Beside other changes, a known remedy costs a third. What is left out is then far from worth a change of its
   * own, also with other seeds.
   */
  getPrice(move: Edits, isAlone: boolean): number {
    // Giving up what the scenario asks for, such as ordered processing, takes a gain that nothing else brings.
    if (move.some(({ drawback, changes }) => drawback && changes[0]?.value === UNSET)) return PRICES.guess;
    // Without a failover, runs have little noise, so a smaller gain is real.
    if (this.completer.threat === 'any' && this.classify(move) === 'tuning') return PRICES.tuning / 2;
    return PRICES[this.classify(move)] / (isAlone || this.isSpeculative(move) ? 1 : 3);
  }

  /** The recommended setup without and with timeouts in clients, which take new code. */
  listStandard({ trial: { edits: taken }, penalty }: JudgedRun): readonly Plan[] {
    const { parts, threat } = this.completer;
    const list = (names: readonly SetupPart[]): Plan =>
      names.map((name) => this.listOpen(parts[name], taken)).filter(({ length }) => length > 0);
    const needsCluster = (name: SetupPart): boolean =>
      ['odd_nodes', 'quorum_queues', 'safe_dead_lettering'].includes(name);
    const structure = list(
      setupParts.filter((name) => !TIMEOUTS.includes(name) && !(this.isSingleNode && needsCluster(name))),
    );
    const timeouts = isQuickFailover(penalty) ? [] : [list(['publisher_timeout']), list(TIMEOUTS)];
    const offers = [structure, ...timeouts.map((moves) => [...structure, ...moves])];
    return threat === 'any' ? [] : offers.filter(({ length }) => length > 0);
  }

  /** The offers of a tier against what is wrong in this run, the plainest first. */
  list(tier: Tier, judged: JudgedRun): readonly Plan[] {
    const { trial, penalty } = judged;
    const { scenario, run, edits: taken } = trial;
    const fails = penalty.failed + penalty.down + penalty.shortages > 0;
    // Clients that wait for a failover are no reason to try every setting.
    const isOpenEnded =
      fails || (needsFix(run.result) && (this.completer.threat === 'any' || penalty.split > 0));
    if ((tier === 'others' || tier === 'longShots') && !isOpenEnded) return [];
    if (tier === 'deduplication' && penalty.duplicates + penalty.expectations === 0) return [];
    const { preventions, onChain, written, others, longShots } = listCandidates(scenario, run);
    const staggered = trial.variation.length === 0 ? staggerMaintenance(scenario) : null;
    const suspects = [...(staggered ? [[staggered]] : []), ...preventions, ...onChain, ...written];
    const hasFault = run.result.answer.chain?.links.some(({ fault }) => fault !== undefined) === true;
    const mayBeTuning =
      isBehind(penalty) || (penalty.duplicates > 1 && this.completer.threat !== 'partition');
    const isInnocent = ({ isSound, suspicion, prevention }: Edit): boolean =>
      isSound === true && suspicion === 'written' && prevention === undefined && !mayBeTuning;
    const findTier = (move: Edits, usual: Tier): Tier | null => {
      const { key, direction, addsRoom } = move[0]!;
      const kind = this.classify(move);
      // It would hide the cause of the duplicates.
      if (key === 'dedupe' && kind !== 'correction') return 'deduplication';
      // The recommended setup is offered whole.
      if (kind === 'standard' || kind === 'timeout') return 'others';
      if (kind === 'tuning' && move.every(isInnocent)) return 'others';
      if (kind === 'lastResort') return fails ? 'longShots' : null;
      // A number that nothing points to, such as more consumers, only changes what the fault happens to meet.
      if (kind === 'guess' && direction !== undefined && hasFault && !addsRoom && usual === 'longShots')
        return null;
      if (kind === 'guess' && key === 'watchdog') return null;
      return (kind === 'hardware' && (penalty.shortages > 0 || !isBehind(penalty))) ||
        move[0]!.target === 'rabbitmq'
        ? 'others'
        : usual;
    };
    const moves = Object.entries({ suspects, others, longShots })
      .flatMap(([usual, all]) => all.filter((move) => findTier(move, usual as Tier) === tier))
      .map((move) =>
        tier === 'deduplication'
          ? move.map((edit): Edit => ({ ...edit, prevention: 'idempotent_consumer' }))
          : move,
      );
    const toOffers = (all: Plan): readonly Plan[] =>
      all.map((move) => [this.listOpen(move, taken)]).filter(([move]) => move!.length > 0);
    const standard = tier === 'suspects' ? this.listStandard(judged) : [];
    const offers = [...standard, ...toOffers(moves)];
    const weigh = (offer: Plan): readonly number[] => {
      const edits = offer.flat();
      const { suspicion = 'default', prevention, cost, entryName } = edits[0]!;
      if (standard.includes(offer)) return [Object.keys(PRICES).indexOf('standard'), -1];
      return [
        Object.keys(PRICES).indexOf(this.classify(edits)),
        prevention === undefined ? SUSPICIONS.indexOf(suspicion) : 0,
        Number(edits.some(({ drawback }) => drawback !== undefined)),
        Number(edits.some(({ addsRoom }) => addsRoom)),
        Number(prevention === undefined),
        COSTS.indexOf(cost),
        // A change of one client or queue is smaller than one of the whole cluster.
        Number(entryName === ''),
      ];
    };
    const sorted = offers.toSorted(
      (a, b) =>
        weigh(a)
          .map((value, nth) => value - weigh(b)[nth]!)
          .find(Boolean) ?? 0,
    );
    const byKey = groupBy(sorted, (offer) => (offer.length === 1 && offer[0]![0]!.key) || offer);
    const likely = new Set([...byKey.values()].flatMap((own) => own.slice(0, VALUES_MAX)));
    return [
      ...toOffers(tier === 'suspects' ? this.proposed : []),
      ...sorted.filter((offer) => likely.has(offer)),
    ];
  }

  /**
   * An offer may be half of a fix. A correction that changes nothing is tried with the settings that it enables, and
   * a known remedy that exposes another hazard with that hazard's preventions.
   */
  listSequels([move, ...others]: Plan, before: JudgedRun, { trial, penalty }: JudgedRun): Plan {
    const isIdle =
      others.length === 0 && isCorrection(move![0]!) && measureGain(before.penalty, penalty) === 0;
    const [from, to] = [before.trial, trial].map(({ run }) => run.result.answer.chain?.links.at(-1)?.kind);
    const isExposed =
      !this.isSpeculative(move!) && penalty.stuck > 0 && (from !== to || before.penalty.stuck === 0);
    const { preventions = [], onChain = [] } = isExposed ? listCandidates(trial.scenario, trial.run) : {};
    return [...(isIdle ? listSequels(before.trial, trial) : []), ...preventions, ...onChain]
      .map((sequel) => this.listOpen(sequel, trial.edits))
      .filter(([edit]) => edit !== undefined && edit.cost !== 'high')
      .toSorted((a, b) => Number(isCorrection(b[0]!)) - Number(isCorrection(a[0]!)));
  }

  /** A number may go further in the same direction. Nothing else is edited twice, so no move undoes another. */
  listOpen(move: Edits, taken: Edits): Edits {
    const earlier = new Map(
      taken.flatMap((edit) =>
        [edit.target, ...edit.changes.map(({ path }) => path)].map((path) => [path, edit] as const),
      ),
    );
    const { threat, parts } = this.completer;
    const isFree =
      threat === 'any' ||
      (threat === 'node_failure' && this.baseline.scenario.partitionHandling.kind === 'pause_if_all_down');
    // Races choose the strategy, and outlasting the fault is at best a second choice.
    const isAllowed = (edit: Edit): boolean =>
      edit.key === STRATEGY_KEY ? isFree || parts.partition_strategy.includes(edit) : !edit.isStopgap;
    const undoesTimeout = ({ key, isAdvised }: Edit): boolean =>
      threat !== 'any' && isAdvised === true && ['watchdog', 'heartbeat', 'confirm_timeout'].includes(key);
    return move
      .filter((edit) => isAllowed(edit) && !undoesTimeout(edit))
      .filter(
        (edit) =>
          !earlier.has(edit.target) ||
          (isWritten(edit) &&
            edit.direction === 'higher' &&
            earlier.get(edit.target)!.direction === 'higher'),
      );
  }
}
