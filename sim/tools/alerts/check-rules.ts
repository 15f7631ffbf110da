/** Has promtool check the rules as they are written, because Prometheus loads none of a file that has one mistake. */
import { ScenarioError } from '../../scenario/problem.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { toPrintable } from '../../text/printable.ts';
import { describeFailure, type Promtool } from './promtool.ts';
import { findTemplateHint, type RuleGroup } from './rule-file.ts';

/** A mistake as promtool prints it. It names a line, a rule of a group, both or neither. */
const MISTAKE = new RegExp(
  String.raw`^(?<file>\d+)\.yml: (?:yaml: unmarshal errors:\s+line )?(?:(?<line>\d+):[\d: ]*)?` +
    String.raw`(?:group (?<group>".*?"), rule (?<rule>\d+), ".*?": )?(?<reason>.*)`,
  'm',
);

/** promtool exits with 3 if it only has lint findings, such as duplicate rules, which Prometheus loads. */
const ACCEPTED: readonly unknown[] = [0, 3];

/** Returns why the rules could not be checked, or null if they load. Throws ScenarioError for a mistake in them. */
export async function checkRules(promtool: Promtool, groups: readonly RuleGroup[]): Promise<string | null> {
  const sources = groups.flatMap(({ source, rules }) => (source === undefined ? [] : { ...source, rules }));
  // Each group and each rule gets a line of its own, which leads back to its place.
  const files = [...groupBy(sources, ({ file }) => file).values()].map((ofFile) =>
    ofFile.flatMap(({ place, settings, rules }) => [
      { subject: 'this file', place, text: `${JSON.stringify(settings).slice(0, -1)}, "rules": [` },
      ...rules.map((rule) => ({
        subject: `"${rule.name}"`,
        place: rule.place,
        text: `${JSON.stringify(rule.written)},`,
      })),
      { subject: 'this file', place, text: ']},' },
    ]),
  );
  const texts = Object.fromEntries(
    files.map((lines, nth) => [`${nth}.yml`, `{"groups": [${lines.map(({ text }) => text).join('\n')}]}`]),
  );
  const ended = await promtool.run(['check', 'rules', ...Object.keys(texts)], texts);
  if (ACCEPTED.includes(ended?.code)) return null;
  const mistake = MISTAKE.exec(ended?.text ?? '')?.groups;
  if (mistake === undefined) return describeFailure(ended);
  const { file, line = 1, group, rule, reason = '' } = mistake;
  const lines = files[Number(file)]!;
  const groupLine = lines.findIndex(({ text }) => text.startsWith(`{"name":${group}`));
  const found = lines[groupLine === -1 ? Number(line) - 1 : groupLine + Number(rule)] ?? lines[0]!;
  const message = `Prometheus rejects ${found.subject}: ${toPrintable(reason)}`;
  const hint = /function ".*" not defined/.test(reason) ? findTemplateHint(found.text) : undefined;
  throw new ScenarioError([
    { kind: 'invalid', ...found.place, message, ...(hint !== undefined && { hint }) },
  ]);
}
