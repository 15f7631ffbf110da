/** In which order the search tries its candidates, and what each has to gain to be worth making. */
import { furtherTimeouts, type SetupPart } from '../../../model/catalog/rules/companions.ts';
import { preventions } from '../../../model/catalog/rules/preventions.ts';
import { getOrInsert, groupBy } from '../../../model/kernel/get-or-insert.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import { listShortages } from '../trials/affected.ts';
import { COSTS, listCandidates } from '../candidates/candidates.ts';
import type { Completer, Plan } from '../candidates/complete.ts';
import {
  type Edit,
  type Edits,
  findIntent,
  identifyEdits,
  isCorrection,
  isEssential,
} from '../edits/edit.ts';
import type { JudgedRun } from '../acceptance/judge.ts';
import { measureGain, type Penalty } from '../acceptance/penalty.ts';
import { STRATEGY_KEY } from '../candidates/recipes.ts';
import { staggerMaintenance } from '../candidates/standard-setup.ts';
import type { Trial } from '../trials/trials.ts';

/** The points that a move has to save, on average over the cases. The likeliest cause comes first. */
export const PRICES = {
  correction: 0.4,
  prevention: 0.8,
  standard: 1,
  /** Timeouts in clients take new code, and refuse a few messages at each reconnect. */
  timeout: 3,
  /** Nearly every partition repeats a few messages. */
  deduplication: 2.4,
  /** Another value of a cited setting that is sound, or has its default. */
  tuning: 1,
  /** A version that needs less memory or disk space. */
  leanerVersion: 2,
  hardware: 2,
  /**
   * An upgrade, or more nodes than the standard setup has. Only saved messages pay for it; otherwise it is a second
   * choice.
   */
  redesign: 20,
};
type MoveKind = keyof typeof PRICES;

const TIMEOUTS: readonly SetupPart[] = ['publisher_timeout', ...furtherTimeouts];
/** An outage of about 15 s, which a timeout of 10 s and a reconnect cannot shorten by much. */
const TIMEOUT_DOUBLINGS = 1.2;
/** Large topologies offer dozens of values for a key such as `routing_key`. */
const VALUES_MAX = 4;

/**
 * Later tiers are only tried if no move of an earlier one is worth making. Deduplication would hide the cause of
 * duplicates, and a longer TTL the cause of a wait.
 */
export const TIERS = ['causes', 'deduplication', 'intents', 'fallbacks', 'redesign'] as const;
export type Tier = (typeof TIERS)[number];

export function isQuickFailover({ failed, down, split, abandoned, outage }: Penalty): boolean {
  return failed + down + split + abandoned === 0 && outage <= TIMEOUT_DOUBLINGS;
}

/** One move with the first candidate of each essential prevention, so that none hides the lack of another. */
function joinEssentials(moves: Plan): Plan {
  const byKind = groupBy(
    moves.filter(([edit]) => isEssential(edit!)),
    ([edit]) => edit!.prevention,
  );
  return byKind.size > 1 ? [[...byKind.values()].flatMap(([first]) => first!)] : [];
}

export class Moves {
  private readonly candidates = new Map<Trial, Plan>();

  constructor(
    private readonly completer: Completer,
    private readonly baseline: Trial,
    private readonly proposed: Plan,
    private readonly laterFeatures: Plan,
  ) {}

  classify(move: Edits): MoveKind {
    if (this.completer.isStandard(move)) return 'standard';
    const [edit] = move;
    const { target, purpose, cost, prevention, isWritten, isSound, direction } = edit!;
    const part = this.completer.findPart(edit!);
    if (target === 'rabbitmq')
      return listShortages(this.baseline.run.result).length > 0 ? 'leanerVersion' : 'redesign';
    if (part === 'odd_nodes' ? this.completer.isSingleNode : target === 'nodes') return 'redesign';
    if (purpose === 'room' && cost === 'high') return 'hardware';
    // More handlers shorten any backlog, whatever made it.
    if (prevention === 'keep_up') return isWritten === true ? 'tuning' : 'hardware';
    if (isCorrection(edit!) && cost !== 'high') return 'correction';
    if (part !== undefined && this.completer.threat !== 'any')
      return TIMEOUTS.includes(part) ? 'timeout' : 'standard';
    if (edit!.key === 'dedupe' && this.completer.threat === 'partition') return 'deduplication';
    // Raising a sound limit only suits this run, so whatever else cures it comes first.
    return prevention === undefined || (isSound && direction === 'higher') ? 'tuning' : 'prevention';
  }

  /** True for a value outside its range, or the lack of something essential. Other changes would only hide it. */
  isMistake(move: Edits): boolean {
    return !this.completer.isStandard(move) && (move[0]!.entersRange === true || isEssential(move[0]!));
  }

