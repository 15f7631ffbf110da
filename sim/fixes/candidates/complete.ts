/** Adds to a change the companion edits that the catalog says it needs, before the change is tested. */
import { practices, type StandardPractice, standardPractices } from '../../catalog/rules/practices.ts';
import { assessMemoryLimit, formatWholeMegabytes } from '../../scenario/predictions/container-limit.ts';
import { getWorkloadQueues } from '../../scenario/workload-clients.ts';
import { listCandidates } from './candidates.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { isPublisher } from '../../scenario/workload-roles.ts';
import { listAffectedCluster } from '../trials/affected.ts';
import { MAJORITY_NODES } from './cluster-size.ts';
import {
  createEdit,
  type Edit,
  type Edits,
  getPractice,
  isCorrection,
  isEssential,
  isOfClients,
  listChanges,
  mergeEdits,
} from '../edits/edit.ts';
import { isMirroringKey } from '../edits/policies.ts';
import { listPrefetchLimits } from './prefetch-limits.ts';
import { listConfirms, listDeadLetterQueues } from './safety-nets.ts';
import { createSettingEdit } from './setting-edits.ts';
import { listSites } from '../edits/sites.ts';
import type { MissingParts } from './standard-setup.ts';
import type { Trial, Trials } from '../trials/trials.ts';
import { QUEUE_TYPE_KEYS } from './to-quorum.ts';
import { makeAction, makeLineSource } from '../edits/edit-kinds.ts';

/** A fix as a list of moves. A move is one indivisible change for a class of queues or clients. */
export type Plan = readonly Edits[];

export class Completer {
  private readonly partsByTarget: ReadonlyMap<string, StandardPractice>;
  /** The edits that the catalog names against the hazards of the user's run. */
  private readonly preventions: Edits;
  /** The repairs of the essential defects that the user's run or a worse one has shown. */
  private readonly essentials: Edits;

  constructor(
    private readonly trials: Trials,
    readonly parts: MissingParts,
    private readonly meetsFailovers: boolean,
    worse: readonly Trial[] = [],
  ) {
    this.preventions = listCandidates(trials.baseline.scenario, trials.baseline.run).preventions.flat();
    this.essentials = mergeEdits(
      this.preventions,
      ...worse.flatMap(({ run }) => listCandidates(trials.baseline.scenario, run).preventions),
    ).filter(isEssential);
    this.partsByTarget = new Map(
      standardPractices.flatMap((part) => parts[part].map(({ target }) => [target, part] as const)),
    );
  }

  /** The practice of the standard setup that changes the same setting. */
  findPart({ target }: Edit): StandardPractice | undefined {
    return this.partsByTarget.get(target);
  }

  /** Returns the plan's edits with their companions. Of two edits of one setting, the later one wins. */
  complete(plan: Plan): Edits {
    const plannedEdits = mergeEdits(plan.flat().toReversed()).toReversed();
    const companions = this.listCompanions(plannedEdits);
    const all = [...plannedEdits, ...companions.flat()];
    const converted = all
      .filter(({ key }) => QUEUE_TYPE_KEYS.includes(key))
      .map(({ entryName }) => entryName);
    // A conversion or one essential repair would hide the clients' other defects, so those are repaired too.
    const hidesDefects = (this.meetsFailovers && converted.length > 0) || plannedEdits.some(isEssential);
    const edits = this.arrange(
      this.addValid(plannedEdits, [
        ...companions,
        listPrefetchLimits(this.trials, all),
        listConfirms(this.trials, all),
        listDeadLetterQueues(this.trials, all),
        hidesDefects ? this.listOtherEssentials(plannedEdits) : [],
        this.listConfirmTimeouts(all),
      ]),
    );
    // Edits that others make pointless are dropped: a quorum queue needs no mirrors, and an outbox no republishing.
    const isMoot = (edit: Edit): boolean =>
      edit.key === 'mirrors'
        ? converted.includes(edit.entryName)
        : (converted.length > 0 && isMirroringKey(edit.key) && this.convertsAll(all)) ||
          isLeftToOutbox(edit, edits);
    return this.restoreAlarm(edits.filter((edit) => !isMoot(edit)));
  }

  private convertsAll(edits: Edits): boolean {
    return standardPractices
      .flatMap((part) => (practices[part].convertsQueues ? this.parts[part] : []))
      .every(({ target }) => edits.some((edit) => edit.target === target));
  }

  /** Removes the confirm timeout of a publisher that gets a watchdog. Otherwise the watchdog might never fire. */
  private listConfirmTimeouts(edits: Edits): Edits {
    return this.trials.scenario.workloads.filter(isPublisher).flatMap(({ name, confirmTimeoutUs }) => {
      const isWatched = edits.some(
        (edit) => edit.entryName === name && getPractice(edit).replacesConfirmTimeout,
      );
      const target = `workloads.${name}.publish.confirm_timeout`;
      if (!isWatched || confirmTimeoutUs === null) return [];
      const action = makeAction('noConfirmTimeout');
      return createEdit({
        target,
        key: 'confirm_timeout',
        entryName: name,
        changes: [{ path: target, value: 'never' }],
        action,
        lines: [makeLineSource('instruction', action, name)],
      });
    });
  }

