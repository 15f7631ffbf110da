/**
 * Reads files with rules of Prometheus: plain rule files, `PrometheusRule` objects of Kubernetes, lists of them, and
 * configuration that contains such groups or lists of rules. A mistake is reported with its place in the file.
 */
import { isMap, isScalar, isSeq, type Node, type Scalar, type YAMLMap } from 'yaml';
import { createOrigin, locateOffset, type Origin } from '../../scenario/text/document.ts';
import { didYouMean } from '../../scenario/text/suggest.ts';
import { type Place, type Problem, problemLimit, ScenarioError } from '../../scenario/problem.ts';
import { readForeignYaml } from '../../scenario/text/foreign-yaml.ts';
import { formatNumber } from '../../text/phrases.ts';
import { isDuration } from './durations.ts';
import { type PromqlExpression, ExpressionError, parseExpression } from './promql.ts';
import { locateInFile, searchRules } from './rule-search.ts';
import { NoCounterpart, type PlainRule, convertForeignRule } from './rules-of-others.ts';

export interface PrometheusRule {
  readonly kind: 'alert' | 'record';
  readonly name: string;
  readonly expr: string;
  readonly expression: PromqlExpression;
  /** Durations as Prometheus writes them; null if the rule has none. */
  readonly for: string | null;
  readonly keepFiringFor: string | null;
  /** The labels of the rule, and those of its group. */
  readonly labels: Readonly<Record<string, string>>;
  readonly group: GroupSettings;
  /** The rule as Prometheus would read it, with its annotations. */
  readonly written: object;
  readonly place: Place;
}

/** The settings that all rules of a group share. */
interface GroupSettings {
  readonly name: string;
  readonly interval: string | null;
  readonly queryOffset: string | null;
  /** The most series that a rule may produce; 0: no limit. */
  readonly limit: number;
}

export interface RuleGroup {
  readonly name: string;
  readonly rules: readonly PrometheusRule[];
  /** Where and how the group is written. Absent: it is generated. */
  readonly source?: GroupSource;
}

interface GroupSource {
  /** Groups with the same value are loaded together. */
  readonly file: object;
  readonly place: Place;
  readonly settings: object;
}

const RULES_MAX = 5_000;

const groupKeys = [
  'name',
  'rules',
  'interval',
  'limit',
  'labels',
  'query_offset',
  'partial_response_strategy',
  // Mimir, Cortex and VictoriaMetrics know more keys.
  'source_tenants',
  'align_evaluation_time_on_interval',
  'evaluation_delay',
  'eval_delay',
  'eval_offset',
  'eval_alignment',
  'concurrency',
  'params',
  'headers',
  'notifier_headers',
  'tenant',
  'type',
  'debug',
];
/** Exports of Grafana, and the API of Prometheus. */
const groupKeysOfOthers = ['orgId', 'folder', 'file', 'evaluationTime', 'lastEvaluation'];
const ruleKeys = ['alert', 'record', 'expr', 'for', 'keep_firing_for', 'labels', 'annotations'];
/** The settings of a group that every promtool knows. The others are applied without it. */
const checkedGroupKeys = ['interval', 'limit'];
const ruleKeysOfOthers = ['debug', 'update_entries_limit'];

/** The groups of a file, in order. Throws ScenarioError. */
export function readRuleGroups(file: string, text: string): readonly RuleGroup[] {
  const reader = new RuleReader(createOrigin(file, text));
  reader.read();
  if (reader.problems.length > 0) throw new ScenarioError(reader.problems.slice(0, problemLimit));
  if (reader.groups.length > 0) return reader.groups;
  const message = text.trim() === '' ? 'this file is empty' : 'this file contains no Prometheus rules';
  throw new ScenarioError([
    { kind: 'invalid', ...locateOffset(reader.origin, 0), message, hint: suggestRuleLocation(text) },
  ]);
}

type OwnFields = Omit<PrometheusRule, 'group'>;

class RuleReader {
  readonly problems: Problem[] = [];
  readonly groups: RuleGroup[] = [];
  private rules = 0;

