/** What `check` found in projects, manifests and scenario files. */
import {
  type Blocks,
  code,
  column,
  paragraph,
  section,
  strong,
  table,
  tint,
} from '../../output/document/blocks.ts';
import type { Inline } from '../../output/document/document.ts';
import { SEVERITY_TONES } from '../../output/document/tone.ts';
import { chooseVerb, formatCounted, list, quote } from '../../text/phrases.ts';
import type { CheckedManifests } from './check-manifests.ts';
import type { CheckedProject } from './check-project.ts';
import type { CheckedFile } from './check.ts';
import type { DeploymentFailures } from './judge-deployments.ts';
import type { SharedFinding } from './shared-findings.ts';
import { isRisk, type StaticFinding } from './static-findings.ts';

const UNSEEN =
  'Not checked: clients and queues that were not recognised in these files. "watership audit" lists what it read, and simulates failures.';

const LOCATIONS_MAX = 10;

export interface CheckView {
  /** What passes gets a line, too, and so do notes. */
  readonly listsOk: boolean;
}

/** Says why the check failed and what to do; empty if the deployment files passed. */
export function describeFailures({ critical, unread }: DeploymentFailures): Blocks {
  const [first, ...others] = unread.filter((file) => file !== null);
  const files = others.length === 0 ? first : `${first} and ${formatCounted(others.length, 'other file')}`;
  const sentences = [
    critical.length > 0 &&
      'The deployment has critical risks. Fix each one that is marked "critical", or gate with "watership audit --accept FILE" to accept it.',
    unread.length > 0 &&
      `Not everything could be read${files === undefined ? '' : `: ${files}`}. Supply what the caveats name, or check only the files that can be read.`,
  ].filter((sentence) => sentence !== false);
  return sentences.length > 0 && paragraph([tint('bad', 'FAILED'), `  ${sentences.join(' ')}`]);
}

export function describeProject(project: CheckedProject, { listsOk }: CheckView): Blocks {
  return [
    project.mistakes.map((each) => describeFinding(each, project.clusters.length > 1)),
    listsOk && project.clusters.map(describeCluster),
  ];
}

function describeCluster({ name, file, isClean, isReadInFull }: CheckedProject['clusters'][number]): Blocks {
  if (!isReadInFull) return describeIncomplete(file, name);
  return isClean && describeOk(file, `no warnings for "${name}"`);
}

function describeIncomplete(file: string, name: string): Blocks {
  return paragraph([tint('unsure', 'incomplete'), `  ${file}  "${name}" could not be read in full`]);
}

export function listProjectCaveats(project: CheckedProject): readonly string[] {
  const all = [...project.clusters.flatMap(({ findings }) => findings), ...project.skipped];
  const caveats = all
    .filter(({ status }) => status === 'skipped')
    .map(({ location, message }) =>
      location === null ? message : `${location.file}:${location.line}: ${message}`,
    );
  return project.clusters.length === 0 ? caveats : [...caveats, UNSEEN];
}

function describeFinding(
  { severity, title, locations, clusters, message, fix }: SharedFinding,
  namesClusters: boolean,
): Blocks {
  const places = locations.slice(0, LOCATIONS_MAX).map(({ file, line }) => `${file}:${line}`);
  const rest = locations.length - places.length;
  return section(
    { tag: { text: severity, tone: SEVERITY_TONES[severity] }, title },
    places.length > 0 && code([...places, ...(rest > 0 ? [`and ${formatCounted(rest, 'more line')}`] : [])]),
    namesClusters &&
      paragraph(`In ${chooseVerb(clusters, 'deployment', 'deployments')} ${list(clusters.map(quote))}.`),
    paragraph(message),
    fix && [paragraph(fix.summary), code(markChanges(fix.lines.map(({ text }) => text)))],
  );
}

export function describePods(pods: CheckedManifests['clusters'][number], view: CheckView): Blocks {
  const { file, name, replicas, isChecked, isReadInFull } = pods;

  // Unlike a warning about a scenario, this one is about the real cluster.
  const isClean = pods.warnings.length === 0 && !pods.risks.some(({ severity }) => severity === 'critical');
  return [
    describeSuspicions(pods),
    describeRisks(pods.risks, view.listsOk),
    isChecked && !isReadInFull && describeIncomplete(file, name),
    isReadInFull &&
      isClean &&
      describePassed(file, `${formatCounted(replicas, 'pod')} of ${name}`, pods, view),
  ];
}

export function describeFile(
  checked: Exclude<CheckedFile, { readonly error: unknown }>,
  view: CheckView,
): Blocks {
  const runs = checked.scenarios.reduce((sum, { seeds }) => sum + (seeds ?? 1), 0);
  return [
    describeSuspicions(checked),
    describeRisks(checked.risks, view.listsOk),
    describePassed(checked.file, formatCounted(runs, 'run'), checked, view),
  ];
}

function describeSuspicions({ findings }: Pick<CheckedFile, 'findings'>): Blocks {
  return findings.map(({ file, line, severity, sentences, changes }) => {
    const texts = [
      ...sentences.map((sentence, nth): Inline =>
        nth === 0 ? [tint(SEVERITY_TONES[severity], severity), `: ${sentence}.`] : `${sentence}.`,
      ),
      ...markChanges(changes),
    ];
    const rows = texts.map((text, nth) => [nth === 0 ? [strong(`${file}:${line}`)] : '', text]);
    return table([column('text'), column('text')], rows);
  });
}

function describeRisks(risks: readonly StaticFinding[], listsNotes: boolean): Blocks {
  return risks
    .filter((risk) => listsNotes || isRisk(risk))
    .map(({ location, severity, title, kind, fix }) =>
      table(
        [column('text'), column('text')],
        [
          [
            location ? [strong(`${location.file}:${location.line}`)] : '',
            [tint(SEVERITY_TONES[severity], severity), `: ${title} (${kind}).`],
          ],
          ...markChanges(fix === null || severity === 'info' ? [] : [fix.summary]).map((text) => ['', text]),
        ],
      ),
    );
}

function markChanges(lines: readonly string[]): readonly Inline[] {
  return lines.map((text, nth) => [nth === 0 ? '→ ' : '  ', tint('good', text)]);
}

function describePassed(
  file: string,
  what: string,
  { findings }: Pick<CheckedFile, 'findings'>,
  { listsOk }: CheckView,
): Blocks {
  return listsOk && findings.length === 0 && describeOk(file, what);
}

function describeOk(file: string, what: string): Blocks {
  return paragraph([tint('good', 'ok'), `  ${file}  ${what}`]);
}