  /** True unless the catalog or a mistake of the scenario speaks for the move. */
  isSpeculative(move: Edits): boolean {
    return ['tuning', 'leanerVersion', 'hardware', 'redesign'].includes(this.classify(move));
  }

  /**
   * Beside other changes, a known remedy costs a third. What is left out is then far from worth a change of its
   * own, also with other seeds.
   */
  getPrice(move: Edits, isAlone: boolean): number {
    if (this.completer.isStandard(move)) return PRICES.standard;
    // Giving up what the scenario asks for, such as ordered processing, takes a gain that nothing else brings.
    if (move.some(({ drawback, changes }) => drawback && changes[0]?.value === UNSET)) return PRICES.hardware;
    // Without a failover, runs have little noise, so a smaller gain is real.
    if (this.completer.threat === 'any' && this.classify(move) === 'tuning') return PRICES.tuning / 2;
    return PRICES[this.classify(move)] / (isAlone || this.isSpeculative(move) ? 1 : 3);
  }

  /** The timeouts in clients, as one offer, if a failover is slow. */
  listTimeouts({ trial: { edits: taken }, penalty }: JudgedRun): readonly Plan[] {
    const { parts, threat } = this.completer;
    const moves = furtherTimeouts.map((name) => this.listOpen(parts[name], taken));
    const offer = moves.filter(({ length }) => length > 0);
    return threat === 'any' || offer.length === 0 || isQuickFailover(penalty) ? [] : [offer];
  }

  /** The single settings that the causes of a run point to, and that may cure it by themselves. */
  listCures(judged: JudgedRun): Plan {
    // Hardware is only among the causes if failing over would hide its lack.
    const mayCure = (move: Edits): boolean =>
      move[0]!.key !== '' &&
      (this.classify(move) === 'hardware' || (move[0]!.cost !== 'high' && !this.isSpeculative(move)));
    const ofSetup = this.listMoves(judged.trial)
      .map((move) => this.listOpen(move, []))
      .filter(([edit]) => edit !== undefined && this.completer.findPart(edit) !== undefined);
    const all = [...this.list('causes', judged).flat(), ...ofSetup];
    return [...groupBy(all.filter(mayCure), identifyEdits).values()].map(([first]) => first!);
  }

  /** What the standard setup only works around: a bug that the user's run hit, or heartbeats that it missed. */
  listRootFixes(taken: Edits): Plan {
    const moves = this.listMoves(this.baseline);
    const heartbeats = moves.filter(
      ([edit]) => edit!.isCited && edit!.replacesZero && this.completer.findPart(edit!) === 'heartbeat',
    );
    return [
      ...moves.filter(([edit]) => edit!.prevention === 'patch_release'),
      ...heartbeats.slice(0, 1).map((move) => this.listOpen(move, taken)),
    ].filter(({ length }) => length > 0);
  }

  /** The offers of a tier against what is wrong in this run, the plainest first. */
  list(tier: Tier, judged: JudgedRun): readonly Plan[] {
    const { trial } = judged;
    const toOffers = (all: Plan): readonly Plan[] =>
      all.map((move) => [this.listOpen(move, trial.edits)]).filter(([move]) => move!.length > 0);
    const timeouts = tier === 'causes' ? this.listTimeouts(judged) : [];
    // An earlier move may hide the value that made messages fail.
    const trials = tier === 'intents' ? new Set([trial, this.baseline]) : [trial];
    const moves = [...[...trials].flatMap((each) => this.listMoves(each)), ...this.laterFeatures].filter(
      (move) => this.findTier(move, judged) === tier,
    );
    const weigh = (offer: Plan): readonly number[] => {
      const edits = offer.flat();
      const { isWritten, prevention, cost, entryName } = edits[0]!;
      if (timeouts.includes(offer)) return [Object.keys(PRICES).indexOf('standard'), -1];
      return [
        Object.keys(PRICES).indexOf(this.classify(edits)),
        Number(prevention === undefined && isWritten !== true),
        Number(edits.some(({ drawback }) => drawback !== undefined)),
        Number(edits.some(({ purpose, direction }) => purpose === 'room' && direction === 'higher')),
        Number(prevention === undefined),
        COSTS.indexOf(cost),
        // A change of one client or queue is smaller than one of the whole cluster.
        Number(entryName === ''),
      ];
    };
    const sorted = [...timeouts, ...toOffers(moves)].toSorted(
      (a, b) =>
        weigh(a)
          .map((value, nth) => value - weigh(b)[nth]!)
          .find(Boolean) ?? 0,
    );
    const byKey = groupBy(sorted, (offer) => (offer.length === 1 && offer[0]![0]!.key) || offer);
    const likely = new Set([...byKey.values()].flatMap((own) => own.slice(0, VALUES_MAX)));
    return [
      ...toOffers(tier === 'causes' ? this.proposed : []),
      ...sorted.filter((offer) => likely.has(offer)),
    ];
  }

