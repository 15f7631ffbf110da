/** Runs scenario files as tests, and checks their expectations. */
import type { BrokenRun, FeatureOptions } from '../../runner/runner.ts';
import { applyStrict, applySurvives, toReaderOptions, type SetOptions } from '../../inputs/load-options.ts';
import { loadFiles } from '../../inputs/scenario-files.ts';
import { readPackageVersion } from '../../engine/package.ts';
import { checkCount } from '../../runs/check-count.ts';
import { Baseline, parseFailOn } from './baseline.ts';
import { parseTolerances } from './tolerance.ts';
import type { Problem } from '../../scenario/problem.ts';
import { findFiles } from './find-files.ts';
import { writeFileReport } from './report.ts';
import { runTests } from './run-tests.ts';
import { listSuiteFiles, planTests, SHARDS_MAX } from './test-plan.ts';
import type { SurvivalScope } from '../../scenario/results.ts';

export interface TestRequest extends SetOptions {
  /** Scenario files and folders; by default the folder `scenarios`. */
  readonly files?: readonly string[];
  /** Only scenarios whose file, name or cell has one of these texts. `*` and `?` are wildcards. */
  readonly grep?: readonly string[];
  /** Number of seeds of each scenario; by default the number in its file. */
  readonly seeds?: number;
  /** Also tries other fault lengths and seeds, like `--vary-faults`. */
  readonly varyFaults?: boolean;
  /** Makes every check strict, like `--strict`. */
  readonly strict?: boolean;
  /** Expects this of every scenario, like `--survives`. */
  readonly survives?: SurvivalScope | readonly SurvivalScope[];

  /** False skips the search for a fix, like `--no-remedies`. */
  readonly remedies?: boolean;
  /** Skips the rest when this many scenarios have not passed. */
  readonly bail?: number;
  /** Runs one part of the tests. `index` counts from 1. */
  readonly shard?: { readonly index: number; readonly of: number };
  readonly baseline?: {
    readonly file: string;
    /** Returns the new content of the file as `baseline`, instead of comparing with it. */
    readonly update?: boolean;
    /** As for `--tolerance`: `['5%', 'duplicated=3']`. */
    readonly tolerances?: readonly string[];
    /** Also fails if only a trace hash differs. */
    readonly exact?: boolean;
    /** With `changed`, any metric that moves fails too. The default is `worse`. */
    readonly failOn?: 'worse' | 'changed';
  };
}

export interface TestResult {
  readonly passed: boolean;
  /** The same as `files` in the output of `--reporter json`, which has more fields. */
  readonly files: readonly {
    readonly file: string;
    /** Reasons why the file cannot run. Such a file has no cases. */
    readonly problems: readonly Pick<Problem, 'file' | 'line' | 'column' | 'message'>[];
    readonly cases: readonly TestedCase[];
  }[];
  /** Remarks that concern no single case, such as runs that are missing from the baseline. */
  readonly notes: readonly string[];
  /** The scenarios and matrix cells that the baseline has, and that are gone. Absent if there are none. */
  readonly obsolete?: readonly { readonly file: string; readonly cell: string }[];
  /** With `baseline.update`, the text to write to the baseline file; otherwise null. */
  readonly baseline: string | null;
  readonly brokenRuns: readonly BrokenRun[];
}

