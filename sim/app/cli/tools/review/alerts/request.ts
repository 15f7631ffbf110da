/** Reads the options and files of `watership alerts`: files with rules, and files with scenarios. */
import type { Labels } from '../../../../../engine/metrics/sample.ts';
import { RULE_BYTES_MAX } from '../../../../../tools/alerts/alerts.ts';
import type { ParsedArguments } from '../../../command.ts';
import { UsageError } from '../../../../shared/errors.ts';
import { readSeed, readSetOptions, readTextOption, readListOption } from '../../../options.ts';
import { readText } from '../../../../../inputs/text-file.ts';

export function readRequest({ operands, options }: ParsedArguments) {
  const files = operands.map((file) => ({ file, text: readText(file, RULE_BYTES_MAX) }));
  const ruleFiles = files.filter(({ text }) => !isScenario(text));
  if (ruleFiles.length === 0)
    throw new UsageError(
      operands.length === 0 ? 'RULES is missing' : 'no Prometheus rule file was given',
      'for example: watership alerts rules.yml; --rules prints a starter set',
    );
  return {
    rules: ruleFiles.map(({ file }) => file),
    scenarios: files.filter(({ text }) => isScenario(text)).map(({ file }) => file),
    labels: parseLabels(readListOption(options, 'label')),
    endpoint: parseEndpoint(readTextOption(options, 'scrape')),
    promtool: readTextOption(options, 'promtool') ?? undefined,
    seed: readSeed(options) ?? undefined,
    ...readSetOptions(options),
  };
}

/** Options that influence the answer, as words of a command line. */
export function formatOptions({
  labels,
  endpoint,
  seed,
  set,
  allowUnmodelled,
}: ReturnType<typeof readRequest>): readonly string[] {
  return [
    ...Object.entries(labels).flatMap(([name, value]) => ['--label', `${name}=${value}`]),
    ...(endpoint === undefined ? [] : ['--scrape', endpoint === 'aggregated' ? 'metrics' : endpoint]),
    ...(seed === undefined ? [] : ['--seed', String(seed)]),
    ...(allowUnmodelled ? ['--allow-unmodelled'] : []),
    ...set.flatMap(([key, value]) => ['--set', `${key}=${value}`]),
  ];
}

/** A scenario has nodes at its top, and a file with rules never does. */
function isScenario(text: string): boolean {
  return /^\s*["']?nodes["']?\s*:/m.test(text) && !/^\s*(?:-\s*)?["']?(?:alert|record)["']?\s*:/m.test(text);
}

function parseLabels(written: readonly string[]): Labels {
  return Object.fromEntries(
    written.map((each) => {
      const [, name, value] = /^([a-zA-Z_]\w*)=(.*)$/s.exec(each) ?? [];
      if (name === undefined || value === undefined)
        throw new UsageError(
          `--label must be NAME=VALUE, not "${each}"`,
          'for example --label namespace=production',
        );
      return [name, value] as const;
    }),
  );
}

function parseEndpoint(written: string | null): 'aggregated' | 'per-object' | undefined {
  if (written === null) return undefined;
  const known = { metrics: 'aggregated', 'per-object': 'per-object' } as const;
  const name = written.replace(/^\/metrics\//, '').replace(/^\//, '');
  if (Object.hasOwn(known, name)) return known[name as keyof typeof known];
  throw new UsageError(
    `--scrape must be metrics or per-object, not "${written}"`,
    '/metrics/detailed is scraped automatically when a rule needs it',
  );
}
