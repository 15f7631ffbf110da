/** Demonstrates hazards with the built-in scenarios, and lists the hazards that have none. */
import type { GalleryReport, HazardDemo } from '../../output/report-data/gallery.ts';
import { type Hazard, hazards, lookUp, UnknownRuleError } from '../../catalog/rules/registry.ts';
import { notShown } from '../../catalog/rules/rule-status.ts';
import { readPackageVersion } from '../../engine/package.ts';
import { formatReplayCommand } from '../../engine/replay.ts';
import { checkCount } from '../../runs/check-count.ts';
import type { RunJob } from '../../runner/job.ts';
import { type Rounds, runEach } from '../../runner/rounds.ts';
import {
  type BrokenRun,
  type CommandOptions,
  type FeatureOptions,
  runFeature,
  type Session,
} from '../../runner/runner.ts';
import { sketchRuns } from '../../runner/sketch-runs.ts';
import type { Scenario } from '../../scenario/model.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import { describeGallery } from './document.ts';
import { type HazardDemoFile, readHazardDemoFiles } from './hazard-demos.ts';
import { runHazardDemo, countSeeds } from './run-hazard-demo.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';

export const GALLERY_SEEDS_MAX = 10_000;

export interface GalleryRequest {
  /** Hazard ids such as `HAZ-8`; all hazards by default. */
  readonly hazards?: readonly string[] | undefined;
  /** Seeds for each configuration; by default 8, or more for an intermittent hazard. */
  readonly seeds?: number | undefined;
}

export interface GalleryResult {
  /** True if each hazard occurred in exactly the configurations in which it is expected. */
  readonly passed: boolean;
  /** `demos` has an entry for each hazard; `missing` lists the hazards without a scenario. */
  readonly data: GalleryReport;
  /** The first internal error of each hazard that has one. These hazards are missing from `demos`. */
  readonly brokenRuns: readonly BrokenRun[];
  /** Renders the page that `--report` writes. It repeats one run of each hazard. */
  report(options?: CommandOptions): Promise<string>;
}

/** Rejects with UsageError for an unknown hazard. */
export function gallery(request: GalleryRequest = {}, options?: FeatureOptions): Promise<GalleryResult> {
  return runFeature((session) => demonstrate(request, session), options);
}

interface GalleryJob extends RunJob {
  readonly demo: HazardDemoFile;
  readonly isLastOfDemo: boolean;
}

function* demonstrate(
  { hazards: asked = [], seeds }: GalleryRequest,
  session: Session,
): Rounds<GalleryResult> {
  checkCount('seeds', seeds, GALLERY_SEEDS_MAX);
  const wanted = asked.map(normaliseHazardId);
  const files = readHazardDemoFiles(wanted);
  const demos: HazardDemo[] = [];
  const broken = new Map<HazardDemoFile, BrokenRun>();
  const examples = new Map<string, Scenario>();
  let runs: ScenarioRun[] = [];
  let failed = 0;
  const total = files
    .flatMap(({ cells }) => cells)
    .reduce((sum, cell) => sum + countSeeds(cell, seeds ?? null), 0);
  session.announce({ total, status: () => `${failed} failed` });
  yield* runEach(listJobs(files, seeds ?? null), {
    getRerun:
      ({ demo, scenario: { matrix }, seed }) =>
      (file = demo.file) =>
        formatReplayCommand({ file, seed, matrix, overrides: [], allowUnmodelled: false }),
    onOutcome: (outcome, { demo, scenario, seed, isLastOfDemo }) => {
      if (outcome.kind === 'refused') throw outcome.error;
      if (outcome.kind === 'ended' && outcome.run.judgement.hazard === true && !examples.has(demo.hazard))
        examples.set(demo.hazard, { ...scenario, seed });
      if (outcome.kind === 'ended') runs.push(outcome.run);
      else if (!broken.has(demo)) broken.set(demo, session.brokenRuns.at(-1)!);
      if (outcome.kind !== 'ended' || outcome.run.result.verdict !== 'passed') failed += 1;
      if (!isLastOfDemo) return;
      if (!broken.has(demo)) demos.push(runHazardDemo(demo, seeds ?? null, () => runs.shift()!));
      runs = [];
    },
  });
  const missing = findMissingHazards(files, wanted);
  const data = { version: readPackageVersion(), demos, missing };
  return {
    passed: broken.size + missing.length === 0 && demos.every(({ held }) => held),
    data,
    brokenRuns: [...broken.values()],
    report: (options) => renderGalleryPage(data, examples, options),
  };
}

/** `examples` has the first run in which each hazard occurred. */
async function renderGalleryPage(
  data: GalleryReport,
  examples: ReadonlyMap<string, Scenario>,
  options?: FeatureOptions,
): Promise<string> {
  const { renderPage } = await import('../../../reports/page/render-page.ts');
  const { drawGallery } = await import('./figures.ts');
  const sketches = await sketchRuns([...examples.values()], options);
  const byHazard = Object.fromEntries([...examples.keys()].map((id, nth) => [id, sketches[nth]!]));
  return renderPage(describeGallery(data), drawGallery(data, byHazard));
}

function* listJobs(files: readonly HazardDemoFile[], seeds: number | null): Iterable<GalleryJob> {
  for (const demo of files)
    for (const scenario of demo.cells) {
      const count = countSeeds(scenario, seeds);
      for (let nth = 0; nth < count; nth++) {
        const isLastOfDemo = scenario === demo.cells.at(-1) && nth === count - 1;
        yield { demo, scenario, seed: scenario.seed + nth, isLastOfDemo };
      }
    }
}

/** Normalizes a hazard id that was written loosely, such as `haz8`. Throws UsageError. */
function normaliseHazardId(written: string): string {
  try {
    const found = lookUp(written);
    if ('chapter' in found)
      throw new UsageError(`${found.id} is a rule, not a hazard`, `see: watership explain ${found.id}`);
    return found.id;
  } catch (error) {
    if (!(error instanceof UnknownRuleError)) throw error;
    const hints = error.suggestions.filter((id) => id.startsWith('HAZ'));
    const hint = hints.length > 0 ? `did you mean ${hints.join(', ')}?` : 'hazard ids look like HAZ-8';
    throw new UsageError(`unknown hazard "${written}"`, hint);
  }
}

/** A hazard that no scenario can demonstrate counts as missing only if it was asked for by name. */
function findMissingHazards(files: readonly HazardDemoFile[], wanted: readonly string[]): readonly Hazard[] {
  const shown = new Set(files.map(({ hazard }) => hazard));
  return hazards.filter(({ id }) =>
    notShown.has(id) ? wanted.includes(id) : !shown.has(id) && (wanted.length === 0 || wanted.includes(id)),
  );
}
