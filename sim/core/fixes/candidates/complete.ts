/** Completes changes with what they need, before they are measured. The catalog says what that is. */
import {
  companions,
  type SetupPart,
  setupParts,
  transitionalCompanions,
} from '../../../model/catalog/rules/companions.ts';
import { assessMemoryLimit } from '../../scenario/predictions/container-limit.ts';
import { getWorkloadQueues } from '../../scenario/workload-clients.ts';
import { findExplainedEffect } from '../../analysis/result/stated-effect.ts';
import { listCandidates } from './candidates.ts';
import {
  type Edit,
  type Edits,
  isCorrection,
  isEssential,
  isOfClients,
  listChanges,
  mergeEdits,
} from '../edits/edit.ts';
import { isMirroringKey } from '../edits/policies.ts';
import { listPrefetchLimits } from './prefetch-limits.ts';
import { createSettingEdit } from './setting-edits.ts';
import { listSites } from '../edits/sites.ts';
import type { MissingParts } from './standard-setup.ts';
import type { Trials } from '../trials/trials.ts';
import { QUEUE_TYPE_KEYS } from './to-quorum.ts';

/** Each move is one change for a class of queues or clients, without its companions. It is never split. */
export type Plan = readonly Edits[];

export class Completer {
  private readonly partsByTarget: ReadonlyMap<string, SetupPart>;
  /** The edits that the catalog names against the hazards of the user's run. */
  private readonly preventions: Edits;

  constructor(
    private readonly trials: Trials,
    readonly parts: MissingParts,
    private readonly meetsFailovers: boolean,
    /** If true, a change only brings the companions of its own client or queue. */
    private readonly isSystem: boolean,
  ) {
    this.preventions = listCandidates(trials.baseline.scenario, trials.baseline.run).preventions.flat();
    this.partsByTarget = new Map(
      setupParts.flatMap((part) => parts[part].map(({ target }) => [target, part] as const)),
    );
  }

  findPart({ target }: Edit): SetupPart | undefined {
    return this.partsByTarget.get(target);
  }

  /** Of two edits of one setting, the later one counts. */
  complete(plan: Plan): Edits {
    const own = mergeEdits(plan.flat().toReversed()).toReversed();
    const needed = this.listNeeded(own);
    // More nodes concern every client and queue.
    const isLocal = this.isSystem && !needed.includes('odd_nodes');
    const parts = isLocal ? [] : needed;
    // Replicas spare a client this failure, but not the next cancellation or lost connection.
    const converts = this.meetsFailovers && needed.includes('quorum_queues');
    const edits = this.arrange(
      this.addValid(own, [
        ...(isLocal ? this.listCompanions(own) : parts.map((part) => this.parts[part])).map((part) =>
          part.filter((edit) => !isLeftToOutbox(edit, own)),
        ),
        this.listTransitional(own),
        listPrefetchLimits(this.trials, own),
        converts || own.some(isEssential) ? this.listOtherEssentials(own) : [],
      ]),
    );
    // A quorum queue has no mirrors.
    const converted = edits
      .filter(({ key }) => QUEUE_TYPE_KEYS.includes(key))
      .map(({ entryName }) => entryName);
    const isMoot = ({ key, entryName }: Edit): boolean =>
      key === 'mirrors'
        ? converted.includes(entryName)
        : parts.includes('quorum_queues') && isMirroringKey(key);
    return this.restoreAlarm(this.leaveWaitsToWatchdogs(edits.filter((edit) => !isMoot(edit))));
  }

  /** Beside a watchdog, a longer confirm timeout never expires, and a shorter one keeps the watchdog from firing. */
  private leaveWaitsToWatchdogs(edits: Edits): Edits {
    // A watchdog that fires repeats messages, which is only worth it if a wait is what has to be cured.
    const isAboutWait = findExplainedEffect(this.trials.baseline.run.result.answer)?.column === 'outage';
    const watched = edits
      .filter((edit) => this.findPart(edit) === 'publisher_timeout')
      .map(({ entryName }) => entryName);
    return edits.flatMap((edit) => {
      const { key, direction, entryName, target, isWritten } = edit;
      if (key !== 'confirm_timeout' || direction !== 'higher' || !watched.includes(entryName)) return edit;
      if (!isWritten || !isAboutWait) return [];
      return {
        ...edit,
        changes: [{ path: target, value: 'never' }],
        label: `${key}: never`,
        instruction: `set ${key} of {name} to never`,
        lines: [{ place: 'clients', text: `remove the confirm timeout of "${entryName}"` }],
        milder: [],
      };
    });
  }

