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
  'a bill below its prepayment is corrected': { seed: 444866, steps: [] },
  'mediators decide twice on a bill that was written off and then raised': {
    seed: 951647,
    steps: [
      ['association', 'dues are charged, and their title, amount and due date are corrected', 785060, 'plainly'],
      ['round', 'runs its course', 465980, 'plainly'],
      ['payments', 'a debt is written off', 172552, 'plainly'],
      ['round', 'a price that is not listed is corrected', 962682, 'after a rejection'],
      ['round', 'a basket is taken out after the order', 926601, 'plainly'],
      ['round', 'runs its course', 200608, 'plainly'],
      ['round', 'a member takes goods that are not listed', 414902, 'plainly'],
      ['round', 'the next rounds open by themselves', 821683, 'plainly'],
      ['payments', 'a payment moves to another member', 514910, 'without approval'],
      ['round', 'runs its course', 317600, 'plainly'],
      ['round', 'a member takes goods that are not listed after the bills', 863787, 'plainly'],
      ['payments', 'a payment is entered for the wrong member', 405698, 'plainly'],
      ['association', 'dues are charged', 324272, 'without approval'],
      ['round', 'a basket is moved to another member', 578959, 'plainly'],
      ['round', 'a member is asked in place of a slip', 394801, 'without approval'],
      ['disputes', 'mediators lower a bill', 95896, 'plainly'],
      ['payments', 'a debt is written off', 257768, 'plainly'],
      ['disputes', 'mediators return to a dispute', 676861, 'plainly'],
      ['round', 'runs its course', 863547, 'twice'],
      ['payments', 'a payment is corrected', 129019, 'plainly'],
      ['round', 'a basket is taken out after the delivery', 989349, 'plainly'],
      ['payments', 'a write-off is reversed', 256598, 'on paper'],
    ],
  },
  'a credit note exceeds its invoice without tax': {
    seed: 246068,
    steps: [
      ['purchase', 'an approved invoice is voided', 612799, 'plainly'],
      ['purchase', 'the supplier sends a credit note', 602567, 'plainly'],
      ['purchase', 'goods that are left over go to another member after the bills', 684674, 'plainly'],
    ],
  },
  'the cost of a completed run is withdrawn and stated again': { seed: 239867, steps: [] },
  'the correction of a former member’s order waits': {
    seed: 123765,
    steps: [
      ['purchase', 'freight is invoiced first', 426876, 'after a rejection'],
      ['association', 'a member leaves', 377605, 'plainly'],
      ['purchase', 'an approved invoice is voided', 627645, 'plainly'],
      ['purchase', 'a member’s order is corrected after the bills', 216161, 'without approval'],
    ],
  },
};

it.each(Object.entries(histories))('The laws hold if %s', async (_title, history) => {
  expect((await findBreach(history, quickLaws))?.report).toBeUndefined();
});
