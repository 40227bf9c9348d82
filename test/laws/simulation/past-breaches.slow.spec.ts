import type { History } from './history';
import { quickLaws } from './laws';
import { findBreach } from './search';

const histories: Record<string, History> = {
  'freight was shared by the mistyped price of unlisted goods': {
    seed: 234730,
    steps: [['round', 'members choose among several places', 759084, 'plainly']],
  },
  'a run of dues that charged only an officer’s firm is withdrawn': {
    seed: 593085,
    steps: [
      ['association', 'dues are charged and taken back', 607231, 'plainly'],
      ['association', 'dues are charged, and their title, amount and due date are corrected', 517306, 'plainly'],
    ],
  },
  'a shop price is corrected from a version that only dropped an unordered article': {
    seed: 929882,
    steps: [
      ['round', 'a member returns crates', 55513, 'plainly'],
      ['round', 'a member is asked in place of a slip', 347104, 'plainly'],
      ['round', 'runs its course', 822464, 'plainly'],
      ['round', 'runs its course', 42731, 'plainly'],
      ['round', 'runs its course', 964852, 'plainly'],
      ['round', 'runs its course', 618598, 'plainly'],
      ['round', 'a shop price is corrected after the bills', 992825, 'plainly'],
    ],
  },
  'mediators lowered a raised bill, which is issued again after its grace period': {
    steps: [
      ['purchase', 'an order is moved after the bills', 925827, 'plainly'],
      ['purchase', 'an inspection is corrected after the bills', 815146, 'twice'],
      ['disputes', 'mediators uphold a bill', 238670, 'plainly'],
      ['purchase', 'an inspection is corrected after the bills', 370607, 'on paper'],
      ['purchase', 'an invoice is voided', 7338, 'plainly'],
      ['purchase', 'the goods are invoiced again', 44487, 'plainly'],
      ['disputes', 'mediators lower a bill', 563881, 'after a rejection'],
    ],
    seed: 481339,
  },
};

it.each(Object.entries(histories))('The laws hold if %s', async (_title, history) => {
  expect((await findBreach(history, quickLaws))?.report).toBeUndefined();
});