  /** `isEmbedded`: the text is a string inside another file. Strings inside this one are not searched. */
  constructor(
    readonly origin: Origin,
    private readonly isEmbedded = false,
  ) {}

  read(): void {
    // Aliases may lead to one node many times.
    const seen = new Set<unknown>();
    for (const { contents } of this.documents())
      for (const found of searchRules(contents)) {
        if (seen.has(found.node)) continue;
        seen.add(found.node);
        if (found.kind === 'groups') for (const item of found.node.items) this.group(item, found.node);
        else if (found.kind === 'rules')
          this.addGroup(
            { name: 'rules', interval: null, queryOffset: null, limit: 0 },
            {},
            found.node,
            this.standAlone(found.node),
          );
        else if (!this.isEmbedded) this.embeddedFile(found.node);
      }
  }

  private documents(): ReturnType<typeof readForeignYaml> {
    const explain = (problem: Problem): Problem => {
      const hint = findTemplateHint(this.origin.text);
      return hint === undefined ? problem : { ...problem, hint };
    };
    try {
      return readForeignYaml(this.origin, { uniqueKeys: true, explain });
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      this.problems.push(...error.problems);
      return [];
    }
  }

  private embeddedFile(node: Scalar<string>): void {
    const inner = new RuleReader(createOrigin(this.origin.file, node.value), true);
    inner.rules = this.rules;
    inner.read();
    this.rules = inner.rules;
    const outer = (place: Place): Place => locateInFile(this.origin, node, place);
    for (const problem of inner.problems) this.problems.push({ ...problem, ...outer(problem) });
    for (const { name, rules, source } of inner.groups)
      this.groups.push({
        name,
        source: { ...source!, place: outer(source!.place) },
        rules: rules.map((rule) => ({ ...rule, place: outer(rule.place) })),
      });
  }

  private group(node: unknown, file: object): void {
    if (!isMap(node)) {
      this.reportAt(node, 'a group must be a map with "name" and "rules"');
      return;
    }
    this.checkKeys(node, groupKeys, groupKeysOfOthers);
    const fields = readFields(node);
    const rules = fields.get('rules');
    const name = readScalar(fields.get('name'));
    if (name === null) this.reportAt(node, 'this group has no name');
    if (rules !== undefined && !isSeq(rules) && !isEmpty(rules))
      this.reportAt(rules, '"rules" must be a list whose items start with "- alert:" or "- record:"');
    const offset = fields.get('query_offset') ?? fields.get('evaluation_delay') ?? fields.get('eval_delay');
    const settings = {
      name: name ?? '',
      interval: this.groupDuration(fields.get('interval')),
      queryOffset: this.groupDuration(offset),
      limit: this.limit(fields.get('limit')),
    };
    const source = groupKeysOfOthers.some((key) => fields.has(key))
      ? this.standAlone(node)
      : { file, place: this.locate(node), settings: { name, ...pickKeys(node, checkedGroupKeys) } };
    this.addGroup(settings, readLabels(fields.get('labels')), rules, source);
  }

  /** The source of a group that Prometheus does not load as it is written, such as one of Grafana. */
  private standAlone(node: object): GroupSource {
    return { file: node, place: this.locate(node), settings: { name: 'rules' } };
  }

  /** The APIs of Prometheus and Grafana give these durations as seconds. */
  private groupDuration(node: unknown): string | null {
    const text = readScalar(node);
    if (text === '') return null;
    return /^\d+(?:\.\d+)?$/.test(text ?? '') ? `${Math.round(Number(text))}s` : this.duration(node);
  }

  private limit(node: unknown): number {
    const text = readScalar(node) ?? '0';
    if (/^-?\d+$/.test(text)) return Math.max(0, Number(text));
    this.reportAt(node, `a group's "limit" must be a whole number, not ${text}`);
    return 0;
  }

