/** The manual's comparison of what the client libraries and frameworks do with messages. */
import type { HandlingQuestion, MessageHandling } from '../../sim/catalog/clients/handling-questions.ts';
import { MESSAGE_HANDLING } from '../../sim/catalog/clients/message-handling.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { SECOND_US } from '../../sim/time.ts';

type Answer = MessageHandling[HandlingQuestion];

const HEADINGS: Readonly<Record<HandlingQuestion, string>> = {
  prefetched: 'Buffered, manual acks',
  autoAcked: 'Buffered, automatic acks',
  running: 'A running handler',
  nacked: 'Nacked',
  unconfirmed: 'Unconfirmed',
  disconnected: 'Publish while disconnected',
  fullBuffer: 'Send buffer full',
  reading: 'A publisher reads',
};

const MARKS: Readonly<Record<Answer['basis'], string>> = { recorded: '', source: ' †', application: ' ‡' };

function formatAnswer(answer: Answer): string {
  if (answer.kind === 'handled_for_a_time') return `handled for ${answer.graceUs / SECOND_US} s`;
  if (answer.kind === 'times_out') return `times out after ${answer.timeoutUs / SECOND_US} s`;
  if (answer.kind === 'limited') return `fails beyond ${answer.messages.toLocaleString('en')}`;
  return answer.kind.replaceAll('_', ' ');
}

const formatRow = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;

export function formatLibraries(): readonly string[] {
  const questions = Object.keys(HEADINGS) as HandlingQuestion[];
  const rows = [...groupBy(Object.entries(MESSAGE_HANDLING), ([, handling]) => handling)].map(
    ([handling, clients]) => [
      clients.map(([name]) => `\`${name}\``).join(', '),
      ...questions.map((question) => formatAnswer(handling[question]) + MARKS[handling[question].basis]),
    ],
  );
  return [
    formatRow(['Client', ...Object.values(HEADINGS)]),
    `${'|---'.repeat(questions.length + 1)}|`,
    ...rows.map(formatRow),
  ];
}
