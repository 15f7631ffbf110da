/** Names the other runs of a search. */
import { formatSeconds, quoteFew } from '../../text/phrases.ts';
import { describeFaultLengths, formatLength } from '../scorecard/scorecard-words.ts';
import { describeStage } from '../words/fault-aim.ts';
import type { CaseSubjects } from '../../fixes/trials/case-subject.ts';
import type { FaultVariation } from '../../runs/fault-lengths.ts';
import { createDescriber } from '../words/statement-texts.ts';
import { nameOneFault } from '../words/fault-nouns.ts';
import type { PlacementTarget } from '../../fixes/trials/placements.ts';

/** A noun phrase: `a partition of 80 s on mq2`. */
export const nameCase = createDescriber<CaseSubjects>({
  own: nameOwnFault,
  varied: (variation, own) => {
    const { aim, changes, seed } = variation;
    const fault = nameLength(variation) ?? nameOwnFault(own);
    if (aim !== undefined) return `${fault} ${describeStage(aim)}`;
    return fault + (changes.length === 0 ? ` (seed ${seed})` : '');
  },
  elsewhere: (own, place) => `${nameOwnFault(own)} ${describePlacement(place)}`,
  longerFault: (noun, seconds) => `${nameOneFault(noun)} of ${formatSeconds(seconds)}`,
  shiftedFault: (seconds) =>
    `the fault ${formatSeconds(Math.abs(seconds))} ${seconds < 0 ? 'earlier' : 'later'}`,
  longerRun: () => 'a run of twice the length',
  otherFailure: ({ name, plainName = name, lastsS, beginsWithNode }) =>
    (beginsWithNode ? 'a run with ' : '') +
    (lastsS === undefined ? name : `${plainName} for ${formatLength(lastsS)}`),
  fullSize: () => 'the run at full size',
  judged: (name) => name,
});

/** `a freeze of 20 s`, or `the same fault` if it has no length. */
function nameOwnFault(own: FaultVariation): string {
  return nameLength(own) ?? 'the same fault';
}

function nameLength({ fault, faultSeconds }: FaultVariation): string | null {
  return faultSeconds === null ? null : describeFaultLengths(fault, [faultSeconds]);
}

/** Follows the name of the fault: `on mq2`, `with "depot" connected to mq2`. */
export function describePlacement({ node, zone, clients }: PlacementTarget): string {
  return [
    node && `on ${node}`,
    zone && `in zone ${zone}`,
    clients && `with ${quoteFew(clients.names, 'clients')} connected to ${clients.node ?? 'other nodes'}`,
  ]
    .filter(Boolean)
    .join(' ');
}
