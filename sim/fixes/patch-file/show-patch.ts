/** Selects the changed lines of a patch for an answer, and hides secrets, since they reach reports and CI logs. */
import { isMap, isNode, isScalar, type Node, visit } from 'yaml';
import type { AdviceDiff } from '../../analysis/result/answer.ts';
import { redactCommand } from '../../inputs/manifests/allowed-commands.ts';
import { type Data, readKeyText, readDocument } from '../../scenario/text/document.ts';
import { redactScenarioText } from '../../scenario/redaction/scenario-text.ts';
import { redactUri, WITHHELD } from '../../scenario/redaction/values.ts';
import type { Patch } from './patch.ts';

const SECRET_KEY = /pass|secret|token|cookie|credential|signing/i;
const COMMAND_KEY = /^(?:exec|command|preStop|postStart)$/;
const URI = /\b[a-z]{1,10}:\/\/[^\s"']*[^\s"',\]}]/g;

export function showPatch({ file, lines }: Patch): AdviceDiff {
  const concealSide = (other: '+' | '-'): string[] =>
    conceal(
      redactScenarioText(lines.flatMap(({ sign, text }) => (sign === other ? [] : text)).join('')),
    ).split('\n');
  const before = concealSide('+').values();
  const after = concealSide('-').values();
  return {
    file,
    lines: lines.flatMap(({ sign, line }) => {
      const oldText = sign === '+' ? undefined : before.next().value;
      const newText = sign === '-' ? undefined : after.next().value;
      return sign === ' ' ? [] : { sign, line, text: (oldText ?? newText ?? '').trimEnd() };
    }),
  };
}

/** Replaces the secrets in a text. It keeps every line break, so that lines keep their numbers. */
function conceal(text: string): string {
  const secrets: Node[] = [];
  visit(readDocument('', text).yaml, {
    Pair: (_, pair) => {
      if (!isNode(pair.value) || !isSecret(readKeyText(pair) ?? '', pair.value)) return undefined;
      secrets.push(pair.value);
      return visit.SKIP;
    },
  });
  return secrets
    .reduceRight((sofar, { range }) => {
      const [start, end] = range!;
      return sofar.slice(0, start) + sofar.slice(start, end).replaceAll(/\S.*/g, WITHHELD) + sofar.slice(end);
    }, text)
    .replaceAll(URI, (uri) => (/[@?]/.test(uri) ? redactUri(uri) : uri))
    .replaceAll(/(?<=\s)#.*/g, (comment) => (SECRET_KEY.test(comment) ? `# ${WITHHELD}` : comment));
}

/** True for a secret's key, and for a command with any word that the model does not know. */
function isSecret(key: string, value: Node): boolean {
  if (SECRET_KEY.test(key)) return true;
  if (!COMMAND_KEY.test(key) || isMap(value) || (isScalar(value) && value.value === null)) return false;
  const command = value.toJSON() as Data;
  return JSON.stringify(redactCommand(command)) !== JSON.stringify(command);
}