  private addGroup(
    group: GroupSettings,
    labels: PrometheusRule['labels'],
    rules: unknown,
    source: GroupSource,
  ): void {
    const read = (isSeq(rules) ? rules.items : [])
      .flatMap((item) => this.rule(item) ?? [])
      .map((rule) => ({ ...rule, group, labels: { ...labels, ...rule.labels } }));
    this.rules += read.length;
    if (this.rules > RULES_MAX)
      throw new ScenarioError([
        {
          kind: 'invalid',
          ...this.locate(rules),
          message: `too many rules: at most ${formatNumber(RULES_MAX)} are supported`,
        },
      ]);
    this.groups.push({ name: group.name, rules: read, source });
  }

  private rule(node: unknown): OwnFields | null {
    if (!isMap(node)) return this.reportAt(node, 'a rule must be a map with "alert" and "expr"');
    const fields = readFields(node);
    if (fields.has('data') || fields.has('query')) return this.ruleOfOthers(node);
    this.checkKeys(node, ruleKeys, ruleKeysOfOthers);
    const alert = readScalar(fields.get('alert'));
    const record = readScalar(fields.get('record'));
    const name = alert ?? record;
    const expr = fields.get('expr');
    const written = readScalar(expr);
    if (name === null) return this.reportAt(node, 'this rule has neither "alert" nor "record"');
    if (alert !== null && record !== null)
      return this.reportAt(node, 'a rule cannot have both "alert" and "record"');
    if (written === null || written.trim() === '') return this.reportAt(node, `rule "${name}" has no "expr"`);
    const expression = this.expression(expr as Node, written);
    if (expression === null) return null;
    return {
      kind: alert === null ? 'record' : 'alert',
      name,
      expr: written,
      expression,
      for: this.duration(fields.get('for')),
      keepFiringFor: this.duration(fields.get('keep_firing_for')),
      labels: readLabels(fields.get('labels')),
      written: pickKeys(node, ruleKeys),
      place: this.locate(node),
    };
  }

  private ruleOfOthers(node: YAMLMap): OwnFields | null {
    const written = node.toJSON() as Readonly<Record<string, unknown>>;
    if (written['isPaused'] === true) return null;
    let plain: PlainRule | null;
    try {
      plain = convertForeignRule(written);
      if (plain === null) return this.reportAt(node, 'this rule has neither "alert" nor "record"');
      const { alert, record = '', expr, labels } = plain;
      return {
        kind: alert === undefined ? 'record' : 'alert',
        name: alert ?? record,
        expr,
        expression: parseExpression(expr),
        for: plain.for ?? null,
        keepFiringFor: plain.keep_firing_for ?? null,
        labels: Object.fromEntries(Object.entries(labels).map(([key, value]) => [key, String(value)])),
        written: { ...plain, labels: {} },
        place: this.locate(node),
      };
    } catch (error) {
      if (error instanceof NoCounterpart) return this.reportAt(node, error.message);
      if (error instanceof ExpressionError)
        return this.reportAt(node, `this alert's query is not valid PromQL: ${error.message}`);
      throw error;
    }
  }

  private expression(node: Node, text: string): PromqlExpression | null {
    try {
      return parseExpression(text);
    } catch (error) {
      if (!(error instanceof ExpressionError)) throw error;
      this.report(this.offsetIn(node, text, error.at), error.message, findTemplateHint(text));
      return null;
    }
  }