/** One scenario, or one cell of a matrix, with all its seeds. */
interface TestedCase {
  readonly scenario: string;
  readonly matrix: { readonly [path: string]: string | number | boolean | null };
  readonly status: 'passed' | 'failed' | 'unknown' | 'refused' | 'defect' | 'skipped';
  readonly runs: readonly { readonly seed: number; readonly verdict: string; readonly trace_hash: string }[];
  /** What is wrong, with the first seed that shows it and the command that repeats that run. */
  readonly findings: readonly {
    readonly line: number;
    readonly message: string;
    readonly seed: number | null;
    readonly replay: string | null;
  }[];
  /** With a baseline, if anything moved: the columns of the scorecard that did. */
  readonly comparison?:
    | {
        readonly verdict: 'worse' | 'better' | 'changed';
        /** Present if another release wrote the baseline. */
        readonly other_model?: { readonly version: string | null } | undefined;
        /** Less work was processed, fewer faults met traffic, a flow was lost, or faults do more damage. */
        readonly shortfalls?: readonly { readonly kind: string; readonly text: string }[] | undefined;
        /** The problems of single services that have appeared or grown. */
        readonly problems?:
          | readonly { readonly kind: string; readonly service?: string | undefined; readonly text: string }[]
          | undefined;
        readonly columns: readonly {
          readonly column: string;
          readonly change: string;
          readonly text: string;
        }[];
      }
    | undefined;
  /** The scenario's guesses that can account for a failure. */
  readonly leading_guesses?: readonly string[] | undefined;
  /** The risks behind a failure, the most likely first. */
  readonly leading_risks?:
    | readonly {
        readonly text: string;
        readonly location: { readonly file: string; readonly line: number } | null;
      }[]
    | undefined;
  /** For a failure: the settings that differ from those of the baseline. Null stands for an absent one. */
  readonly changed_settings?:
    | readonly {
        readonly path: string;
        readonly was: string | null;
        readonly is: string | null;
        readonly line?: number | undefined;
      }[]
    | undefined;
  /** The edits by which it expects less than its baseline did. Absent if there are none. */
  readonly weakenings?: TestedCase['changed_settings'];
  /** Under `survives`: each added fault, with the command that reruns it. */
  readonly survival?:
    | {
        readonly cells: readonly {
          readonly fault: string;
          readonly node: string | null;
          readonly verdict: 'passed' | 'failed' | 'unknown';
          /** An accepted cell has the verdict `passed`. */
          readonly state?: 'passed' | 'accepted' | 'failed' | 'not_applied' | undefined;
          readonly failed_columns: readonly string[];
          readonly replay: string;
        }[];
      }
    | undefined;
  /** The nodes that no fault hit, the bindings that carried no message, and the settings that have no effect. */
  readonly coverage?:
    | {
        readonly spared_nodes: readonly string[];
        readonly gaps: readonly {
          readonly kind: string;
          readonly subject: string;
          readonly sentence: string;
          readonly allowed: boolean;
        }[];
      }
    | undefined;
  /** For a check that failed: the `expect` line with which it would pass. */
  readonly accept?: string | undefined;
  /** Expectations that were not judged, and what a pass rests on. */
  readonly notes: readonly string[];
}

/** Rejects with UsageError if no scenario is selected. An invalid file is part of the result. */
export async function test(request: TestRequest = {}, options?: FeatureOptions): Promise<TestResult> {
  const { seeds = null, bail = null, shard = null, grep: patterns = [] } = request;
  checkCount('seeds', seeds);
  checkCount('bail', bail);
  checkCount('shard.of', shard?.of, SHARDS_MAX);
  checkCount('shard.index', shard?.index, shard?.of);
  const load = applySurvives(
    applyStrict(toReaderOptions(request), request.strict === true),
    request.survives,
  );
  const remedies = request.remedies !== false;
  const loaded = loadFiles(findFiles(request.files ?? []), load);
  const planned = planTests(loaded, {
    seeds,
    patterns,
    shard,
    isPart: false,
    varyFaults: request.varyFaults === true,
  });
  const baseline = loadBaseline(request);
  const { files, brokenRuns } = await runTests(planned, { load, bail, baseline, remedies }, options);
  const {
    notes = [],
    text = null,
    obsolete,
  } = baseline?.close(
    files,
    shard === null && patterns.length === 0,
    listSuiteFiles(loaded, { patterns, shard }),
  ) ?? {};
  const passed =
    obsolete === undefined &&
    files.every(
      ({ problems, cases }) => problems.length === 0 && cases.every(({ status }) => status === 'passed'),
    );
  return {
    passed,
    files: files.map(writeFileReport),
    notes,
    ...(obsolete && { obsolete }),
    baseline: text,
    brokenRuns,
  };
}

function loadBaseline({ baseline }: TestRequest): Baseline | null {
  if (baseline === undefined) return null;
  const { file, update = false, exact = false, tolerances = [] } = baseline;
  const failOn = parseFailOn(baseline.failOn ?? null, exact);
  return new Baseline(
    { file, update, exact, failOn, tolerances: parseTolerances(tolerances) },
    readPackageVersion(),
  );
}
