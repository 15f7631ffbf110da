/** What a row of the service graph says, in the terminal and on the page. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { isLongWait, type ServiceRow, type ServiceTree, wasHit } from '../../analysis/result/service-tree.ts';
import {
  countDuplicates,
  findOutcomeMeasure,
  isServiceDamage,
  type ServiceDamage,
  type ServiceNode,
  type ServiceOutcome,
  sumDamage,
} from '../../analysis/result/services.ts';
import { isSubstantial } from '../../analysis/result/substantial.ts';
import { describeLaneWait, listWaitLengths } from './lane-names.ts';
import {
  chooseLengthFormat,
  formatCounted,
  formatNumber,
  formatSeconds,
  type LengthFormat,
} from '../../text/phrases.ts';

export interface ServiceRemark {
  readonly kind: 'own' | 'inherited' | 'unknown' | 'wait' | 'lateness';
  /** `120 of 360 dropped`, and `120 dropped`. */
  readonly text: string;
  readonly shortText: string;
  readonly isSubstantial: boolean;
  /** The entries of the graph that it counts. */
  readonly damage: readonly ServiceDamage[];
}

const FOLDED_NAMES_MAX = 20;
/** What fits on one line beside a label and the number of the rest. */
const OTHER_CHARACTERS_MAX = 52;
const JOINED_NAMES_MAX = 4;
const JOINS_MAX = 3;

/** What the rows of one tree have in common. */
interface RemarkStyle {
  /** True if they give the repeats of their duplicates, because some row has far more of those. */
  readonly countsRepeats: boolean;
  readonly formatLength: LengthFormat;
}

/** A page has room for the repeats beside the duplicates. */
const PLAIN_STYLE: RemarkStyle = { countsRepeats: false, formatLength: formatSeconds };

export function chooseRemarkStyle(nodes: readonly ServiceNode[]): RemarkStyle {
  return {
    countsRepeats: nodes.some((node) => countHeavyRepeats(node, countDuplicates(node)) !== null),
    formatLength: chooseLengthFormat([
      ...listWaitLengths(nodes.map(({ wait }) => wait)),
      ...nodes.filter(isLate).map(({ lateness }) => lateness!.seconds),
    ]),
  };
}

/** Messages that were pending during a wait are that late, which needs no second mention. */
function isLate({ wait, lateness }: ServiceNode): boolean {
  return (
    lateness?.substantial === true &&
    isSubstantial('outage', lateness.seconds - (wait ? wait.until - wait.from : 0))
  );
}

/** The substantial ones come first. */
export function listServiceRemarks(node: ServiceNode, style = PLAIN_STYLE): readonly ServiceRemark[] {
  const { wait, lateness } = node;
  const counts = [...listOwn(node), ...listInherited(node)];
  const remark = (kind: ServiceRemark['kind'], text: string, substantial = true): ServiceRemark => ({
    kind,
    text,
    shortText: text,
    isSubstantial: substantial,
    damage: [],
  });
  return [
    ...(style.countsRepeats ? restateAsRepeats(counts, node) : counts),
    ...(node.may_have_missed_more
      ? [remark('unknown', `may have missed ${node.processed < node.due ? 'more' : 'some'}`)]
      : []),
    ...(node.may_have_repeated_more ? [remark('unknown', 'may have repeated work')] : []),
    ...(wait ? [remark('wait', describeWait(wait, style.formatLength), isLongWait(wait))] : []),
    ...(isLate(node) ? [remark('lateness', `up to ${style.formatLength(lateness!.seconds)} late`)] : []),
  ].toSorted((a, b) => Number(b.isSubstantial) - Number(a.isSubstantial));
}

function describeWait(wait: NonNullable<ServiceNode['wait']>, formatLength: LengthFormat): string {
  const who = wait.instances === undefined ? '' : `${formatCounted(wait.instances, 'instance')} `;
  return who + describeLaneWait(wait, formatLength);
}

function listOwn(node: ServiceNode): readonly ServiceRemark[] {
  const { own, kind, due } = node;
  const isOutput = ({ place }: (typeof own)[number]): boolean => place === 'publish' && kind === 'subscriber';
  const byOutcome = groupBy(own.filter(isServiceDamage), (each) => `${each.outcome} ${isOutput(each)}`);
  return [...byOutcome.values()].map((damage) => {
    const { outcome } = damage[0]!;
    const count = sumDamage(damage);
    const ofOutputs = isOutput(damage[0]!);
    const word = nameOutcome(outcome, count);
    const shortText = `${ofOutputs ? formatCounted(count, 'output') : formatNumber(count)} ${word}`;
    const share = ofOutputs ? shortText : `${formatNumber(count)} of ${formatNumber(due)} ${word}`;
    const text = outcome === 'duplicates' ? formatCounted(count, 'duplicate') : share;
    return {
      kind: 'own',
      text,
      shortText,
      isSubstantial: isSubstantial(findOutcomeMeasure(outcome), count),
      damage,
    };
  });
}

