/**
 * The one loop: add the plainest move that is worth its price and safe, drop what it has made needless, and stop when
 * no move is left. Against the failure of a node or a link, the first move is the whole standard setup. Moves follow
 * from the setup as it then is, so the last pass is the user's next search.
 */
import type { Threat } from '../../../model/catalog/rules/companions.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import { chooseMetadataStore } from '../../scenario/predictions/metadata-store.ts';
import type { Judge, JudgedRun } from '../acceptance/judge.ts';
import { measureGain } from '../acceptance/penalty.ts';
import { listCandidates, listNeighbours } from '../candidates/candidates.ts';
import { Completer, type Plan } from '../candidates/complete.ts';
import { switchStrategy } from '../candidates/recipes.ts';
import { isAboutFailover, listMissingParts } from '../candidates/standard-setup.ts';
import { type Edits, findIntent, identifyEdits, isCorrection, listChanges } from '../edits/edit.ts';
import { listRaces, type Races } from '../trials/races.ts';
import type { Steps, Trial, TrialCase } from '../trials/trials.ts';
import { Appraiser, NEARLY_ALL, type ScreenedOffer, SEQUELS_MAX } from './appraiser.ts';
import { dropChoices, listChoices } from './choices.ts';
import { isQuickFailover, Moves, PRICES, TIERS } from './moves.ts';
import { addCombinations, listOffers } from './offers.ts';
import type { SafetyGate, RefusedFix } from '../safety/safety-gate.ts';
import { cures, findCure } from './single-cure.ts';
import { chooseStrategy } from './strategy.ts';
import { listLaterFeatures } from '../candidates/later-features.ts';

export interface FoundFix {
  /** Empty if nothing is worth changing. */
  readonly plan: Plan;
  /** The changes of intent that would save more messages. They are the user's decision, and no part of the fix. */
  readonly choices: Plan;
  /** The first candidate whose test the budget ended; empty if there is none. */
  readonly untested: Edits;
  /** False if the budget ran out. */
  readonly isSettled: boolean;
  readonly refused: readonly RefusedFix[];
  readonly completer: Completer;
  /** Null unless the fault needs a partition handling strategy. */
  readonly races: Races | null;
  /** The changes with which the best strategy met the races. */
  readonly raced: Edits;
}

export function* searchFix(judge: Judge, gate: SafetyGate, proposed: Plan = []): Steps<FoundFix> {
  const { trials } = judge;
  const { scenario, baseline } = trials;
  const parts = listMissingParts(scenario, baseline.run);
  const threat = findThreat(judge);
  const races =
    threat === 'partition' && chooseMetadataStore(scenario) === 'mnesia' ? listRaces(trials) : null;
  const createCompleter = (edits: Edits) =>
    new Completer(trials, { ...parts, partition_strategy: edits }, threat);
  let needed: Edits = [];
  if (races !== null) {
    const unswitched = createCompleter([]);
    needed = unswitched.complete([unswitched.standard]);
    const asWritten = [...judge.variations.values()].filter(
      ({ variation }) => variation.changes.length === 0,
    );
    judge.bestStrategy = yield* chooseStrategy(trials, races, needed, {
      isReady: needed.every((edit) => unswitched.findPart(edit) === 'publisher_timeout'),
      isNoticed: asWritten.some(losesNode),
    });
  }
  const strategy = judge.bestStrategy === null ? [] : switchStrategy(scenario, judge.bestStrategy);
  const completer = createCompleter(strategy);
  const moves = new Moves(completer, baseline, proposed, listLaterFeatures(trials));
  const settled = yield* new FixSearch(judge, gate, completer, moves).settle();
  return { ...settled, completer, races, raced: [...needed, ...strategy] };
}

function findThreat({ trials: { scenario }, variations }: Judge): Threat {
  if (!isAboutFailover(scenario)) return 'any';
  const separates = scenario.chaos.some(({ action }) => getVerb(action).threat === 'partition');
  return separates && [...variations.values()].some(losesNode) ? 'partition' : 'node_failure';
}

function losesNode({ trial }: { readonly trial: Trial }): boolean {
  return trial.run.result.timeline.some(({ event }) => event === 'nodedown');
}

class FixSearch {
  private readonly refused: RefusedFix[] = [];
  private isCutShort = false;
  /** Most advice is safe, so single steps only meet the gate once a whole plan has failed there. */
  private isCareful = false;
  /** Likewise, single steps only have to win over all variations once a whole plan has lost. */
  private isStrict = false;
  private readonly appraiser: Appraiser;
  /** The setups that were adopted or refused. None is taken up again, so the loop ends. */
  private readonly visited = new Set<string>();
  private untested: Edits = [];

