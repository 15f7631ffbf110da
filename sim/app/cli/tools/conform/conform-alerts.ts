/** Compares alert rules in `conform`: Prometheus evaluates the same rules on real scrapes and on simulated ones. */
import type { Blocks } from '../../../../output/document/blocks.ts';
import type { Collection } from '../../../../engine/metrics/collect.ts';
import { judgeName } from '../../../../engine/metrics/names.ts';
import { describeAlertsOfBoth } from '../../../../tools/alerts/conformance-document.ts';
import type { ConformanceRecording } from '../../../../tools/conform/conformance/recording.ts';
import { Schedule } from '../../../../engine/run/schedule.ts';
import type { Scenario } from '../../../../scenario/model.ts';
import { DEFAULT_VERSION, getVersion } from '../../../../catalog/versions/versions.ts';
import { listFailureCaveats } from '../../../../tools/alerts/caveats.ts';
import { INTERVAL_US, observe, createScrapeBook, type Watch } from '../../../../tools/alerts/observed-run.ts';
import { listSelectorNames } from '../../../../tools/alerts/promql.ts';
import { type PrometheusRule, type RuleGroup, readRuleGroups } from '../../../../tools/alerts/rule-file.ts';
import {
  compareAlerts,
  findDifferingMetrics,
  type SeriesByKey,
} from '../../../../tools/alerts/same-alerts.ts';
import { checkRules } from '../../../../tools/alerts/check-rules.ts';
import { formatAllSeries, type SeriesBook, parseValues } from '../../../../tools/alerts/series.ts';
import { planRequests, chooseTargetLabels } from '../../../../tools/alerts/targets.ts';
import type { Evaluation } from '../../../../tools/alerts/tried-rules.ts';
import { evaluate } from '../../../../tools/alerts/evaluate.ts';
import { findPromtool, Promtool } from '../../../../tools/alerts/promtool.ts';
import { readText } from '../../../../inputs/text-file.ts';
import { Interrupted, UsageError } from '../../../shared/errors.ts';
import type { Terminal } from '../../terminal.ts';

const RULE_BYTES_MAX = 10_000_000;
const OF_MACHINE = new Set(['rabbitmq_disk_space_available_bytes', 'rabbitmq_erlang_uptime_seconds']);

type Surroundings = Pick<Terminal, 'environment' | 'onInterrupt'>;

export class AlertsOfBoth {
  private readonly rules: readonly PrometheusRule[];
  private readonly watch: Watch;
  /** The number of scrapes until the clients leave. */
  private readonly count: number;
  private readonly real: SeriesBook[] = [];
  private readonly simulated: SeriesBook[] = [];

  private constructor(
    private readonly scenario: Scenario,
    private readonly groups: readonly RuleGroup[],
    private readonly program: string,
    private readonly terminal: Surroundings,
  ) {
    this.rules = groups.flatMap(({ rules }) => rules);
    this.watch = {
      requests: planRequests(this.rules, null).requests,
      labels: chooseTargetLabels(this.rules, {}),
      names: listSelectorNames(this.rules.map(({ expression }) => expression)),
      seed: null,
    };
    this.count = Math.floor(new Schedule(scenario).endUs / INTERVAL_US) + 1;
  }

  /** Reads the rules. Throws UsageError if this machine has no promtool, and ScenarioError for wrong rules. */
  static async of(scenario: Scenario, file: string, terminal: Surroundings): Promise<AlertsOfBoth> {
    const groups = readRuleGroups(file, readText(file, RULE_BYTES_MAX));
    const promtool = await findPromtool(null, terminal.environment);
    if (promtool === null)
      throw new UsageError(
        'promtool was not found, so the rules cannot be evaluated',
        'promtool ships with Prometheus; on Debian: apt-get install prometheus',
      );
    return new AlertsOfBoth(scenario, groups, promtool, terminal);
  }

