/** The table of the claims: in which releases each holds, and on which real broker it was recorded. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { versions } from '../../sim/catalog/versions/versions.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { loadFile } from '../../sim/scenario/load.ts';
import { ScenarioError } from '../../sim/scenario/problem.ts';
import { asRecording } from '../../sim/tools/conform/conformance/recording.ts';
import { listClaimFiles, locateRecording, UNRECORDED_CLAIMS } from './claims.ts';

export const CLAIMS_PAGE = 'docs/reference/ha-semantics.md';

const SEEDS = [1, 2, 3];
const RELEASES = versions.map(({ name }) => name);

/** The headings of the groups, by folder. */
const GROUPS: Readonly<Record<string, string>> = {
  '1-cluster': 'The cluster',
  '2-placement': 'Placement',
  '3-synchronisation': 'Synchronisation',
  '4-promotion': 'Promotion',
  '5-clients': 'Clients in a failover',
  '6-detection': 'Failure detection',
  '7-split-brain': 'Split-brain',
  '8-pausing': 'Pausing',
  '9-quorum-and-khepri': 'Quorum queues and Khepri',
};

export function fillClaimsTable(text: string): string {
  return text.replace(/^<!-- claims table -->\n[\s\S]*?^<!-- end -->/m, () => {
    const folders = [...new Set(listClaimFiles().map((file) => path.posix.dirname(file)))];
    return ['<!-- claims table -->', ...folders.map(formatGroup), '<!-- end -->'].join('\n\n');
  });
}

function formatGroup(folder: string): string {
  const name = path.posix.basename(folder);
  const rows = listClaimFiles()
    .filter((file) => file.startsWith(`${folder}/`))
    .map(formatRow);
  return [
    `## ${GROUPS[name] ?? name}`,
    '',
    '| Claim | Holds in | Recorded on |',
    '|---|---|---|',
    ...rows,
  ].join('\n');
}

function formatRow(file: string): string {
  const holding = formatReleases(RELEASES.filter((release) => holdsIn(file, release)));
  return `| [${loadFile(file)[0]!.description}](../../${file}) | ${holding} | ${formatBrokers(file)} |`;
}

function formatBrokers(file: string): string {
  const reason = UNRECORDED_CLAIMS.get(file);
  if (reason !== undefined) return `none: ${reason}`;
  const brokers = loadFile(file).map((cell) => {
    const { broker } = asRecording(JSON.parse(readFileSync(locateRecording(cell), 'utf8')));
    return /[\d.]+/.exec(broker)![0];
  });
  return [...new Set(brokers)].join(', ');
}

/** Only the written expectations count: without mirrors, a fault may miss the traffic and still show the claim. */
function holdsIn(file: string, release: string): boolean {
  try {
    return loadFile(file, { overrides: [['rabbitmq', `"${release}"`]] }).every((cell) =>
      SEEDS.every((seed) =>
        simulate(cell, { seed }).judgement.checked.every(
          ({ held, impliedBy }) => held || impliedBy !== undefined,
        ),
      ),
    );
  } catch (error) {
    // The release refuses the scenario.
    if (error instanceof ScenarioError) return false;
    throw error;
  }
}

/** Neighbouring releases become a range: `3.10 to 3.13, 4.2`. */
function formatReleases(holding: readonly string[]): string {
  const has = (nth: number): boolean => holding.includes(RELEASES[nth] ?? '');
  const firsts = RELEASES.filter((_, nth) => has(nth) && !has(nth - 1));
  const lasts = RELEASES.filter((_, nth) => has(nth) && !has(nth + 1));
  return firsts.map((first, nth) => (first === lasts[nth] ? first : `${first} to ${lasts[nth]}`)).join(', ');
}
