import type { RulePack } from './schema';

const commercialCode = {
  source: 'Commercial Code of Ethiopia, 1960, own text; replaced by Proclamation 1243/2021',
  startsAt: 1960,
  expiresAt: 2021,
};
const ohada = { source: 'OHADA Uniform Act on Cooperative Societies of 15 December 2010, own text', startsAt: 2010 };

/** Each of two reserves gets a fifth of a surplus until it equals the capital. Members who leave get none of it. */
const rulesOfAllCooperatives: RulePack['rules'] = [
  { rule: 'RESERVED_SURPLUS', value: '2/5', clause: 'arts. 113-116', ...ohada },
  { rule: 'RESERVES_UP_TO', value: '2', clause: 'arts. 113-114', ...ohada },
  { rule: 'EXIT_PAID_DAYS', value: '365', clause: 'art. 11', ...ohada },
];

/**
 * The built-in rule packs. They contain only the articles of each law that were read.
 * Values without a source (most quorums and majorities) are left out, and the founders have to decide them.
 * Where a source says "own text", the law itself was read, not a text about it.
 */
export const laws: readonly (RulePack & { readonly id: string })[] = [
  {
    id: 'ethiopia_plc',
    name: 'Private limited company, Ethiopia',
    rules: [
      { rule: 'FEWEST_MEMBERS', value: '2', clause: 'art. 510(2)', ...commercialCode },
      { rule: 'MOST_MEMBERS', value: '50', clause: 'art. 510(2)', ...commercialCode },
      { rule: 'LEAST_CAPITAL', value: '15000', clause: 'art. 512', ...commercialCode },
      { rule: 'SHARE_PRICE', value: '10', clause: 'art. 512', ...commercialCode },
    ],
  },
  {
    id: 'ohada_scoops',
    name: 'Simplified cooperative society (SCOOPS), OHADA',
    rules: [
      { rule: 'FEWEST_MEMBERS', value: '5', clause: 'art. 204', ...ohada },
      { rule: 'NOTICE_DAYS', value: '15', clause: 'arts. 232-233', ...ohada },
      ...rulesOfAllCooperatives,
    ],
  },
  {
    id: 'ohada_coop_ca',
    name: 'Cooperative society with a board (COOP-CA), OHADA',
    rules: [
      { rule: 'FEWEST_MEMBERS', value: '15', clause: 'art. 267', ...ohada },
      // Each member has one vote, whatever its shares.
      { rule: 'VOTES_BY_SHARES', value: '0', clause: 'art. 378', ...ohada },
      ...rulesOfAllCooperatives,
    ],
  },
];