  /** The offset in the file of a character of a text, whichever of YAML's styles the text is written in. */
  private offsetIn(node: Node, text: string, at: number): number {
    const { text: source } = this.origin;
    const [from = 0, to = source.length] = node.range ?? [];
    let left = text.slice(0, at).replaceAll(/\s/g, '').length;
    let offset = from;
    if (/[|>]/.test(source[from] ?? '')) offset = source.indexOf('\n', from) + 1;
    else if (/["']/.test(source[from] ?? '')) offset += 1;
    const isEscaped = source[from] === '"';
    for (; offset < to; offset += 1) {
      if (/\s/.test(source[offset]!)) continue;
      if (left === 0) return offset;
      if (isEscaped && source[offset] === '\\') offset += 1;
      left -= 1;
    }
    return Math.max(from, source.slice(from, to).trimEnd().length - 1 + from);
  }

  private duration(node: unknown): string | null {
    if (node === undefined || isEmpty(node)) return null;
    const text = readScalar(node) ?? '';
    if (isDuration(text)) return text;
    const hint = /^\d+$/.test(text) ? `add a unit: ${text}s or ${text}m` : 'for example 5m';
    this.reportAt(node, `${text} is not a valid Prometheus duration`, hint);
    return null;
  }

  private checkKeys(
    node: { readonly items: readonly { readonly key: unknown }[] },
    keys: readonly string[],
    others: readonly string[] = [],
  ): void {
    for (const { key } of node.items) {
      const name = readScalar(key) ?? '';
      if (keys.includes(name) || others.includes(name)) continue;
      this.reportAt(
        key,
        `unknown key "${name}"`,
        didYouMean(name, keys) ?? `valid keys are ${keys.slice(0, 7).join(', ')}`,
      );
    }
  }

  private locate(node: unknown): Place {
    return locateOffset(this.origin, (node as Node | null)?.range?.[0] ?? 0);
  }

  private reportAt(node: unknown, message: string, hint?: string): null {
    this.problems.push({
      kind: 'invalid',
      ...this.locate(node),
      message,
      ...(hint !== undefined && { hint }),
    });
    return null;
  }

  private report(offset: number, message: string, hint?: string): void {
    this.problems.push({
      kind: 'invalid',
      ...locateOffset(this.origin, offset),
      message,
      ...(hint !== undefined && { hint }),
    });
  }
}

function readFields(node: unknown): ReadonlyMap<string, unknown> {
  return new Map(isMap(node) ? node.items.map(({ key, value }) => [readScalar(key) ?? '', value]) : []);
}

function pickKeys(node: YAMLMap, keys: readonly string[]): object {
  return Object.fromEntries(Object.entries(node.toJSON() as object).filter(([key]) => keys.includes(key)));
}

function readLabels(node: unknown): PrometheusRule['labels'] {
  return Object.fromEntries([...readFields(node)].map(([label, value]) => [label, readScalar(value) ?? '']));
}

/** The text of a scalar. Null: the node is none, or is empty. */
function readScalar(node: unknown): string | null {
  if (!isScalar(node) || node.value === null || node.value === undefined) return null;
  return typeof node.value === 'string' ? node.value : (node.source ?? JSON.stringify(node.value));
}

function isEmpty(node: unknown): boolean {
  return node === null || (isScalar(node) && node.value === null);
}

/** Says where the rules are, if a file has none. */
function suggestRuleLocation(text: string): string {
  const [, files] = /^rule_files:\s*(?:\[|\n\s*-)?\s*["']?([^"'\s\],]+)/m.exec(text) ?? [];
  if (files !== undefined)
    return `this is a Prometheus configuration; pass the files listed under "rule_files" instead: ${files}`;
  if (/^ALERT \w+/m.test(text)) return 'Prometheus 1.x rules must be converted to YAML first';
  if (/"panels"\s*:/.test(text))
    return 'this is a Grafana dashboard; export the alerts from Alerting > Alert rules > Export rules';
  return 'a rule file starts with "groups:", and a PrometheusRule lists its groups under "spec:"';
}

/** Words that only templates of Helm have. Prometheus has its own templates, such as `{{ $labels.queue }}`. */
const OF_HELM =
  /\{\{-?\s*(?:(?:if|range|with|end|define|include|template|required|toYaml|\.(?:Values|Release|Chart))\b|"\{\{|`)/;
const OF_JINJA = /\{%-?\s*\w+/;
const UNQUOTED = /^\s*(?:- )?[\w.-]+:\s+\{\{.*\}\}/m;

export function findTemplateHint(text: string): string | undefined {
  if (OF_HELM.test(text)) return 'this is a Helm template; render it first with helm template CHART';
  if (OF_JINJA.test(text)) return 'this is a Jinja template; render it first';
  return UNQUOTED.test(text) ? 'a YAML value that starts with {{ must be quoted' : undefined;
}