  /** Adds each part that leaves the scenario valid. Not every queue or client can have every setting. */
  private addValid(own: Edits, parts: Plan): Edits {
    const isValid = (edits: Edits): boolean => this.trials.apply(listChanges(this.arrange(edits))) !== null;
    const all = mergeEdits(own, ...parts);
    if (all.length === own.length || isValid(all)) return all;
    return parts.reduce(
      (valid, part) => (isValid(mergeEdits(valid, part)) ? mergeEdits(valid, part) : valid),
      own,
    );
  }

  /** Lists the repairs of essential defects that the edits lack. Repairing only one would hide the others. */
  private listOtherEssentials(edits: Edits): Edits {
    return this.essentials.filter((each) => !edits.some(({ practice }) => practice === each.practice));
  }

  /** Lists the further edits that these edits need, directly or not, as one move for each practice. */
  private listCompanions(edits: Edits): Plan {
    const { workloads } = this.trials.scenario;
    // An edit of the whole cluster concerns every client and queue, and an edit of a queue its consumers.
    const concerns = ({ entryName }: Edit, other: Edit): boolean =>
      [entryName, other.entryName].includes('') ||
      other.entryName === entryName ||
      workloads.some((each) => each.name === other.entryName && getWorkloadQueues(each).includes(entryName));
    const known = [
      ...this.preventions.filter((edit) => !this.findPart(edit)),
      ...Object.values(this.parts).flat(),
    ];
    // The set grows while it is walked.
    const reached = new Set(edits);
    for (const edit of reached) {
      const practice = this.findPart(edit) ?? edit.practice;
      const wanted = (practice && practices[practice].comesWith) ?? [];
      for (const other of known)
        if (wanted.includes(other.practice!) && concerns(edit, other) && this.mayAccompany(edit, other))
          reached.add(other);
    }
    const added = [...reached].filter(({ target }) => !edits.some((edit) => edit.target === target));
    return [...groupBy(added, ({ practice }) => practice).values()];
  }

  /**
   * True if an edit may get this companion. A shorter heartbeat only gets companions if nodes fail, and only then does
   * a cluster below three nodes grow.
   */
  private mayAccompany(edit: Edit, companion: Edit): boolean {
    const { scenario, baseline } = this.trials;
    if (!getPractice(companion).growsCluster)
      return this.meetsFailovers || !getPractice(edit).isAloneWithoutFailover;
    return this.meetsFailovers && listAffectedCluster(scenario, baseline.run).length < MAJORITY_NODES;
  }

  /** In the order of the steps, and without the edits that others make pointless. */
  private arrange(edits: Edits): Edits {
    const grows = edits
      .flatMap((edit) => this.findPart(edit) ?? [])
      .some((part) => practices[part].growsCluster);
    const covered = new Set(
      edits
        .filter(({ key }) => key === '' || key === 'republish_unconfirmed')
        .flatMap(({ changes }) => changes.slice(1).map(({ path }) => path)),
    );
    const firstOfClients = standardPractices.findIndex((part) => practices[part].beginsClientSteps);
    const rank = (edit: Edit): number => {
      const part = this.findPart(edit);
      if (part !== undefined) return standardPractices.indexOf(part);
      if (edit.target === 'rabbitmq') return -3;
      // A dead-letter queue has to exist before consumers reject messages.
      if (edit.changes[0]?.path.endsWith('.+')) return -2;
      if (isCorrection(edit)) return -1;
      return isOfClients(edit) ? standardPractices.length : firstOfClients - 1 / 2;
    };
    return (
      edits
        .filter(({ key, target }) => key === '' || !covered.has(target))
        // If the cluster grows, the drawbacks of standard practices are dropped, because they are about two nodes.
        .map((edit) => (grows && this.findPart(edit) ? { ...edit, drawback: undefined } : edit))
        .toSorted((a, b) => rank(a) - rank(b))
    );
  }

  /** Lowers the memory watermark after an OOM kill without an alarm. Otherwise more load would crash it again. */
  private restoreAlarm(edits: Edits): Edits {
    const nodes = Object.values(this.trials.baseline.run.result.resources ?? {});
    const wasUnprotected =
      nodes.some((node) => node.oom_kills > 0) && nodes.every((node) => node.alarm_count === 0);
    const fixed = wasUnprotected && edits.length > 0 ? this.trials.apply(listChanges(edits)) : null;
    const [safeguard] = (fixed?.nodes ?? [])
      .flatMap((node) => assessMemoryLimit(fixed!, node).safeguard ?? [])
      .toSorted((a, b) => a.bytes - b.bytes);
    if (safeguard === undefined) return edits;
    const watermarks = listSites(fixed!, ['memory'])
      .filter(({ path }) => path === `config.${safeguard.key}`)
      .map((site) => createSettingEdit(site, formatWholeMegabytes(safeguard.bytes)));
    return mergeEdits(edits, watermarks);
  }
}

/** True for a republishing edit of a client that also gets an outbox, which republishes by itself. */
function isLeftToOutbox({ key, entryName }: Edit, edits: Edits): boolean {
  return (
    key === 'republish_unconfirmed' &&
    edits.some((each) => each.key === 'buffer' && each.entryName === entryName)
  );
}
