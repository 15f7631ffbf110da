/** Keeps a line from naming its clients twice. */
import type { ChainLink } from '../result/chain.ts';
import type { DelayCause } from '../result/damage-cause.ts';
import { findWorkloadName } from './names.ts';
import { chooseVerb, formatSubject, quoteFew } from './phrases.ts';

const NOUNS = ['client', 'consumer', 'publisher'];
/** A predicate with one of these does not agree with a plural subject. */
const SINGULAR_WORDS = /^(was|does|never) |\b(its|has|tries)\b/;

/** The rest of a text that begins with these clients; null if it has another subject. */
export function omitSubject(text: string, clients: readonly string[]): string | null {
  const subject = [...NOUNS.map((noun) => formatSubject(noun, clients)), formatEach(clients)]
    .map((each) => `${each} `)
    .find((each) => text.startsWith(each));
  return subject === undefined ? null : text.slice(subject.length);
}

/** The sentence of several clients that share this predicate. */
export function joinSubjects(clients: readonly string[], predicate: string): string {
  const needsSingular = clients.length > 1 && SINGULAR_WORDS.test(predicate);
  return `${needsSingular ? formatEach(clients) : formatSubject('client', clients)} ${predicate}`;
}

function formatEach(clients: readonly string[]): string {
  return `Each of ${quoteFew(clients, 'clients')}`;
}

/** Whom the cause of a delay may begin with: its workloads, or the instance of the only one that the records follow. */
export function listSubjects({ clients, actor = '' }: DelayCause): readonly string[] {
  return clients.length === 1 && findWorkloadName(actor) === clients[0] ? [actor] : clients;
}

/** True if these clients began to wait together with the client of the link, and for the same thing. */
export function sharesWait(delay: DelayCause, link: ChainLink): boolean {
  const { outcome, kind, time, text } = delay;
  if (
    outcome !== 'waited' ||
    !link.key ||
    kind !== link.kind ||
    Math.abs((time ?? Infinity) - link.time) >= 1
  )
    return false;
  const predicate = omitSubject(text, listSubjects(delay));
  return predicate !== null && predicate === omitSubject(link.text, [link.actor]);
}

/** The text with a pronoun in place of these clients, if it begins with them. */
export function replaceSubject(text: string, clients: readonly string[]): string {
  const rest = omitSubject(text, clients);
  return rest === null ? text : `${chooseVerb(clients, 'It', 'They')} ${rest}`;
}