  constructor(
    private readonly judge: Judge,
    private readonly gate: SafetyGate,
    private readonly completer: Completer,
    private readonly moves: Moves,
  ) {
    this.appraiser = new Appraiser(judge, completer, moves, (offer) => this.noteUntested(offer));
  }

  *settle(): Steps<Omit<FoundFix, 'completer' | 'races' | 'raced'>> {
    const plans: Plan[] = [[]];
    for (;;) {
      const plan = plans.at(-1)!;
      const next =
        (yield* this.open(plan)) ??
        (yield* this.improve(plan)) ??
        (yield* this.harden(plan)) ??
        (yield* this.fixRoots(plan)) ??
        (yield* this.retract(plan));
      if (next !== null) plans.push(next);
      else if (!(yield* this.isSafe(plan))) {
        while (!(yield* this.isSafe(plans.at(-1)!))) plans.pop();
        this.isCareful = true;
        this.visited.clear();
      } else if (this.isCutShort || !(yield* this.judge.widen(this.completer.complete(plan)))) {
        while (!((yield* this.isSafe(plans.at(-1)!)) && (yield* this.isAccepted(plans.at(-1)!)))) plans.pop();
        if (plans.at(-1) === plan || this.isStrict || this.isCutShort) break;
        this.isStrict = true;
      }
    }
    const plan = plans.pop()!;
    return {
      plan: dropChoices(plan),
      choices: listChoices(plan),
      untested: this.untested,
      isSettled: !this.isCutShort && !this.judge.trials.hasSkippedRuns,
      refused: this.refused,
    };
  }

  private *isAccepted(plan: Plan): Steps<boolean> {
    const edits = this.completer.complete(dropChoices(plan));
    if (edits.length === 0) return true;
    // What a value of intent causes is for the user to decide, so the change is offered for the rest.
    const impact = yield* this.judge.findImpact(listChoices(plan).flat());
    const objection = yield* this.judge.findObjection(edits, { impact });
    if (objection !== null) this.refused.push({ edits, objection, ...(!this.isStrict && { isSafe: true }) });
    return objection === null;
  }

  private *isSafe(plan: Plan): Steps<boolean> {
    const edits = this.completer.complete(dropChoices(plan));
    const objection = edits.length === 0 ? null : (yield* this.gate.examine(edits)).objection;
    if (objection !== null) this.refused.push({ edits, objection });
    return objection === null;
  }

  /** The standard setup, after a single setting if that cures the run. Null unless it is the first move to make. */
  private *open(plan: Plan): Steps<Plan | null> {
    const { judge, moves } = this;
    const { standard } = this.completer;
    if (standard.length === 0 || plan.length > 0) return null;
    const runs = yield* judge.rank([]);
    const own = runs.find(({ each }) => each === judge.trials.own)!;
    const settings = moves.listCures(own).filter(([edit]) => !this.appraiser.isTight || isCorrection(edit!));
    if (judge.trials.isExhausted) this.noteUntested([settings[0] ?? standard]);
    const cure = yield* findCure(judge, moves, settings);
    const hardened = cure && (yield* this.admit([cure, standard], []));
    if (hardened !== null) return hardened;
    for (const run of new Set([own, ...(this.appraiser.isTight ? [] : runs)])) {
      const next = yield* this.choose(plan, [[standard]], run);
      if (next !== null) return next;
    }
    // Hardening that makes a run worse is no reason to withhold the cure.
    return cure && (yield* this.admit([cure], []));
  }

  /** A fix of something else is also the occasion to adopt the standard setup. Null if there is nothing to add. */
  private *harden(plan: Plan): Steps<Plan | null> {
    const { judge, completer } = this;
    const { standard } = completer;
    if (standard.length === 0 || dropChoices(plan).length === 0 || this.isCutShort) return null;
    if (plan.some((move) => completer.isStandard(move))) return null;
    const { own } = judge.trials;
    const [asWritten, alone] = [
      yield* judge.measure([], own),
      yield* judge.measure(completer.complete(plan), own),
    ];
    const gain = yield* judge.compare(completer.complete(plan), completer.complete([...plan, standard]), own);
    const isNeeded = alone !== null && !cures(asWritten!, alone) && (gain ?? 0) >= PRICES.standard;
    return yield* this.admit(isNeeded ? [standard, ...plan] : [...plan, standard], plan);
  }

