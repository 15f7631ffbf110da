/** Writes the logs of a simulated run, reads them, and compares the faults that were found with those of the run. */
import type { Journal } from '../../sim/kernel/journal.ts';
import { LogBook } from '../../sim/tools/incident/logs/log-book.ts';
import * as records from '../../sim/world/records/cluster.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { NodeLogs } from '../../sim/tools/conform/export/node-logs.ts';
import type { InferredFault } from '../../sim/tools/incident/faults/fault.ts';
import { buildFaultRows } from '../../sim/tools/incident/faults/fault-rows.ts';
import { deriveFindings } from '../../sim/tools/incident/faults/findings.ts';
import { createNameShortener } from '../../sim/tools/incident/node-names.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { watchNodes } from '../../sim/tools/adapters/events/node-events.ts';

export interface ReadBack {
  readonly right: readonly string[];
  readonly missed: readonly string[];
  readonly invented: readonly string[];
}

/** A fault in words that are the same for the run and for the answer, with its time in seconds. */
interface Named {
  readonly what: string;
  readonly atS: number;
}

interface Found extends Named {
  /** The fault, and the other explanations that the answer names. */
  readonly fits: readonly string[];
  /** The answer's own range for the beginning of the fault. */
  readonly earliestS: number;
  readonly latestS: number;
}

const originMs = Date.UTC(2026, 0, 1);
/** A fault began in the answer's own range, give or take this time. */
const apartS = 1;

/** The lines that each node logs in a run. */
export function simulateLogs(scenario: Scenario, truth?: Truth): ReadonlyMap<string, readonly string[]> {
  const lines = new Map(scenario.nodes.map(({ name }) => [name, [] as string[]]));
  const logs = new NodeLogs(scenario, (node, line) => void lines.get(node)?.push(line));

  simulate(scenario, {
    onJournal: (journal, history) => {
      watchNodes({ scenario, journal, history }, (event) => logs.add(event));
      truth?.listen(journal);
    },
  });
  logs.end();
  return lines;
}

export function readBack(scenario: Scenario): ReadBack {
  const truth = new Truth(scenario.nodes.length);
  const left = foundIn(simulateLogs(scenario, truth), scenario);
  const right: string[] = [];
  const missed: string[] = [];
  for (const { what, atS } of truth.faults()) {
    const at = left.findIndex(
      (found) => found.fits.includes(what) && atS > found.earliestS - apartS && atS < found.latestS + apartS,
    );
    if (at < 0) missed.push(`${what} @${atS.toFixed(1)}`);
    else right.push(left.splice(at, 1)[0]!.what);
  }
  return { right, missed, invented: left.map(({ what, atS }) => `${what} @${atS.toFixed(1)}`) };
}

function foundIn(lines: ReadonlyMap<string, readonly string[]>, { netTicktimeUs }: Scenario): Found[] {
  const book = new LogBook({ isWanted: () => true, assumedOffsetMinutes: null, eventsMax: 1_000_000 });
  for (const [node, its] of lines) {
    const reader = book.file(`rabbit@${node}.log`);
    for (const line of its) reader.add(line);
    reader.end();
  }
  const logs = book.close();
  const short = createNameShortener(logs.members);
  return deriveFindings(logs, netTicktimeUs / 1_000).faults.flatMap((fault) =>
    buildFaultRows(fault, short).map((row) => ({
      what: words(row),
      fits: [words(row), ...otherWords(fault, short)],
      atS: toSeconds(fault.atMs),
      earliestS: toSeconds(fault.earliestMs),
      latestS: toSeconds(fault.latestMs),
    })),
  );
}

function otherWords(
  { instead, node, links }: InferredFault,
  short: (name: string) => string,
): readonly string[] {
  if (instead === 'power_off') return [`power_off ${short(node)}`];
  if (instead !== 'cut_one_way') return [];
  return links.flatMap(({ pair: [a, b] }) => [
    `cut_one_way ${short(a)} ${short(b)}`,
    `cut_one_way ${short(b)} ${short(a)}`,
  ]);
}

const toSeconds = (ms: number): number => (ms - originMs) / 1_000;

function words(row: Readonly<Record<string, unknown>>): string {
  const { partition, cut, cut_one_way: way, reset, rabbitmqctl, on } = row;
  if (Array.isArray(reset)) return `reset ${ordered(reset as string[])}`;
  if (Array.isArray(partition)) return sides((partition as string[][]).map((side) => side.join(' ')));
  if (Array.isArray(cut)) return `cut ${ordered(cut as string[])}`;
  if (Array.isArray(way)) return `cut_one_way ${way.join(' ')}`;
  if (typeof rabbitmqctl === 'string') return `${rabbitmqctl} ${String(on)}`;
  const verb = Object.keys(row).find((key) => !['at', 'until'].includes(key)) ?? '';
  return `${verb} ${typeof row[verb] === 'string' ? row[verb] : JSON.stringify(row[verb])}`;
}

const ordered = (names: readonly string[]): string => names.toSorted().join(' ');