  private listMoves(trial: Trial): Plan {
    return getOrInsert(this.candidates, trial, () => {
      const { preventions: named, cited } = listCandidates(trial.scenario, trial.run);
      const staggered = trial.variation.length === 0 ? staggerMaintenance(trial.scenario) : null;
      return [...(staggered ? [[staggered]] : []), ...joinEssentials(named), ...named, ...cited];
    });
  }

  /** Null for a move that this run gives no reason to try. */
  private findTier(move: Edits, { penalty, trial }: JudgedRun): Tier | null {
    const kind = this.classify(move);
    const fails = penalty.failed + penalty.down + penalty.abandoned + penalty.shortages > 0;
    if (findIntent(move) !== undefined) return penalty.undone + penalty.failed > 0 ? 'intents' : null;
    if (move[0]!.key === 'dedupe' && kind !== 'correction') {
      // Skipping the second attempt would end a loop of redeliveries, and leave what interrupts every first one.
      const loopsByItself = penalty.scorecard.stuck > 0 && trial.scenario.chaos.length === 0;
      return penalty.duplicates + penalty.expectations > 0 && !loopsByItself ? 'deduplication' : null;
    }
    // These come with the standard setup, and alone only if messages fail without it.
    if (kind === 'standard' || kind === 'timeout') return fails ? 'fallbacks' : null;
    if (kind === 'redesign') return fails ? 'redesign' : null;
    const { prevention } = move[0]!;
    // Late messages alone do not show that a default is wrong.
    if (prevention === 'keep_up' && kind === 'hardware' && !fails) return null;
    // Clients that fail over leave a saturated link, which would hide it.
    const isCostly = (kind === 'hardware' && prevention !== 'faster_links') || kind === 'leanerVersion';
    return isCostly || this.wouldHideIntent(move, trial) ? 'fallbacks' : 'causes';
  }

  private wouldHideIntent([edit]: Edits, trial: Trial): boolean {
    const { prevention } = edit!;
    return prevention !== undefined && preventions[prevention].onlyContains === true && this.hasIntent(trial);
  }

  hasIntent(trial: Trial): boolean {
    return this.listMoves(trial).some((each) => findIntent(each) !== undefined);
  }

  /**
   * An offer may be half of a fix. A correction that changes nothing is tried with the candidates that it uncovers, and
   * a known remedy that exposes another hazard with that hazard's preventions.
   */
  listSequels([move, ...others]: Plan, before: JudgedRun, { trial, penalty }: JudgedRun): Plan {
    const isIdle =
      others.length === 0 && isCorrection(move![0]!) && measureGain(before.penalty, penalty) === 0;
    const [from, to] = [before.trial, trial].map(({ run }) => run.result.answer.chain?.links.at(-1)?.kind);
    const isExposed =
      !this.isSpeculative(move!) && penalty.stuck > 0 && (from !== to || before.penalty.stuck === 0);
    const known = new Set(
      isExposed
        ? []
        : this.listMoves(before.trial)
            .flat()
            .map(({ target }) => target),
    );
    return (isIdle || isExposed ? this.listMoves(trial) : [])
      .filter((sequel) => sequel.some(({ target }) => !known.has(target)))
      .filter((sequel) => !this.wouldHideIntent(sequel, before.trial))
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
    const { threat } = this.completer;
    const isFree =
      threat === 'any' ||
      (threat === 'node_failure' && this.baseline.scenario.partitionHandling.kind === 'pause_if_all_down');
    // Races choose the strategy, and outlasting the fault is at best a second choice.
    const isAllowed = (edit: Edit): boolean =>
      edit.key === STRATEGY_KEY ? isFree : !edit.isStopgap && !this.completer.needsStandard(edit);
    // A longer timeout only seems to save messages, because a write to a dead socket counts as sent.
    const undoesTimeout = ({
      key,
      standsFor = [key],
      isAdvised,
      isSound,
      isWritten,
      direction,
    }: Edit): boolean =>
      threat !== 'any' &&
      (isAdvised === true || (direction === 'higher' && (isSound === true || isWritten === false))) &&
      standsFor.some((each) => ['watchdog', 'heartbeat', 'confirm_timeout'].includes(each));
    // A publisher that reconnects without a confirm needs no second limit on that wait.
    const repeatsTimeout = ({ key, entryName, isWritten }: Edit): boolean =>
      key === 'confirm_timeout' &&
      isWritten !== true &&
      taken.some(
        (each) => each.entryName === entryName && this.completer.findPart(each) === 'publisher_timeout',
      );
    return move
      .filter((edit) => isAllowed(edit) && !undoesTimeout(edit) && !repeatsTimeout(edit))
      .filter(
        (edit) =>
          !earlier.has(edit.target) ||
          (edit.isWritten === true &&
            edit.direction === 'higher' &&
            earlier.get(edit.target)!.direction === 'higher'),
      );
  }
}