  /** The metrics that a repeat on the real cluster has to collect. */
  readonly collection = (): Collection => {
    const book = createScrapeBook(this.watch);
    this.real.push(book);
    return { requests: this.watch.requests, intervalUs: INTERVAL_US, onScrape: (scrape) => book.add(scrape) };
  };

  simulate(seed: number): void {
    const { book } = observe(this.scenario, { ...this.watch, seed });
    this.simulated.push(book);
  }

  /** The real metrics for a recording. */
  recorded(): Metrics {
    const books = this.real.map((book) => book.notation(this.count));
    const names = [...new Set(books.flatMap((book) => [...book.keys()]))].toSorted();
    return Object.fromEntries(names.map((name) => [name, books.map((book) => book.get(name) ?? '')]));
  }

  /**
   * Compares the simulated runs with the metrics of a recording: a table of the alerts, and the metrics that differ.
   */
  async compare(recorded: Metrics): Promise<{ readonly blocks: Blocks; readonly agrees: boolean }> {
    const controller = new AbortController();
    const release = this.terminal.onInterrupt((signal) => controller.abort(new Interrupted(signal)));
    const promtool = new Promtool(this.program, this.terminal.environment, controller.signal);
    try {
      const failure = await checkRules(promtool, this.groups);
      if (failure !== null) throw new UsageError(`the alerts were not compared: ${failure}`);
      const alerts = this.rules.filter(({ kind }) => kind === 'alert');
      const real = listRecordedSeries(recorded);
      const simulated = this.simulated.map((book) => book.values(this.count));
      const onReal = await this.evaluations(promtool, real);
      const onSimulated = await this.evaluations(promtool, simulated);
      const failed = [
        ...new Map(
          [...onReal, ...onSimulated].flatMap((each) => each.failed).map((each) => [each.rule, each]),
        ).values(),
      ];
      const unchecked = new Set(failed.flatMap((each) => each.alerts));
      const rows = compareAlerts(
        alerts.length,
        onReal.map(({ series }) => series),
        onSimulated.map(({ series }) => series),
      );
      const metrics = findDifferingMetrics(real, simulated, this.count).filter(({ series }) =>
        this.isComparable(series),
      );
      const named = rows.map((row) => ({
        ...row,
        name: alerts[row.alert]!.name,
        isChecked: !unchecked.has(row.alert),
      }));
      return {
        blocks: describeAlertsOfBoth(named, metrics, listFailureCaveats(failed)),
        agrees: unchecked.size === 0 && rows.every(({ agrees }) => agrees),
      };
    } finally {
      await promtool.close();
      release();
    }
  }

  /** True for a metric that simulated nodes have and that does not depend on the machine. */
  private isComparable(series: string): boolean {
    const name = series.replace(/\{.*/s, '');
    const { kind } = judgeName(name, getVersion(this.scenario.rabbitmq ?? DEFAULT_VERSION));
    return kind !== 'not_modelled' && !OF_MACHINE.has(name);
  }

  /** Throws UsageError if promtool fails on a whole run. */
  private async evaluations(
    promtool: Promtool,
    books: readonly SeriesByKey[],
  ): Promise<readonly Evaluation[]> {
    const all: Evaluation[] = [];
    for (const book of books) {
      const evaluation = await evaluate(promtool, this.groups, {
        series: formatAllSeries(book, this.count),
        count: this.count,
      });
      if (evaluation.error !== null)
        throw new UsageError(`the alerts were not compared: ${evaluation.error}`);
      all.push(evaluation);
    }
    return all;
  }
}

type Metrics = NonNullable<ConformanceRecording['metrics']>;

/** The series of each repeat. */
function listRecordedSeries(recorded: Metrics): readonly SeriesByKey[] {
  const repeats = Math.max(0, ...Object.values(recorded).map((all) => all.length));
  return Array.from(
    { length: repeats },
    (_, repeat) =>
      new Map(Object.entries(recorded).map(([series, all]) => [series, parseValues(all[repeat] ?? '')])),
  );
}
