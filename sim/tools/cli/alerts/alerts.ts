/** Tries alert rules on failures that never happened: which harm fires an alert, how late, and which stays silent. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Scenario } from '../../../scenario/model.ts';
import { type AlertsAnswer, answerOfRules } from '../../alerts/answer.ts';
import { longRun } from '../../alerts/long-run.ts';
import { nameIn } from '../../alerts/heard.ts';
import { judgeRules, type Surroundings } from '../../alerts/judge-rules.ts';
import { lookupIn, newestVersion } from '../../alerts/metric-names.ts';
import { selectorNames } from '../../alerts/promql.ts';
import { type Rule, ruleGroups } from '../../alerts/rule-file.ts';
import { assumptions, requestsFor, targetLabels } from '../../alerts/targets.ts';
import { thresholdCopies } from '../../alerts/thresholds.ts';
import { type TriedRun, triedRules } from '../../alerts/try-out.ts';
import { packageRoot } from '../../library/package.ts';
import { commandLine } from '../../library/replay.ts';
import type { CommandContext, ParsedArguments } from '../command.ts';
import { ExitCode } from '../errors.ts';
import { writeWhole } from '../output-file.ts';
import { inputFiles, loadFiles } from '../scenario-files.ts';
import { answerDocument } from '../text/answer-sheet.ts';
import { alertsJson } from './alerts-json.ts';
import { alertsDetails, alertsText, withoutPromtoolText } from './alerts-text.ts';
import { findPromtool } from './promtool.ts';
import { type AlertsRequest, optionsOf, requestOf } from './request.ts';
import { tryAll } from './try-all.ts';

export async function alerts(given: ParsedArguments, context: CommandContext): Promise<ExitCode> {
  const { terminal } = context;
  if (given.options.rules === true) {
    terminal.out(goodRulesText());
    return ExitCode.held;
  }
  const request = requestOf(given);
  const trial = await tryRules(request, context);
  const again = commandLine(['alerts', ...given.operands, ...optionsOf(request)]);
  if (request.report !== null) await writePage(request.report, trial.found, request, again);
  print(trial, request, again, context);
  if (trial.unevaluatedIn !== null) {
    terminal.err(withoutPromtoolText(trial.unevaluatedIn));
    return ExitCode.held;
  }
  return trial.found.silent.length > 0 ? ExitCode.failed : ExitCode.held;
}

interface Trial {
  readonly found: AlertsAnswer;
  /** The assumptions about labels and endpoints that the trial had to make. */
  readonly assumed: string;
  /** The folder with the files for promtool, if there was no promtool to evaluate them; null otherwise. */
  readonly unevaluatedIn: string | null;
}

/** Runs the scenarios, and evaluates the user's rules and the bundled rules on their metrics. */
async function tryRules(request: AlertsRequest, context: CommandContext): Promise<Trial> {
  const promtool = await findPromtool(request.promtool, context.terminal.environment);
  const scenarios = scenariosOf(request);
  const own = request.rules.flatMap(({ groups: each }) => each);
  const groups = [...own, ...ruleGroups('silent-harms.yml', goodRulesText())];
  const rules = groups.flatMap((group) => group.rules);
  const ownRules = own.flatMap((group) => group.rules);
  const alertsOf = (some: readonly Rule[]): readonly Rule[] => some.filter(({ kind }) => kind === 'alert');
  // Only the details have a table of other thresholds, and each copy costs as much as its alert.
  const hasDetails = request.details || request.report !== null;
  const copies = hasDetails ? thresholdCopies(alertsOf(ownRules)) : [];
  const lookup = lookupIn(newestVersion(scenarios));
  const records = new Set(rules.filter(({ kind }) => kind === 'record').map(({ name }) => name));
  const isGone = (metric: string): boolean => !records.has(metric) && lookup(metric)?.why === 'gone';
  const labels = targetLabels(rules, request.labels, isGone);
  const { requests, because } = requestsFor(ownRules, request.endpoint);
  const watch = {
    labels,
    requests,
    names: selectorNames(rules.map(({ expression }) => expression)),
    seed: request.seed,
  };
  const { runs, folder } = await tryAll({
    request,
    groups: [...groups, { name: 'thresholds', rules: copies.map(({ rule }) => rule) }],
    scenarios,
    promtool,
    watch,
    context,
  });
  const tried = triedRules(runs, judgeRules(rules, lookup, { labels, ...seenIn(runs) }));
  const found = answerOfRules(tried, {
    alerts: alertsOf(rules),
    copies,
    ownCount: alertsOf(ownRules).length,
    isEvaluated: promtool !== null,
    failing: folder.failing,
  });
  return {
    found,
    assumed: assumptions(labels, request.labels, because),
    unevaluatedIn: promtool === null ? folder.folder : null,
  };
}

/** `command` repeats the trial. */
async function writePage(
  report: string,
  found: AlertsAnswer,
  request: AlertsRequest,
  command: string,
): Promise<void> {
  const { renderAlerts } = await import('../../alerts/page.ts');
  const ruleFiles = request.rules.map(({ file }) => file);
  const names = ruleFiles.map((file) => path.basename(file)).join(', ');
  const inputs = [...ruleFiles, ...inputFiles(request.scenarios, request.load.overrides)];
  writeWhole(report, renderAlerts(found, { names, command, rules: goodRulesText() }), inputs);
}

function print(
  { found, assumed }: Trial,
  request: AlertsRequest,
  command: string,
  { terminal }: CommandContext,
): void {
  if (request.json) terminal.out(`${JSON.stringify(alertsJson(found))}\n`);
  else if (request.form !== null) {
    const about = request.rules[0]!.file;
    terminal.out(answerDocument({ about, answer: found.answer, failures: [], command }, request.form));
  } else {
    terminal.out(alertsText(found, { page: request.report, assumed }, terminal.paintOut));
    if (request.details) terminal.out(`\n${alertsDetails(found, terminal.paintOut)}`);
  }
}

/** The queues of all runs, and the alerts that fired in any. */
function seenIn(runs: readonly TriedRun[]): Pick<Surroundings, 'queues' | 'fired'> {
  return {
    queues: runs.flatMap(({ result }) => Object.keys({ ...result.queues, ...result.by_queue }).map(nameIn)),
    fired: new Set(
      runs
        .flatMap(({ series }) => series ?? [])
        .filter(({ firing }) => firing.some(Boolean))
        .map(({ alert }) => alert),
    ),
  };
}

/** The text of the rules that come along. */
function goodRulesText(): string {
  return readFileSync(path.join(packageRoot(), 'docs/alerts/silent-harms.yml'), 'utf8');
}

/** The scenarios of the command line, or the bundled incidents. Throws ScenarioError. */
function scenariosOf({ scenarios: files, load }: AlertsRequest): readonly Scenario[] {
  const folder = path.join(packageRoot(), 'scenarios/incidents');
  const bundled = (): readonly string[] =>
    readdirSync(folder)
      .filter((file) => file.endsWith('.yaml'))
      .toSorted()
      .map((file) => path.join(folder, file));
  return loadFiles(files.length > 0 ? files : bundled(), load).flatMap((loaded) => {
    if ('error' in loaded) throw loaded.error;
    return files.length > 0 ? loaded.scenarios.map(longRun) : loaded.scenarios;
  });
}
