/**
 * The order of the released rules. Journal records cite a rule by its index, so a rule that moved would change the
 * trace hashes in users' baselines. Each release appends its new rules here.
 */
const RELEASED = `
  OVR-1..6 NET-1..25 CLU-1..29 PAR-1..33 MIR-1..53 BRK-1..58 QQ-1..28 CLI-1..21 K-1..6 K-8..26 K-30..38 C4-1..2
  C4-4..15 C4-20..24 C4-26 Q4-3..4 Q4-6 Q4-8 Q4-12..13 Q4-16 Q4-19..20 Q4-25..34 Q4-38 Q4-40 S4-1..12 S4-15..21 B4-8
  B4-10 B4-12..13 V40-1..4 U-2 U-4 U-7 U-12 U-21 U-29 U-32..33 U-35 U-38 U-41 QQ-29 U-25..26 U-28 U-36 U-61 BRK-59..60
  V40-5 QQ-30 KB-1..4 KB-8..9 KB-20 KB-22..23 KB-25 KB-28 KB-30 KB-44 KB-64 KB-66 CLI-22 BRK-61..62 V40-6 B4-18 QQ-31
  CLI-23..26 MEM-1..17 DSK-1..8 BRK-63..81 CLU-30 QQ-32..43 S4-22..25 NET-26..27 MIR-54 PAR-34..41 NET-28 V40-7
  MQ-1..20 MJ-1..5 S4-26..33 CLI-27 SP-1..9 A1-1..6 A1-8 A1-10 A1-13..17 V44-1..2 CLI-28 MQ-21..25 MJ-6..8 SP-10 A1-18
  BRK-85..87 KB-29 V44-3 NET-29..31 CLU-31 NET-32..34 PAR-42 QQ-44..54 MIR-55..61 BRK-88
  SP-11 C4-27 CLI-29..32 CLU-32 CLI-33 CLU-33 CLI-34 CLU-34 S4-34..38 K-39..42 QQ-55..61 BRK-89..97`;

function expandRange(range: string): readonly string[] {
  const [chapter, first, last = first] = range.split(/-|\.\./);
  const length = Number(last) - Number(first) + 1;
  return Array.from({ length }, (_, nth) => `${chapter}-${Number(first) + nth}`);
}

/** The released rules in their fixed order, and then the others by number. */
export function sortRules<Entry extends { readonly id: string }>(rules: readonly Entry[]): readonly Entry[] {
  const released = RELEASED.trim().split(/\s+/).flatMap(expandRange);
  const indices = new Map(released.map((id, index) => [id, index]));
  const rank = ({ id }: Entry): number => indices.get(id) ?? released.length + Number(id.split('-')[1]);
  return rules.toSorted((a, b) => rank(a) - rank(b));
}
