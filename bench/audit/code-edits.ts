/** Follows the advice for application code literally, at the line that a finding cites. */
import path from 'node:path';
import type { FindingLocation } from '../../sim/analysis/result/finding.ts';
import type { Checkout } from './checkout.ts';

/** Gets the text from the start of the cited line, and the part of the advice that its pattern captured. */
type Edit = (text: string, captured: string) => string;

function replaceInLine(pattern: RegExp, by: string): Edit {
  return (text) => text.replace(/.*/, (line) => line.replace(pattern, by));
}

/** Adds a last argument to a call, unless the call already passes what `present` matches. */
function appendArgument(method: RegExp, present: RegExp): Edit {
  return (text, argument) => {
    const start = text.split('\n')[0]!.search(method);
    if (start < 0) return text;
    let depth = 0;
    for (let end = text.indexOf('(', start); end < text.length; end += 1) {
      depth += Number(text[end] === '(') - Number(text[end] === ')');
      if (depth > 0) continue;
      if (present.test(text.slice(start, end))) return text;
      return `${text.slice(0, end).replace(/,?\s*$/, '')}, ${argument}${text.slice(end)}`;
    }
    return text;
  };
}

const insertStatement: Edit = (text, call) => {
  const statement = call.includes('.') ? call : `channel.${call}`;
  return `${/^[ \t]*/.exec(text)![0]}${statement};\n${text}`;
};

const setNestOption: Edit = (text, option) => {
  const written = new RegExp(`^(.*)\\b${option.split(':')[0]}: *\\w+`);
  return written.test(text)
    ? text.replace(written, `$1${option}`)
    : text.replace(/^([^]{0,80}?\boptions: *\{)/, `$1 ${option},`);
};

const makeDurable = replaceInLine(/\b(f)alse\b/i, '$1TRUE');
const stopAutoAck = replaceInLine(/\b(t)rue\b/i, '$1FALSE');

/** Every edit whose pattern matches is tried, until one changes the text. */
const EDITS: readonly (readonly [advice: RegExp, edit: Edit])[] = [
  [/\(name, true, false, false/, replaceInLine(/(?:,\s*(?:true|false)\b){3}/, ', true, false, false')],
  [/^call QueueDeclare\(/, stopAutoAck],
  [/^pass (?:\{ )?durable(?:: t|=T)rue(?: \})? to/, replaceInLine(/(durable\W+)(f)alse/i, '$1$2TRUE')],
  [/^pass (durable=True) to/, appendArgument(/queue_declare/, /durable/)],
  [
    /^pass durable: true to Queue|^pass true as the second|^(?:call queueDeclare|declare it with new Queue)\(/,
    makeDurable,
  ],
  [/^declare it with QueueBuilder/, replaceInLine(/nonDurable/, 'durable')],
  [/^leave \w+ off|^pass (?:\{ noAck: false|false as autoAck|autoAck: false)/, stopAutoAck],
  [
    /^pass (\{ persistent: true \})/,
    appendArgument(/sendToQueue|publish/, /,\s*(?:\{|\w*(?:prop|opt)\w*\s*$)/i),
  ],
  [/^pass (properties=\S+)/, appendArgument(/basic_publish/, /properties/i)],
  [/^pass MessageProperties/, replaceInLine(/\bnull\b/, 'MessageProperties.PERSISTENT_BASIC')],
  [/^set (DeliveryMode: \S+)/, (text, field) => text.replace(/^([^]{0,400}?Publishing\{)/, `$1${field},`)],
  [/^call (\S+\([^()]*\))(?:,| before| after|$)/, insertStatement],
  [/^(noAck: false|persistent: true|prefetchCount: \d+)/, setNestOption],
  [/^(errorBehavior: .*)/, (text, option) => text.replace('({', `({ ${option},`)],
  [/^(\S+\.conf\..*)/, (text, line) => `${text}\n${line}\n`],
];

/** Returns false if the advice is not one that can be followed mechanically at this line. */
export function editCode(checkout: Checkout, advice: string, { file, line }: FindingLocation): boolean {
  if (editElsewhere(checkout, advice, file)) return true;
  const lines = checkout.read(file).split('\n');
  const rest = lines.slice(line - 1).join('\n');
  for (const [pattern, edit] of EDITS) {
    const match = pattern.exec(advice);
    const edited = match === null ? rest : edit(rest, match[1] ?? '');
    if (edited === rest) continue;
    // Python spells its booleans with a capital.
    const spelt = edited
      .replace(/([fF])TRUE/, (_, first) => (first === 'F' ? 'True' : 'true'))
      .replace(/([tT])FALSE/, (_, first) => (first === 'T' ? 'False' : 'false'));
    checkout.write(file, [...lines.slice(0, line - 1), spelt].join('\n'));
    return true;
  }
  return false;
}

/** Advice that concerns the application's settings, or the place where it opens its channels. */
function editElsewhere(checkout: Checkout, advice: string, cited: string): boolean {
  if (advice.includes('createConfirmChannel')) {
    const openers = checkout.files.filter((file) => /\.[cm]?[jt]s$/.test(file));
    for (const file of openers)
      checkout.write(file, checkout.read(file).replaceAll('.createChannel(', '.createConfirmChannel('));
    return checkout.isChanged;
  }
  const module = /^(.*)[\\/]src[\\/]main[\\/]java[\\/]/.exec(cited)?.[1];
  const candidates = {
    'spring.rabbitmq.': module && path.join(module, 'src/main/resources/application.properties'),
    CELERY_: checkout.files.find((file) => file === path.join(cited, '../settings.py')),
  };
  const file = Object.entries(candidates).find(([prefix]) => advice.startsWith(prefix))?.[1];
  if (!file) return false;
  checkout.write(file, `${checkout.read(file)}\n${advice}\n`);
  // A new file is not tracked yet, and may match a pattern that hides it.
  checkout.write(path.join(file, '../.gitignore'), `!${path.basename(file)}\n`);
  return true;
}
