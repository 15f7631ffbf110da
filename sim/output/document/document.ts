/**
 * What a feature has to say, as plain data. Texts are never escaped, padded or coloured here: that is the job of the
 * renderers for the terminal, Markdown and HTML. Types only.
 */
import type { ServiceGraph } from '../../analysis/result/services.ts';
import type { RunLanes } from '../../analysis/result/lanes.ts';
import type { Problem } from '../../scenario/problem.ts';

export interface Document {
  /** The subject, such as the name of a scenario. The terminal leaves it out, since the user has just typed it. */
  readonly title: string;
  /** What was examined: `simulated: 3 nodes, RabbitMQ 4.3`. */
  readonly subtitle?: string;
  readonly blocks: readonly Block[];
  /** The command that reproduces the result. Markdown and pages end with it. */
  readonly rerun?: string;
  /** The small print of a page. */
  readonly footer?: string;
}

/** The forms in which a document is read. `brief` and `full` are the terminal without and with `--details`. */
export type Medium = 'brief' | 'full' | 'markdown' | 'page';

/** The meanings that a badge, a label or a bar can carry. */
export type Tone =
  | 'lost'
  | 'unconfirmed'
  | 'duplicated'
  | 'redelivered'
  | 'stalled'
  | 'fault'
  | 'good'
  | 'bad'
  | 'unsure';

export type TextTone = Tone | 'muted';

export interface TextSpan {
  readonly text: string;
  /** `lead` is the main statement of its paragraph, which only pages emphasise. */
  readonly style?: 'code' | 'strong' | 'lead';
  readonly tone?: TextTone;
  /** The id of an element on the same page. */
  readonly link?: string;
  /** Another view of the same page: the query of its address, and its name for those who cannot see the context. */
  readonly view?: { readonly query: string; readonly name: string };
}

export type Inline = string | readonly (string | TextSpan)[];

export type Block = ContentBlock | OnlyBlock;

/** The blocks that a renderer meets. */
export type ContentBlock =
  | AnswerBlock
  | AsideBlock
  | SectionBlock
  | TopicBlock
  | ItemBlock
  | DetailsBlock
  | VerdictBlock
  | AlertBlock
  | FieldBlock
  | ParagraphBlock
  | ListBlock
  | TableBlock
  | TimelineBlock
  | LanesBlock
  | ChangesBlock
  | CodeBlock
  | CommandBlock
  | ProblemsBlock
  | FigureBlock;

interface BlockContainer {
  readonly blocks: readonly Block[];
}

interface Abridged {
  /** The number of items that the terminal shows without `--details`. It counts the rest. */
  readonly limit?: number;
}

/** Content for some media, such as a hint about a flag, or a listing that is too long for a terminal. */
export interface OnlyBlock extends BlockContainer {
  readonly kind: 'only';
  readonly media: readonly Medium[];
}

/** What a reader needs first. It is the first screen of a page. */
export interface AnswerBlock extends BlockContainer {
  readonly kind: 'answer';
}

/** The picture or the facts that accompany an answer. */
export interface AsideBlock extends BlockContainer {
  readonly kind: 'aside';
}

/** A group of blocks. With a number or a tag it is an entry, such as a finding or a step. */
export interface SectionBlock extends BlockContainer {
  readonly kind: 'section';
  readonly title?: Inline;
  readonly number?: number;
  readonly tag?: { readonly text: string; readonly tone: TextTone };
  readonly id?: string;
  /** Its name in the navigation of a page. It needs an id. */
  readonly shortTitle?: string;
}

/** A part of an answer, such as "Why". In a terminal, its blocks are indented below its title. */
export interface TopicBlock extends BlockContainer {
  readonly kind: 'topic';
  readonly title: string;
  readonly tone?: TextTone;
}

/** A statement with its details below it, such as a problem with its cause, or a step with its gains. */
export interface ItemBlock extends BlockContainer {
  readonly kind: 'item';
  /** A number or a sign before the text. */
  readonly mark?: TextSpan;
  readonly text: Inline;
  /** The keys of the run's problems that it states. */
  readonly problems?: readonly string[];
  /** The `--set` arguments that apply this step. */
  readonly set?: readonly string[];
}

/** A section that only `--details` or a click opens. */
export interface DetailsBlock extends BlockContainer {
  readonly kind: 'details';
  readonly title: string;
  /** What it holds, in a few words. */
  readonly summary?: string;
  readonly id?: string;
}

export interface VerdictBlock {
  readonly kind: 'verdict';
  readonly label: string;
  readonly tone: Tone;
  /** Follows the label on its line. */
  readonly text: string;
  /** Replaces `text` where it stands alone, as a heading. */
  readonly headline?: string;
}