  /** The standard setup may hide a bug of the broker, or disabled heartbeats. Null if there is neither. */
  private *fixRoots(plan: Plan): Steps<Plan | null> {
    if (this.isCutShort || !plan.some((move) => this.completer.isStandard(move))) return null;
    const fixes = this.moves.listRootFixes(this.completer.complete(plan));
    return fixes.length === 0 ? null : yield* this.admit([...plan, ...fixes], plan);
  }

  /** The plan, with what makes it safe. Null if it was met before, or is objected to. */
  private *admit(next: Plan, before: Plan): Steps<Plan | null> {
    const key = identifyEdits(this.completer.complete(next));
    if (this.visited.has(key)) return null;
    this.visited.add(key);
    if (yield* this.appraiser.worsensOwnRun(before, next)) return null;
    const safe = yield* this.makeSafe(next, before);
    return safe !== null && this.isStrict && !(yield* this.isAccepted(safe)) ? null : safe;
  }

  /** Null if no move is worth making. */
  private *improve(plan: Plan): Steps<Plan | null> {
    const { judge, completer, moves } = this;
    const runs = yield* judge.rank(completer.complete(plan));
    const isSparing = this.appraiser.isTight && completer.threat !== 'any';
    for (const tier of TIERS)
      for (const [run, offers] of listOffers(tier, runs, { judge, moves, isSparing })) {
        const next = yield* this.choose(plan, offers, run);
        if (next !== null) return next;
      }
    return null;
  }

  /** A case that joined later can show that a move does more damage than good. Null if every move stays. */
  private *retract(plan: Plan): Steps<Plan | null> {
    const setback = yield* this.appraiser.findSetback([], plan);
    if (setback === null) return null;
    const cases = [...new Set([setback.each, ...this.judge.cases])];
    const shrink = (moves: Plan) =>
      this.appraiser.shrink(
        moves,
        moves.filter((move) => !this.moves.isMistake(move)),
        cases,
      );
    const smaller = yield* shrink(plan);
    if (smaller.length === plan.length) return null;
    // Other moves may only have made up for the one that went.
    const smallest = yield* shrink(smaller);
    return this.isCareful && !(yield* this.isSafe(smallest)) ? null : smallest;
  }

  /** Screens the offers on one run, and adopts the plainest of the best. A cure without a catch ends the screening. */
  private *choose(plan: Plan, offers: readonly Plan[], run: JudgedRun): Steps<Plan | null> {
    const { trials } = this.judge;
    const screened: ScreenedOffer[] = [];
    const mayCombine = run.penalty.failed > 0 || run.each === trials.own;
    for (const offer of mayCombine ? addCombinations(offers, screened) : offers) {
      if (this.appraiser.getPrice(plan, offer) > run.points) continue;
      this.isCutShort ||= trials.isExhausted;
      if (this.isCutShort) {
        this.noteUntested(offer);
        break;
      }
      const result = yield* this.appraiser.screen(plan, offer, run);
      screened.push(result);
      const isPlain = !offer
        .flat()
        .some(
          ({ drawback, purpose, direction }) =>
            drawback !== undefined || (purpose === 'room' && direction === 'higher'),
        );
      const next =
        isPlain && (result.isQuick || result.gain >= NEARLY_ALL * run.points)
          ? yield* this.adoptBest(plan, screened, run)
          : null;
      if (next !== null) return next;
    }
    return yield* this.adoptBest(plan, screened, run);
  }

  private noteUntested(offer: Plan): void {
    if (this.untested.length > 0) return;
    // After a refusal, the search starts over, and meets the same offer again.
    const key = identifyEdits(this.completer.complete(dropChoices(offer)));
    if (!this.refused.some(({ edits }) => identifyEdits(edits) === key))
      this.untested = dropChoices(offer).flat();
  }

  private *adoptBest(plan: Plan, screened: readonly ScreenedOffer[], run: JudgedRun): Steps<Plan | null> {
    const countProfit = ({ offer, gain }: ScreenedOffer): number =>
      gain - this.appraiser.getPrice(plan, offer);
    for (let left = screened.filter((each) => countProfit(each) >= 0); left.length > 0;) {
      const most = Math.max(...left.map(countProfit));
      const best = left.find(
        (each) => countProfit(each) >= (this.moves.isMistake(each.offer[0]!) ? 1 / 2 : NEARLY_ALL) * most,
      )!;
      const next = yield* this.adopt(plan, best.offer, run);
      if (next !== null) return next;
      left = left.filter((each) => each !== best);
    }
    return null;
  }

