/** Checks that an excerpt of a log states nothing that the whole log does not. */
import { readdirSync, readFileSync } from 'node:fs';
import { reconstructIncident } from '../../sim/tools/incident/reconstruction.ts';
import { realNames } from '../../sim/tools/incident/diagnoses/aliases.ts';
import { Collector } from '../../sim/tools/incident/diagnoses/collector.ts';
import type { Diagnosis } from '../../sim/tools/incident/diagnoses/diagnosis.ts';
import { collectFacts, type LoggedFact } from '../../sim/tools/incident/evidence/evidence.ts';
import { examine } from '../../sim/tools/incident/examination.ts';
import { chooseHeadline } from '../../sim/tools/incident/answer/headline.ts';
import { LogBook } from '../../sim/tools/incident/logs/log-book.ts';
import type { RandomStream } from '../../sim/kernel/random.ts';

export interface LogSet {
  readonly name: string;
  /** The lines of each file, by its name. */
  readonly files: ReadonlyMap<string, readonly string[]>;
}

export interface CutResult {
  /** `mq1.log:10-42`, for each file. */
  readonly ranges: readonly string[];
  readonly statements: number;
  readonly isHealthy: boolean;
  readonly violations: readonly string[];
}

/** The logs of real brokers that the tests have. `root` is the folder of the repository. */
export function readRecordedLogs(root: string): readonly LogSet[] {
  const read = (folder: string): readonly (readonly [name: string, text: string])[] =>
    readdirSync(`${root}/${folder}`)
      .filter((name) => name.endsWith('.txt'))
      .map((name) => [name, readFileSync(`${root}/${folder}/${name}`, 'utf8')]);
  const sections = read('test/tools/incident/diagnoses/recorded').flatMap(([name, text]) =>
    text
      .split(/^==> /m)
      .slice(1)
      .map(
        (section) =>
          [`${name} ${section.split(' <==')[0]}`, section.slice(section.indexOf('\n') + 1)] as const,
      ),
  );
  return [...read('test/tools/incident/logs/real'), ...sections].map(([name, text]) => ({
    name,
    files: new Map([['broker.txt', text.trimEnd().split('\n')]]),
  }));
}

function analyze(files: LogSet['files']) {
  const collector = new Collector();
  const book = new LogBook({
    isWanted: () => true,
    assumedOffsetMinutes: null,
    eventsMax: 1_000_000,
    listener: (entry) => collector.add(entry),
  });
  for (const [name, lines] of files) {
    const reader = book.file(name);
    for (const line of lines) reader.add(line);
    reader.end();
  }
  collector.end();
  const logs = book.close();
  const windows = [{ fromMs: -Infinity, toMs: Infinity }];
  const examination = examine(
    { logs, collector, windows },
    reconstructIncident(logs, null, windows),
    realNames,
  );
  return { logs, collector, examination, facts: collectFacts(logs) };
}

type Analysis = ReturnType<typeof analyze>;

/** These say where the excerpt ends, which the whole log cannot contradict. */
const aboutTheEnd = new Set(['startup_incomplete', 'waiting_for_peers']);
/** Without some of its lines, the one entry reads as the other, which is true of it too. */
const generalForms: Readonly<Record<string, string>> = {
  closed_before_login: 'abrupt_disconnects',
  permission_denied: 'access_denied',
};
/** An excerpt can begin this far into an entry, and processes log slightly out of order. */
const entryLinesMax = 150;

/** Returns the check of one random cut: a range of lines from some of the files. */
export function prepareCuts({ files }: LogSet): (random: RandomStream) => CutResult {
  const whole = analyze(files);
  const isHealthy = chooseHeadline(whole.examination).kind === 'nothing';
  return (random) => {
    const all = [...files].filter(([, lines]) => lines.length > 0);
    const certain = random.integer(all.length);
    const ranges = all
      .filter((_, nth) => nth === certain || random.chance(0.6))
      .map(([name, lines]) => {
        const [from = 0, to = 0] = [random.integer(lines.length), random.integer(lines.length)].toSorted(
          (a, b) => a - b,
        );
        return { name, from, lines: lines.slice(from, to + 1) };
      });
    const cut = analyze(new Map(ranges.map(({ name, lines }) => [name, lines])));
    const toWhole = (file: string, line: number): number =>
      line + ranges.find(({ name }) => name === file)!.from;
    const diagnoses = cut.examination.diagnoses.filter(({ signature }) => !aboutTheEnd.has(signature.kind));
    // A healthy first node also fails to find its peers, until they come. An excerpt can end before that.
    const isAlarmed =
      cut.examination.reconstruction.incident !== null ||
      diagnoses.some(({ severity, signature }) => severity !== 'info' && signature.onlyIfUnresolved !== true);
    return {
      ranges: ranges.map(({ name, from, lines }) => `${name}:${from + 1}-${from + lines.length}`),
      statements: cut.facts.length + diagnoses.length,
      isHealthy,
      violations: [
        ...cut.facts
          .filter((fact) => !containsFact(whole, { ...fact, line: toWhole(fact.file, fact.line) }, cut))
          .map(
            ({ node, kind, peer, file, line }) => `${node} ${kind} ${peer} at ${file}:${toWhole(file, line)}`,
          ),
        ...diagnoses.filter((each) => !containsDiagnosis(whole, each, toWhole)).map(({ summary }) => summary),
        ...(isHealthy && isAlarmed ? [`healthy, but: ${chooseHeadline(cut.examination).sentence}`] : []),
      ],
    };
  };
}

/** Answers name a node by its host. An excerpt may have only the data directory, whose name can differ before the @. */
const readHost = (node: string): string => node.slice(node.indexOf('@'));

function containsFact(whole: Analysis, fact: LoggedFact, cut: Analysis): boolean {
  const isNamed = !cut.logs.unnamed.has(fact.node) && !whole.logs.unnamed.has(fact.node);
  return whole.facts.some(
    (other) =>
      other.kind === fact.kind &&
      other.peer === fact.peer &&
      (fact.detail === '' || other.detail === fact.detail) &&
      (!isNamed || readHost(other.node) === readHost(fact.node) || whole.logs.unnamed.has(other.node)) &&
      other.file === fact.file &&
      other.line === fact.line &&
      fact.fromMs <= other.fromMs &&
      other.toMs <= fact.toMs,
  );
}

/** The whole log must have the problem at that line. A cut-off entry may give a more general form of it. */
function containsDiagnosis(
  { collector }: Analysis,
  { signature, evidence }: Diagnosis,
  toWhole: (file: string, line: number) => number,
): boolean {
  const isGeneral = signature.variant !== undefined || signature.isFallback === true;
  return evidence.every(({ file, line: own }) => {
    const line = toWhole(file, own);
    return [...collector.sources]
      .filter(([source]) => source.file === file)
      .flatMap(([, { signatures }]) => [...signatures.values()])
      .filter(
        (other) =>
          isGeneral || [other.signature.kind, generalForms[other.signature.kind]].includes(signature.kind),
      )
      .some(({ tally }) =>
        tally.bursts.some(
          ({ first, last }) =>
            Math.min(first.line, last.line) - entryLinesMax <= line &&
            line <= Math.max(first.line, last.line) + entryLinesMax,
        ),
      );
  });
}