/** Something to know before the verdict, such as a failed expectation. */
export interface AlertBlock {
  readonly kind: 'alert';
  readonly label: string;
  readonly text: Inline;
  /** `file:line`. */
  readonly location?: string;
}

/** A label with its text, its blocks, or both. */
export interface FieldBlock extends BlockContainer {
  readonly kind: 'field';
  readonly label: string;
  readonly text: Inline;
  readonly tone?: TextTone;
}

export interface ParagraphBlock {
  readonly kind: 'paragraph';
  readonly isProse?: boolean;
  readonly text: Inline;
}

export interface ListBlock extends Abridged {
  readonly kind: 'list';
  readonly isNumbered?: boolean;
  readonly items: readonly Inline[];
}

export interface TableBlock extends Abridged {
  readonly kind: 'table';
  readonly columns: readonly TableColumn[];
  readonly rows: readonly TableRow[];
  /** The rows are alternatives, among which the reader chooses. */
  readonly isChoice?: boolean;
  /** The alternatives are the columns instead, and each row is a measure. A terminal never wraps such a row. */
  readonly isByMeasure?: boolean;
  /** Its cells are read across and down, so a phone does not stack them. */
  readonly isMatrix?: boolean;
  /** The same table by measure, for where this one is too wide. It has a column for each row, but no remarks. */
  readonly transposed?: TableBlock;
}

export interface TableColumn {
  readonly heading: string;
  /** `prose` is wrapped readily, and `text` only if the terminal is too narrow for it. */
  readonly holds: 'number' | 'text' | 'prose';
  /** The length of its texts, for a table whose rows are printed as they become known. */
  readonly characters?: number;
}

export interface TableRow {
  readonly cells: readonly Inline[];
  readonly role?: 'recommended' | 'ineffective';
  /** A sign for the outcome of the row, such as `✓`. */
  readonly mark?: TextSpan;
  /** What no column shows. */
  readonly remark?: Inline;
  /** The arguments of `--set` that choose this row. */
  readonly set?: readonly string[];
}

export interface TimelineBlock extends Abridged {
  readonly kind: 'timeline';
  readonly events: readonly TimelineBlockEvent[];
  /** True if the times of the events are the durations of consecutive parts, instead of moments. */
  readonly isLengths?: boolean;
  /** True if a page also marks these events in its lanes, with letters. */
  readonly isPinned?: boolean;
}

export interface TimelineBlockEvent {
  readonly day?: string;
  readonly time: string;
  /** With `isLengths`: the length, for a bar. */
  readonly seconds?: number;
  readonly text: Inline;
  /** Where it is recorded: `mq1.log:12`. */
  readonly source?: string;
  readonly remark?: string;
}

/** The timeline of a run in characters. A page has a figure instead. */
export interface LanesBlock {
  readonly kind: 'lanes';
  readonly lanes: RunLanes;
  /** Lanes with the same end and bins, whose columns and scale of damage these share. */
  readonly beside?: RunLanes;
  readonly services?: ServiceGraph | undefined;
  /** Further runs with the same end and bins. They share the axis and the scales of `lanes`. */
  readonly below?: readonly TitledLanes[];
}

interface TitledLanes {
  /** The lines above the lanes. Each is a list of spans, which get lines of their own if it is too wide. */
  readonly heading: readonly (readonly TextSpan[])[];
  readonly lanes: RunLanes;
}

/** Lines to copy, each into its own place. */
export interface ChangesBlock extends Abridged {
  readonly kind: 'changes';
  readonly items: readonly {
    /** A file, or a word such as `policy`. */
    readonly place: string;
    /** The place for readers who have not seen the command line. */
    readonly placeInWords: string;
    readonly text: string;
    /** An instruction for developers instead of a line. */
    readonly isProse: boolean;
  }[];
}

/** Lines that are never wrapped, such as a file, a diff or a drawing. */
export interface CodeBlock {
  readonly kind: 'code';
  readonly lines: readonly Inline[];
  readonly language?: string;
}

/** A command of Watership, which must survive being pasted. */
export interface CommandBlock {
  readonly kind: 'command';
  readonly label: string;
  readonly text: string;
}

/** Mistakes in a file, each with its line of source. */
export interface ProblemsBlock {
  readonly kind: 'problems';
  readonly problems: readonly Problem[];
}

/** A chart or an interactive part. Only pages have it, and only if they get a drawing with this name. */
export interface FigureBlock {
  readonly kind: 'figure';
  readonly name: string;
}