  /** Not every queue can be a quorum queue, and not every client has every setting. */
  private addValid(own: Edits, parts: Plan): Edits {
    const isValid = (edits: Edits): boolean => this.trials.apply(listChanges(this.arrange(edits))) !== null;
    const all = mergeEdits(own, ...parts);
    if (all.length === own.length || isValid(all)) return all;
    return parts.reduce(
      (valid, part) => (isValid(mergeEdits(valid, part)) ? mergeEdits(valid, part) : valid),
      own,
    );
  }

  /** The repair of one essential defect would hide the others. */
  private listOtherEssentials(edits: Edits): Edits {
    return this.preventions.filter(
      (each) => isEssential(each) && !edits.some(({ prevention }) => prevention === each.prevention),
    );
  }

  private listTransitional(edits: Edits): Edits {
    const needed = this.preventions
      .filter(({ target }) => edits.some((edit) => edit.target === target))
      .flatMap(({ prevention }) => (prevention && transitionalCompanions[prevention]) ?? []);
    return this.preventions.filter(({ prevention }) => prevention && needed.includes(prevention));
  }

  private listNeeded(edits: Edits): readonly SetupPart[] {
    const own = new Set(edits.flatMap((edit) => this.findPart(edit) ?? []));
    const needed = new Set(own);
    // A quorum queue on two nodes stops whichever of them fails.
    const isPair = this.meetsFailovers && this.trials.scenario.nodes.length === 2;
    if (isPair && edits.some(({ key }) => QUEUE_TYPE_KEYS.includes(key))) needed.add('odd_nodes');
    for (const part of needed) for (const other of companions[part] ?? []) needed.add(other);
    return [...needed].filter((part) => !own.has(part) || (this.meetsFailovers && part !== 'heartbeat'));
  }

  /** For each part, the edits of the same clients and queues, and of the consumers of those queues. */
  private listCompanions(edits: Edits): Plan {
    const { workloads } = this.trials.scenario;
    const concerns = ({ entryName }: Edit, other: Edit): boolean =>
      other.entryName === entryName ||
      workloads.some((each) => each.name === other.entryName && getWorkloadQueues(each).includes(entryName));
    const brings = (edit: Edit, part: SetupPart): boolean =>
      part !== this.findPart(edit) && this.listNeeded([edit]).includes(part);
    return setupParts.map((part) => {
      const bringing = edits.filter((edit) => brings(edit, part));
      return this.parts[part].filter((other) => bringing.some((edit) => concerns(edit, other)));
    });
  }

  /** In the order of the steps, and without the edits that others make pointless. */
  private arrange(edits: Edits): Edits {
    const grows = edits.some((edit) => this.findPart(edit) === 'odd_nodes');
    const covered = new Set(
      edits
        .filter(({ key }) => key === '' || key === 'republish_unconfirmed')
        .flatMap(({ changes }) => changes.slice(1).map(({ path }) => path)),
    );
    const rank = (edit: Edit): number => {
      const part = this.findPart(edit);
      if (part !== undefined) return setupParts.indexOf(part);
      if (edit.target === 'rabbitmq') return -3;
      // A dead-letter queue has to exist before consumers reject messages.
      if (edit.changes[0]?.path.endsWith('.+')) return -2;
      if (isCorrection(edit)) return -1;
      return isOfClients(edit) ? setupParts.length : setupParts.indexOf('republishing') - 1 / 2;
    };
    return (
      edits
        .filter(({ key, target }) => key === '' || !covered.has(target))
        // Their drawbacks are those of two nodes.
        .map((edit) => (grows && this.findPart(edit) ? { ...edit, drawback: undefined } : edit))
        .toSorted((a, b) => rank(a) - rank(b))
    );
  }

  /** After an OOM kill without an alarm, a little more load would bring the crash back, whatever else is changed. */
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
      .map((site) => createSettingEdit(site, `${Math.floor(safeguard.bytes / 1_000_000)}MB`));
    return mergeEdits(edits, watermarks);
  }
}

/** An outbox republishes by itself. */
function isLeftToOutbox({ key, entryName }: Edit, edits: Edits): boolean {
  return (
    key === 'republish_unconfirmed' &&
    edits.some((each) => each.key === 'buffer' && each.entryName === entryName)
  );
}
