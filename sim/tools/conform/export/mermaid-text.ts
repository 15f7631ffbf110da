/** Writes Mermaid text. Many characters have a meaning there, so texts from outside go through `escaped`. */
import type { TimelineLine } from '../../../output/report-data/format/run-report.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { toPrintable } from '../../../text/printable.ts';

const entities: Readonly<Record<string, string>> = {
  '#': '#35;',
  ';': '#59;',
  '"': '#quot;',
  '<': '#lt;',
  '>': '#gt;',
  '%': '#37;',
  '{': '#123;',
  '}': '#125;',
};
/** Longest line of a note in characters. Mermaid does not wrap notes itself. */
const noteCharacters = 60;

export class SequenceDiagram {
  private readonly participants: string[] = [];
  private readonly lines: string[] = [];

  /** Adds a participant if it is new, and returns its place, from 0 on the left. */
  participant(name: string): number {
    const known = this.participants.indexOf(name);
    return known >= 0 ? known : this.participants.push(name) - 1;
  }

  /** Draws an arrow from one participant to another. The arrow ends in a cross if `arrives` is false. */
  arrow(timeUs: number, from: number, to: number, text: string, arrives = true): void {
    this.lines.push(
      `${toParticipantId(from)}${arrives ? '->>' : '-x'}${toParticipantId(to)}: ${formatSeconds(timeUs)} ${wrapText(text)}`,
    );
  }

  note(timeUs: number, from: number, to: number, text: string): void {
    const over =
      from === to
        ? toParticipantId(from)
        : `${toParticipantId(Math.min(from, to))},${toParticipantId(Math.max(from, to))}`;
    this.lines.push(`Note over ${over}: ${formatSeconds(timeUs)} ${wrapText(text)}`);
  }

  toString(): string {
    const participants = this.participants.map(
      (name, place) => `participant ${toParticipantId(place)} as ${escapeMermaid(name)}`,
    );
    return ['sequenceDiagram', ...[...participants, ...this.lines].map((line) => `  ${line}`), ''].join('\n');
  }
}

/** Draws a timeline. Each line is a note over the nodes that it names, or over all nodes. */
export function drawMermaidTimeline(nodes: Scenario['nodes'], keyEvents: readonly TimelineLine[]): string {
  const diagram = new SequenceDiagram();
  const places = new Map(nodes.map(({ name }) => [name, diagram.participant(name)]));
  for (const { timeUs, sentence } of keyEvents) {
    const words = new Set(sentence.split(/[\s,;()|]+/));
    const named = [...places].filter(([node]) => words.has(node)).map(([, place]) => place);
    const over = named.length > 0 ? named : [...places.values()];
    diagram.note(timeUs, Math.min(...over), Math.max(...over), sentence);
  }
  return diagram.toString();
}

function toParticipantId(place: number): string {
  return `p${place + 1}`;
}

function formatSeconds(timeUs: number): string {
  return `${(timeUs / 1_000_000).toFixed(3)} s`;
}

function wrapText(text: string): string {
  const lines: string[] = [''];
  for (const word of text.split(' ')) {
    const line = lines.at(-1)!;
    if (line !== '' && line.length + word.length > noteCharacters) lines.push(word);
    else lines[lines.length - 1] = line === '' ? word : `${line} ${word}`;
  }
  return lines.map(escapeMermaid).join('<br/>');
}

function escapeMermaid(text: string): string {
  return toPrintable(text).replaceAll(/[#;"<>%{}]/g, (character) => entities[character] ?? '');
}