  /** The plan with the needed moves of the offer; null if they are not worth their price in all cases, or unsafe. */
  private *adopt(plan: Plan, offer: Plan, { each }: JudgedRun): Steps<Plan | null> {
    const { judge, completer } = this;
    const hasMagnitudes = offer.some(([edit]) => (edit!.milder ?? []).length > 0);
    let grown = yield* this.appraiser.shrink(
      [...plan, ...offer],
      offer,
      hasMagnitudes ? [each, judge.longest] : [each],
    );
    if (grown.length === plan.length) return null;
    if (completer.isStandard(grown.at(-1)!))
      grown = yield* this.addOutbox(yield* this.addTimeouts(grown, each), each);
    let added: Plan = grown.slice(plan.length);
    if (!(yield* this.appraiser.isWorthwhile(plan, added))) {
      const setback = this.moves.isSpeculative(added[0]!)
        ? null
        : yield* this.appraiser.findSetback(plan, grown);
      added = setback === null ? [] : (yield* this.appraiser.screen(plan, added, setback)).offer;
      if (added.length === 0) return null;
      if (!(yield* this.appraiser.isWorthwhile(plan, added))) {
        this.refused.push({
          edits: completer.complete(grown),
          objection: 'makes more messages fail in a variation',
        });
        return null;
      }
    }
    const cases = (yield* judge.rank([])).map((run) => run.each);
    // A mistake stays corrected, the standard setup stays whole, and tuning replaces no known remedy.
    const isTuning = added.every(
      (move) => this.moves.isSpeculative(move) && (move[0]!.direction ?? move[0]!.purpose),
    );
    const settled = plan.slice(0, plan.findIndex((move) => completer.isStandard(move)) + 1);
    const doubtful = plan.filter(
      (move) =>
        !settled.includes(move) &&
        !this.moves.isMistake(move) &&
        (!isTuning || this.moves.isSpeculative(move)),
    );
    return yield* this.admit(yield* this.appraiser.shrink([...plan, ...added], doubtful, cases), plan);
  }

  /** Timeouts that leave only a quick failover join the standard setup before it meets the other cases. */
  private *addTimeouts(plan: Plan, each: TrialCase): Steps<Plan> {
    const { judge, completer, moves } = this;
    const before = yield* judge.measure(completer.complete(plan), each);
    for (const timeouts of before?.penalty.failed === 0 ? moves.listTimeouts(before) : []) {
      const after = yield* judge.measure(completer.complete([...plan, ...timeouts]), each);
      if (after === null || !isQuickFailover(after.penalty)) continue;
      if (measureGain(before!.penalty, after.penalty) < this.appraiser.getPrice(plan, timeouts)) break;
      return yield* this.appraiser.shrink([...plan, ...timeouts], timeouts, [each]);
    }
    return plan;
  }

  /** So does an outbox for what clients cannot send meanwhile, which spares every case a second run. */
  private *addOutbox(plan: Plan, each: TrialCase): Steps<Plan> {
    const { judge, completer, moves } = this;
    const before = yield* judge.measure(completer.complete(plan), each);
    const offers =
      before?.penalty.failed === 0 && !this.appraiser.isTight ? moves.list('causes', before) : [];
    const outbox = offers.find(([move]) => move![0]!.key === 'buffer');
    return outbox === undefined ? plan : yield* this.appraiser.shrink([...plan, ...outbox], outbox, [each]);
  }

  /** An objection adds its prevention to the last move. Null if none meets it. */
  private *makeSafe(plan: Plan, before: Plan): Steps<Plan | null> {
    const { judge, gate, completer, moves } = this;
    if (!this.isCareful) return plan;
    if (findIntent(plan.at(-1)!) !== undefined) return plan;
    const edits = completer.complete(dropChoices(plan));
    const { objection, losingRun } = yield* gate.examine(edits);
    if (objection === null) return plan;
    const fixed = judge.trials.apply(listChanges(edits))!;
    const additions = losingRun
      ? listCandidates(fixed, losingRun).preventions
      : [gate.clearFindings(edits, listNeighbours(fixed, edits))];
    const open = [...additions, ...(completer.threat === 'any' ? [completer.parts.quorum_queues] : [])]
      .map((move) => moves.listOpen(move, edits))
      .filter((move) => move.length > 0 && moves.classify(move) !== 'redesign' && !findIntent(move));
    for (const addition of open.slice(0, SEQUELS_MAX)) {
      const last = [...plan.at(-1)!, ...addition];
      const completed = [...plan.slice(0, -1), last];
      if (
        !(yield* this.appraiser.isWorthwhile(
          before,
          completed.filter((move) => !before.includes(move)),
        ))
      )
        continue;
      if (
        (yield* judge.trials.test(completer.complete(completed))) !== null &&
        (yield* this.isSafe(completed))
      )
        return completed;
    }
    this.refused.push({ edits, objection });
    return null;
  }
}