function listInherited(node: ServiceNode): readonly ServiceRemark[] {
  return [...groupBy(node.inherited.filter(isServiceDamage), ({ outcome }) => outcome === 'duplicates')].map(
    ([isRepeat, damage]) => {
      const count = sumDamage(damage);
      const shortText = `${formatNumber(count)} ${isRepeat ? nameOutcome('duplicates', count) : 'never arrived'}`;
      // Inherited damage has the threshold of refusals, because its origin already states even one loss.
      return {
        kind: 'inherited',
        text: shortText,
        shortText,
        isSubstantial: isSubstantial('refused', count),
        damage,
      };
    },
  );
}

/** In a requeue loop, the number of duplicates alone would hide the load. Null in other cases. */
export function countHeavyRepeats(node: ServiceNode, duplicates: number): number | null {
  const repeats = node.completions - node.processed;
  return duplicates > 0 && duplicates === countDuplicates(node) && repeats >= 2 * duplicates ? repeats : null;
}

/** Shows a service's total repeats in the larger of its two remarks on duplicates, own or inherited. */
function restateAsRepeats(remarks: readonly ServiceRemark[], node: ServiceNode): readonly ServiceRemark[] {
  const [larger, smaller] = remarks
    .filter(({ damage }) => damage[0]!.outcome === 'duplicates')
    .toSorted((a, b) => sumDamage(b.damage) - sumDamage(a.damage));
  const repeats = Math.max(node.completions - node.processed, countDuplicates(node));
  return remarks.map((remark) => {
    if (remark !== larger && remark !== smaller) return remark;
    const text =
      remark === larger
        ? formatCounted(repeats, 'repeat')
        : `${formatNumber(sumDamage(remark.damage))} repeated ${remark.kind === 'own' ? 'here' : 'upstream'}`;
    return { ...remark, text, shortText: text };
  });
}

function nameOutcome(outcome: ServiceOutcome, count: number): string {
  if (outcome === 'duplicates' && count === 1) return 'duplicate';
  return (
    ({ circling: 'retrying', 'failed calls': 'failed' } as Partial<Record<ServiceOutcome, string>>)[
      outcome
    ] ?? outcome
  );
}

/** The sources of a row that the tree does not show. */
export function listOtherSources({ node, parent }: ServiceRow): readonly string[] {
  return [...new Set(node.sources.map(({ name }) => name))].filter((name) => name !== parent?.name);
}

/** The lines below the rows, each with its label. */
export function listTreeFootnotes({
  rows,
  folded,
  unaffected,
  idle,
}: ServiceTree): readonly { readonly label: string; readonly text: string; readonly isAffected: boolean }[] {
  const joined = rows.filter((row) => listOtherSources(row).length > 0).map(({ node }) => node);
  const joins = [...groupBy(joined, ({ sources }) => joinNames(sources, JOINED_NAMES_MAX))].map(
    ([sources, nodes]) => `${joinNames(nodes, JOINED_NAMES_MAX)} ← ${sources}`,
  );
  const footnotes = [
    {
      label: '*',
      text: joins.slice(0, JOINS_MAX).join('; ') + (joins.length > JOINS_MAX ? '; …' : ''),
      isAffected: false,
    },
    { label: 'also affected:', text: joinNames(folded.filter(wasHit), FOLDED_NAMES_MAX), isAffected: true },
    {
      label: 'slightly or possibly affected:',
      text: joinNames(
        folded.filter((node) => !wasHit(node)),
        FOLDED_NAMES_MAX,
      ),
      isAffected: true,
    },
    { label: 'not affected:', text: joinFewNames(unaffected), isAffected: false },
    { label: 'no messages:', text: joinFewNames(idle), isAffected: false },
  ];
  return footnotes.filter(({ text }) => text !== '');
}

function joinFewNames(nodes: readonly ServiceNode[]): string {
  let characters = 0;
  const fitting = nodes.filter(({ name }) => (characters += name.length + 2) <= OTHER_CHARACTERS_MAX + 2);
  return joinNames(nodes, Math.max(1, fitting.length));
}

function joinNames(named: readonly { readonly name: string }[], most: number): string {
  const names = [...new Set(named.map(({ name }) => name))];
  return (
    names.slice(0, most).join(', ') +
    (names.length > most ? ` and ${formatNumber(names.length - most)} more` : '')
  );
}