const sides = (groups: readonly string[]): string =>
  `partition ${groups
    .map((side) => side.split(' ').toSorted().join(' '))
    .toSorted()
    .join(' | ')}`;

/** The faults of a run that leave lines in a log. A cut that ends before anyone notices leaves none. */
class Truth {
  private readonly found: Named[] = [];
  private readonly steps = new Map<number, Named>();
  private readonly noticed = new Set<number>();
  private readonly out = new Map<string, string>();
  /** The nodes whose VM has ended or is frozen, so that they log nothing. */
  private readonly silent = new Set<string>();
  /** By node. Without a peer that logs it, only the next start shows that a node has died. */
  private readonly unseenKills = new Map<string, Named>();

  constructor(private readonly nodes: number) {}

  listen(journal: Journal): void {
    journal.on(records.alarmSet, ({ timeUs, node, resource }) =>
      this.found.push({ what: `fill_${journal.text(resource)} ${journal.text(node)}`, atS: timeUs / 1e6 }),
    );
    journal.on(records.memberForgotten, ({ timeUs, node, by }) =>
      this.found.push({
        what: `forget_cluster_node rabbit@${journal.text(node)} ${journal.text(by)}`,
        atS: timeUs / 1e6,
      }),
    );
    journal.on(records.faultBegan, ({ timeUs, fault, label }) =>
      this.steps.set(fault, { what: journal.text(label), atS: timeUs / 1e6 }),
    );
    journal.on(records.nodedown, ({ because }) => void this.noticed.add(because));
    journal.on(records.outageBegan, ({ timeUs, number, node, kind }) => {
      const verb = verbs[journal.text(kind)];
      const name = journal.text(node);
      this.out.set(name, journal.text(kind));
      if (verb !== undefined) this.found.push({ what: `${verb} ${name}`, atS: timeUs / 1e6 });
      const peersSilent = this.silent.size - (this.silent.has(name) ? 1 : 0);
      if (verb === 'kill' && peersSilent === this.nodes - 1) this.unseenKills.set(name, this.found.at(-1)!);
      if (journal.text(kind) === 'frozen')
        this.steps.set(number, { what: `frozen ${name}`, atS: timeUs / 1e6 });
    });
    journal.on(records.nodeState, ({ timeUs, node, state, why }) => {
      const name = journal.text(node);
      const kind = this.out.get(name);
      if (['down', 'frozen'].includes(journal.text(state))) this.silent.add(name);
      else {
        this.silent.delete(name);
        this.unseenKills.delete(name);
      }
      // A hook of Kubernetes stops the application, and then the VM ends.
      if (journal.text(state) === 'down' && journal.text(why) === 'stop' && kind === 'app_stopped') {
        const at = this.found.findLastIndex(({ what }) => what === `stop_app ${name}`);
        this.found[at] = { ...this.found[at]!, what: `stop ${name}` };
        this.out.set(name, 'stopped');
      }
      if (journal.text(state) !== 'booting' || timeUs === 0 || kind === undefined) return;
      if (kind !== 'paused' && kind !== 'autoheal')
        this.found.push({
          what: `${['app_stopped', 'reset', 'joined'].includes(kind) ? 'start_app' : 'start'} ${name}`,
          atS: timeUs / 1e6,
        });
    });
  }

  faults(): readonly Named[] {
    const ofLinks = [...this.steps].flatMap(([number, { what, atS }]) => {
      const [, one = '', other = ''] = /^reset the connection between (\S+) and (\S+)/.exec(what) ?? [];
      if (one !== '') return [{ what: `reset ${[one, other].toSorted().join(' ')}`, atS }];
      if (!this.noticed.has(number)) return [];
      const [, groups] = /^partition: (.*?)(?: for [\d.]+ \w+)?$/.exec(what) ?? [];
      if (groups !== undefined) return [{ what: sides(groups.split(' | ')), atS }];
      const [, a = '', b = ''] = /^cut the link between (\S+) and (\S+)/.exec(what) ?? [];
      if (a !== '' && this.nodes === 2) return [{ what: sides([a, b]), atS }];
      if (a !== '') return [{ what: `cut ${[a, b].toSorted().join(' ')}`, atS }];
      const [, from = '', to = ''] = /^cut the way from (\S+) to (\S+)/.exec(what) ?? [];
      if (from !== '') return [{ what: `cut_one_way ${from} ${to}`, atS }];
      const [, frozen] = /^frozen (\S+)/.exec(what) ?? [];
      if (frozen !== undefined) return [{ what: `freeze ${frozen}`, atS }];
      return /^(?:kill|power|stop|frozen|freeze)/.test(what) ? [] : [{ what: `? ${what}`, atS }];
    });
    const unseen = new Set(this.unseenKills.values());
    return [...this.found.filter((fault) => !unseen.has(fault)), ...ofLinks].toSorted(
      (a, b) => a.atS - b.atS,
    );
  }
}

const verbs: Readonly<Record<string, string>> = {
  killed: 'kill',
  powered_off: 'power_off',
  stopped: 'stop',
  app_stopped: 'stop_app',
};
