import { enteredAgain } from './laws/entered-again';
import { pocket } from './laws/pocket';
import { replaySaved, type SavedHistory } from './saved';
import { quickLaws } from './laws';
import { isLongRun } from '../../support/harness/long-run';

const histories: Record<string, SavedHistory> = {
  'a second invoice is entered again after a dispute and a hand-out': {
    law: enteredAgain,
    seed: 232438,
    steps: [
      ['purchase', 'an inspection is corrected after the bills', 0, 'plainly'],
      ['purchase', 'the terms now ask for a prepayment', 0, 'plainly'],
      ['disputes', 'mediators decide twice', 0, 'plainly'],
      ['purchase', 'freight is invoiced later', 0, 'plainly'],
      ['purchase', 'the goods are invoiced again', 188772, 'plainly'],
      ['purchase', 'runs its course', 0, 'plainly'],
      ['purchase', 'members took other quantities', 703336, 'plainly'],
    ],
  },
  'an invoice is entered again whose reduction has paid another bill': {
    law: enteredAgain,
    seed: 904251,
    steps: [
      ['association', 'dues are charged', 0, 'without approval'],
      ['purchase', 'members with a good record need not pay ahead', 505962, 'plainly'],
      ['disputes', 'mediators decide twice', 0, 'plainly'],
      ['machine', 'the grant is withdrawn', 0, 'plainly', 'only prepares'],
    ],
  },
  'an invoice is entered again after decisions on both the prepayment and the bill': {
    law: enteredAgain,
    seed: 850661,
    steps: [
      ['purchase', 'members pay all ahead', 747858, 'plainly'],
      ['purchase', 'runs its course', 0, 'plainly'],
      ['disputes', 'mediators decide twice', 0, 'plainly'],
      ['disputes', 'mediators decide twice', 0, 'plainly'],
    ],
  },
  'a credit note is entered again after mediators lowered the prepayment': {
    law: enteredAgain,
    seed: 279533,
    steps: [
      ['purchase', 'members pay all ahead', 0, 'plainly'],
      ['purchase', 'the supplier sends a credit note', 0, 'plainly'],
      ['purchase', 'members took other quantities', 0, 'plainly'],
      ['disputes', 'mediators lower a bill', 0, 'plainly'],
    ],
  },
  'a credit note is entered again that was billed together with its invoice': {
    law: enteredAgain,
    seed: 410484,
    steps: [
      ['machine', 'runs its course', 0, 'plainly'],
      ['round', 'an invoice is voided', 0, 'plainly'],
      ['machine', 'a member leaves the association', 125346, 'plainly'],
      ['sale', 'a cost arrives after the sharing', 0, 'plainly'],
      ['purchase', 'runs its course', 0, 'plainly'],
      ['purchase', 'a member declines', 0, 'plainly'],
      ['purchase', 'an inspection is corrected after the bills', 293794, 'plainly'],
      ['purchase', 'the supplier sends a credit note', 0, 'plainly'],
    ],
  },
  'a credit note follows goods that were rejected, billed and then accepted': {
    law: enteredAgain,
    seed: 0,
    steps: [
      ['purchase', 'runs its course', 975620, 'plainly'],
      ['purchase', 'an inspection is corrected after the bills', 0, 'plainly'],
      ['purchase', 'the supplier sends a credit note', 0, 'plainly'],
    ],
  },
  'an invoice in three parts is entered again after a hand-out': {
    law: enteredAgain,
    seed: 0,
    steps: [
      ['purchase', 'members pay all ahead', 647056, 'plainly'],
      ['association', 'dues are charged', 0, 'plainly'],
      ['purchase', 'an invoice is voided', 0, 'plainly'],
      ['disputes', 'mediators uphold a bill', 0, 'plainly'],
      ['purchase', 'the goods are invoiced again', 498549, 'plainly'],
      ['purchase', 'members took other quantities', 0, 'plainly'],
    ],
  },
  'a round’s invoice with a shared line is entered again after a hand-out': {
    law: enteredAgain,
    seed: 0,
    steps: [
      ['round', 'everybody pays', 535896, 'plainly'],
      ['round', 'a hand-out is corrected', 0, 'plainly'],
    ],
  },
  'the later of two freight invoices is disputed and entered again': {
    law: enteredAgain,
    steps: [
      ['purchase', 'freight is invoiced first', 725071, 'plainly'],
      ['purchase', 'everybody pays', 754396, 'plainly'],
      ['disputes', 'mediators lower a bill', 1160, 'plainly'],
      ['purchase', 'freight is invoiced later', 404410, 'plainly'],
      ['purchase', 'freight is invoiced later', 388505, 'plainly'],
      ['clock', 'six hours pass', 0, 'plainly'],
      ['disputes', 'mediators lower a bill', 614906, 'plainly'],
    ],
    seed: 3,
  },
  'a credit note is entered again twice, and its odd cent moves': {
    law: enteredAgain,
    steps: [
      ['purchase', 'runs its course', 808909, 'plainly'],
      ['purchase', 'an inspection is corrected after the bills', 13, 'plainly'],
      ['purchase', 'freight is invoiced later', 999992, 'twice'],
      ['purchase', 'the supplier sends a credit note', 19, 'plainly'],
      ['purchase', 'an invoice is voided and entered again', 186964, 'after a rejection'],
      ['payments', 'most debts are paid', 12, 'on paper'],
    ],
    seed: 2,
  },
  'an overdue bill of two items is entered again, and one of them was paid': {
    law: enteredAgain,
    steps: [
      ['purchase', 'the goods are invoiced again', 393135, 'plainly'],
      ['purchase', 'an invoice is voided', 691159, 'plainly'],
      ['payments', 'a wrong amount is paid', 999995, 'plainly'],
    ],
    seed: 483488,
  },
  'an invoice is entered again beside a later one for the same goods': {
    law: enteredAgain,
    steps: [
      ['purchase', 'an inspection is corrected after the bills', 69070, 'after a rejection'],
      ['purchase', 'an invoice is voided and entered again', 662939, 'without approval'],
      ['purchase', 'the goods are invoiced again', 999994, 'plainly'],
      ['purchase', 'everybody pays', 343557, 'plainly'],
    ],
    seed: 125486,
  },
  'a bill that continues a prepayment is disputed and entered again': {
    law: enteredAgain,
    steps: [
      ['purchase', 'the terms now ask for a prepayment', 999981, 'plainly'],
      ['purchase', 'the goods are invoiced again', 962574, 'plainly'],
      ['purchase', 'an invoice is voided', 826314, 'plainly'],
      ['disputes', 'mediators lower a bill', 3464, 'plainly'],
    ],
    seed: 741872,
  },
  'a bill is entered again during its dispute, while the member has credit': {
    law: enteredAgain,
    steps: [
      ['purchase', 'members with a good record need not pay ahead', 415070, 'plainly'],
      ['disputes', 'a bill is disputed', 6505, 'plainly'],
      ['disputes', 'mediators lower a bill', 449918, 'plainly'],
    ],
    seed: 16,
  },
  'freight that was billed together with a voiding is voided after a decision': {
    law: enteredAgain,
    steps: [
      ['purchase', 'freight is invoiced later', 460662, 'plainly'],
      ['disputes', 'a bill is disputed', 51583, 'plainly'],
      ['purchase', 'an invoice is voided', 64956, 'plainly'],
      ['disputes', 'mediators return to a dispute', 51584, 'plainly'],
    ],
    seed: 39358,
  },
  'an invoice that lowered a decided bill is voided': {
    law: pocket,
    steps: [
      ['purchase', 'an inspection is corrected after the bills', 188490, 'on paper'],
      ['purchase', 'the goods are invoiced again', 613812, 'plainly'],
      ['purchase', 'an invoice is voided', 805948, 'without approval'],
      ['disputes', 'a dispute is withdrawn', 342063, 'plainly'],
      ['disputes', 'a dispute is withdrawn', 248938, 'plainly'],
      ['disputes', 'mediators return to a dispute', 52890, 'plainly'],
      ['purchase', 'an invoice is voided', 679802, 'plainly'],
    ],
    seed: 10,
  },
  'a round’s credit note with a shared line is entered again after a hand-out': {
    law: enteredAgain,
    steps: [
      ['round', 'runs its course', 11, 'after a rejection'],
      ['round', 'the supplier sends a credit note', 684650, 'plainly'],
      ['round', 'a hand-out is corrected', 571907, 'plainly'],
    ],
    seed: 999993,
  },
  'the later of a debt’s two items is decided, and its invoice is entered again': {
    law: enteredAgain,
    steps: [
      ['round', 'the supplier sends a credit note', 618434, 'on paper'],
      ['round', 'another invoice arrives', 4, 'plainly'],
      ['disputes', 'mediators lower a bill', 19, 'plainly'],
      ['disputes', 'mediators return to a dispute', 151858, 'plainly'],
    ],
    seed: 8,
  },
  'an increase follows a lifted reduction, and its invoice is entered again': {
    law: enteredAgain,
    steps: [
      ['round', 'runs its course', 78476, 'after a rejection'],
      ['payments', 'a payment is entered late', 500913, 'plainly'],
      ['round', 'the supplier sends a credit note', 994905, 'plainly'],
      ['disputes', 'mediators lower a bill', 152228, 'plainly'],
      ['round', 'a hand-out is corrected', 47212, 'twice'],
      ['round', 'another invoice arrives', 521320, 'without approval'],
      ['disputes', 'mediators return to a dispute', 152229, 'plainly'],
    ],
    seed: 12,
  },
  'a reduction is lifted after a hand-out took back a later bill': {
    law: enteredAgain,
    steps: [
      ['round', 'a member returns empties', 520005, 'plainly'],
      ['round', 'the supplier sends a credit note', 732617, 'plainly'],
      ['disputes', 'mediators lower a bill', 152246, 'plainly'],
      ['round', 'another invoice arrives', 387716, 'plainly'],
      ['round', 'a hand-out is corrected', 207431, 'twice'],
      ['disputes', 'mediators return to a dispute', 152247, 'plainly'],
    ],
    seed: 776331,
  },
  'a billing between two entries of an invoice gives credit': {
    law: enteredAgain,
    seed: 947178,
    steps: [
      ['round', 'a member leaves the association', 377266, 'plainly'],
      ['round', 'a member returns empties', 27080, 'without approval'],
      ['machine', 'the funding is cancelled and begun again', 0, 'plainly'],
    ],
  },
};

it.each(Object.entries(histories))('The simulation’s laws (invariants) hold when %s', async (_title, history) => {
  expect(await replaySaved(history, isLongRun ? quickLaws : [])).toBeUndefined();
});
