/** The findings of one case, each at its place in the file. A failure is kept once for all its seeds. */
import { type CheckedExpectation, listCheckedColumns } from '../../analysis/result/checked-expectation.ts';
import { isKnownGap } from '../../scenario/results.ts';
import type { Failure } from '../../analysis/result/result.ts';
import type { ExpectationPlaces } from '../../scenario/queries/expectation-place.ts';
import type { SurvivalCheck } from '../survival/index.ts';
import { addFinding, type TestFinding } from './report.ts';
import { describeVariation, type VariedRun } from '../run/index.ts';

/** A seed of the scenario as it is written, a variation, an added fault, or null for the whole set of seeds. */
type FindingRun = number | VariedRun | { readonly seed: number; readonly fault: string } | null;

type WeighedCheck = Pick<CheckedExpectation, 'path' | 'impliedBy' | 'column' | 'service'>;

export class CaseFindings {
  private readonly findings = new Map<string, TestFinding>();
  /** The first of the heaviest failures. The summary explains its run. */
  private lead: { readonly id: string; readonly weight: number } | undefined;

  constructor(
    private readonly getPlaces: () => ExpectationPlaces,
    private readonly replay: (seed: number, fault?: string) => string,
  ) {}

  /** In the order of the file, with the failures of `survives`. Unless a cell is explained, the lead comes first. */
  list(gridFailures: ReturnType<SurvivalCheck['listFailures']> = [], explainsCell = false): TestFinding[] {
    const ofGrid = gridFailures.map(({ run, sentence, subject, workload, ...failure }): TestFinding => ({
      kind: 'expectation',
      line: failure.line,
      column: this.getPlaces().findColumn(failure.line, []),
      excerpt: this.getPlaces().getText(failure.line),
      message: sentence?.replace(/\.$/, '') ?? formatFailureMessage(failure),
      ...(subject !== undefined && { subject }),
      ...(failure.gap !== undefined && { gap: failure.gap }),
      ...(run && { fault: run.fault }),
      ...(workload !== undefined && { workload }),
      seed: null,
      seeds: 1,
      replay: run && this.replay(run.seed, run.fault),
    }));
    const lead = explainsCell ? undefined : this.findings.get(this.lead?.id ?? '');
    return [...this.findings.values(), ...ofGrid].toSorted(
      (a, b) => Number(b === lead) - Number(a === lead) || compareByPlace(a, b),
    );
  }

  addDefect(error: unknown, run: FindingRun): void {
    this.add('defect', { line: 1, column: 1, message: formatDefectMessage(error) }, run);
  }

  /**
   * `check` is absent for a failure that is no expectation, such as a step that never started. Returns true if the
   * failure takes the lead, so that its run is now the one to explain.
   */
  addFailure(failure: Failure, check: WeighedCheck | undefined, run: FindingRun): boolean {
    const { line, expected, gap } = failure;
    const isVaried = typeof run === 'object' && run !== null && 'variation' in run;
    const message = formatFailureMessage(failure, isVaried ? ` ${describeVariation(run.variation)}` : '');
    const column = this.getPlaces().findColumn(line, check?.path ?? []);
    // Unless a gap points at a step or a client, no line of the file shows what is checked by default.
    const isUnwritten = check?.impliedBy === 'default' && (gap === undefined || gap === 'no_version');
    const place = { line, column, ...(isUnwritten && { excerpt: '' }) };
    const weight = weighFailure(failure, check);
    // A check that one seed leaves open and another fails is two findings.
    const id = this.add(
      'expectation',
      { ...place, message, ...(gap && { gap }) },
      run,
      `${weight} ${expected}`,
    );
    if (run === null || weight <= (this.lead?.weight ?? -1)) return false;
    this.lead = { id, weight };
    return true;
  }

  /** `key` is the same in all seeds that show this finding, even if they observed other values. Returns its ID. */
  add(
    kind: TestFinding['kind'],
    found: Pick<TestFinding, 'line' | 'column' | 'message' | 'gap'> & { readonly excerpt?: string },
    run: FindingRun,
    key = found.message,
  ): string {
    const { line, column, message, gap, excerpt = this.getPlaces().getText(line) } = found;
    const finding = {
      kind,
      line,
      column,
      excerpt,
      message,
      ...(gap && { gap }),
      seed: null,
      seeds: 1,
      replay: null,
    };
    const id = `${kind} ${line} ${key}`;
    if (run === null) addFinding(this.findings, id, finding);
    else if (typeof run === 'number')
      addFinding(this.findings, id, { ...finding, seed: run, replay: this.replay(run) });
    else if ('fault' in run)
      addFinding(this.findings, id, { ...finding, replay: this.replay(run.seed, run.fault) });
    // A variation adds nothing to what an earlier run has shown.
    else if (!this.findings.has(id)) this.findings.set(id, { ...finding, replay: run.replay });
    return id;
  }
}

/**
 * What the user wrote outweighs a default check, and among either a loss comes first. A run that a limit stopped, or
 * that a gap of the model leaves open, says least.
 */
function weighFailure({ gap, limit }: Failure, check: WeighedCheck | undefined): number {
  if (isKnownGap(gap)) return 0;
  if (limit !== undefined) return 1;
  if (check === undefined || gap !== undefined) return 2;
  return (check.impliedBy === undefined ? 4 : 2) + Number(listCheckedColumns(check).includes('lost'));
}

/** `condition` says how an added run differs from the scenario. */
function formatFailureMessage({ expected, observed, limit, cause, gap }: Failure, condition = ''): string {
  if (gap !== undefined && cause !== undefined) return cause.replace(/\.$/, '');
  const saw = observed === null ? 'nothing' : String(observed);
  return limit === undefined
    ? `expected ${expected}, observed ${saw}${condition}${cause === undefined ? '' : `. ${cause.replace(/\.$/, '')}`}`
    : `expected that ${expected}, but the limit was ${saw}`;
}

function compareByPlace(a: TestFinding, b: TestFinding): number {
  return a.line - b.line || a.column - b.column;
}

function formatDefectMessage(error: unknown): string {
  return `internal error: ${error instanceof Error ? `${error.name}: ${error.message}` : String(error)}`;
}
