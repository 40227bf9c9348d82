// In each of these histories, the product, an audit or a law once misjudged what members owed, or whether they were late.
import { isLongRun } from '../../support/harness/long-run';
import { quickLaws } from './laws';
import { deedsAndDebts } from './laws/deeds-and-debts';
import { enteredAgain } from './laws/entered-again';
import { lateMeansLate } from './laws/late';
import { mendedMistakeOf } from './laws/mended-mistake';
import { ownFirm } from './laws/own-firm';
import { periodReplay } from './laws/period-replay';
import { pocket } from './laws/pocket';
import { recordedAgain } from './laws/recorded-again';
import { wasOffered } from './laws/was-offered';
import { replaySaved, type SavedHistory } from './saved';

const histories: Record<string, SavedHistory> = {
  'a member takes more goods after the invoice for freight was voided': {
    law: deedsAndDebts,
    seed: 937579,
    steps: [
      ['purchase', 'an approved invoice is voided', 781908, 'plainly'],
      ['purchase', 'members took other quantities', 88672, 'plainly'],
    ],
  },
  'a sale is approved only after its last day for deliveries': {
    law: deedsAndDebts,
    seed: 0,
    steps: [
      ['sale', 'the buyer is known', 356421, 'plainly'],
      ['sale', 'a sale to a known buyer is corrected', 685178, 'plainly'],
      ['sale', 'a promise is moved to another member', 0, 'plainly'],
    ],
  },
  'a deposit from before an audited period pays a bill in it that is then lowered and raised': {
    law: periodReplay,
    seed: 0,
    steps: [
      ['sale', 'the rate of tax is corrected', 0, 'plainly'],
      ['sale', 'any member delivers more', 0, 'plainly'],
      ['sale', 'runs its course', 0, 'plainly'],
      ['payments', 'a deposit is paid for a joint action', 823813, 'plainly'],
      ['sale', 'a cost arrives after the sharing', 0, 'plainly'],
      ['sale', 'runs its course', 0, 'plainly'],
      ['sale', 'runs its course', 0, 'plainly'],
      ['sale', 'the rate of tax is corrected after the sharing', 0, 'plainly'],
      ['lateness', 'a friend enters a payment, and reverses it late', 0, 'plainly'],
      ['lateness', 'a fair refunds a member, and then costs more', 0, 'plainly'],
    ],
  },
  'the refund that settled a bill is lowered after that bill was voided and entered again': {
    law: lateMeansLate,
    seed: 0,
    steps: [
      ['campaign', 'a budget line is renamed', 0, 'plainly'],
      ['purchase', 'runs its course', 0, 'plainly'],
      ['payments', 'a payment is entered late', 444420, 'plainly'],
      ['campaign', 'a cost is corrected after the end', 0, 'plainly'],
      ['purchase', 'an invoice is voided and entered again', 0, 'plainly'],
      ['payments', 'a payment is entered late', 628581, 'plainly'],
      ['campaign', 'a cost arrives after the end', 0, 'plainly'],
    ],
  },
  'mediators restore a bill, which takes its payment back from a late bill that was lowered and raised': {
    law: lateMeansLate,
    seed: 0,
    steps: [
      ['campaign', 'the grant is withdrawn', 0, 'plainly', 'only prepares'],
      ['sale', 'the buyer pays too little', 89010, 'plainly'],
      ['association', 'dues are charged, and one line is corrected', 0, 'plainly'],
      ['machine', 'it was a gift', 243385, 'plainly'],
      ['round', 'a driver’s bill comes before the invoice', 95786, 'plainly'],
      ['disputes', 'a bill is disputed', 19449, 'plainly'],
      ['campaign', 'a member reports its sales', 0, 'plainly'],
      ['purchase', 'an invoice is voided and entered again', 0, 'plainly'],
      ['consortium', 'runs its course', 0, 'plainly'],
      ['disputes', 'mediators return to a dispute', 0, 'plainly'],
      ['campaign', 'a called pledge is another member’s', 144192, 'plainly'],
      ['disputes', 'mediators return to a dispute', 811840, 'plainly'],
    ],
  },
  'mediators lower a taxed prepayment that is above its bill, and the invoice is entered again': {
    law: enteredAgain,
    seed: 895942,
    steps: [
      ['purchase', 'members pay all ahead', 937227, 'plainly'],
      ['disputes', 'mediators lower a bill', 0, 'plainly'],
    ],
  },
  'only free goods are left after an inspection is corrected': {
    law: pocket,
    seed: 848351,
    timeZone: 'Africa/Dakar',
    steps: [
      ['purchase', 'everybody pays', 203459, 'on paper'],
      ['purchase', 'a member’s order is corrected', 359527, 'plainly'],
      ['purchase', 'the goods are invoiced again', 740998, 'plainly'],
      ['purchase', 'runs its course', 553039, 'plainly'],
      ['purchase', 'runs its course', 604441, 'plainly'],
      ['purchase', 'free goods come', 331025, 'plainly'],
      ['purchase', 'runs its course', 839861, 'plainly'],
      ['purchase', 'an inspection is corrected after the bills', 479888, 'plainly'],
    ],
  },
  'mediators give up the debt of a seller whose costs exceed its proceeds': {
    law: pocket,
    seed: 652526,
    timeZone: 'Africa/Dakar',
    steps: [
      ['sale', 'a sale to a known buyer is corrected', 588325, 'plainly'],
      ['sale', 'a sale to a known buyer is corrected', 117408, 'on paper'],
      ['association', 'the books get an opening list', 815850, 'plainly'],
      ['purchase', 'runs its course', 266493, 'plainly'],
      ['machine', 'a distribution is undone', 514182, 'plainly', 'only prepares'],
      ['campaign', 'runs its course', 151096, 'plainly'],
      ['sale', 'a cost arrives after the sharing', 311299, 'plainly'],
      ['disputes', 'mediators decide twice', 13289, 'twice'],
      ['sale', 'a forgotten promise is added', 239642, 'plainly'],
      ['sale', 'the buyer corrects its result', 981229, 'plainly'],
    ],
  },
  'a wrong hand-out frees a prepayment, which settles an older bill': {
    law: mendedMistakeOf('a hand-out has wrong quantities', 'mended late'),
    seed: 652526,
    timeZone: 'Africa/Dakar',
    steps: [['purchase', 'runs its course', 266493, 'plainly']],
  },
  'an officer approves the withdrawal of a record whose other bill mediators have lowered': {
    law: ownFirm,
    seed: 0,
    steps: [
      ['payers', 'a payer is refunded', 15, 'plainly'],
      ['record', 'mediators lower one of its bills', 203983, 'plainly'],
      ['record', 'it is withdrawn', 0, 'plainly'],
    ],
  },
  'a refund of a wrong amount settles shares that the association collects for a consortium': {
    law: mendedMistakeOf('payers are refunded a wrong amount', 'mended late'),
    seed: 194240,
    steps: [
      ['consortium', 'runs its course', 579086, 'plainly'],
      ['split', 'its author takes it back, if it waits', 0, 'plainly'],
    ],
  },
  'the bill for a lowered outlay is written off, and its record is entered again': {
    law: recordedAgain,
    seed: 0,
    steps: [
      ['record', 'all of it is corrected', 2, 'plainly'],
      ['record', 'its amount is corrected', 999982, 'plainly'],
      ['payments', 'a bill is written off', 3, 'plainly'],
    ],
  },
  'a refund settles an older bill, and its round then gets a later day': {
    law: lateMeansLate,
    seed: 0,
    steps: [
      ['round', 'a price that is not listed is corrected', 0, 'plainly'],
      ['round', 'runs its course', 0, 'plainly'],
      ['round', 'a member takes goods that are not listed', 0, 'plainly'],
      ['round', 'the supplier limits an article', 0, 'plainly'],
      ['round', 'runs its course', 0, 'plainly'],
      ['round', 'empties come back by their deposit', 33487, 'plainly'],
      ['round', 'runs its course', 0, 'plainly'],
      ['round', 'the invoice has a higher rate of tax', 11812, 'plainly'],
      ['round', 'a basket is corrected after the order', 0, 'plainly'],
      ['association', 'months pass', 0, 'plainly'],
      ['round', 'the day of the receipt is corrected', 568994, 'plainly'],
    ],
  },
  'a credit note lowers only the bill of the officer who would approve it': {
    law: ownFirm,
    seed: 0,
    steps: [
      ['purchase', 'freight is invoiced later', 518221, 'plainly'],
      ['purchase', 'the supplier sends a credit note', 523283, 'plainly'],
    ],
  },
  'a waiting payout reserves a part of the credits that had paid a bill, and that bill is raised again': {
    law: lateMeansLate,
    seed: 0,
    steps: [
      ['sale', 'the buyer pays too little', 687230, 'plainly'],
      ['sale', 'runs its course', 0, 'plainly'],
      ['sale', 'runs its course', 0, 'plainly'],
      ['sale', 'runs its course', 692446, 'plainly'],
      ['sale', 'a promise is moved to another member', 882914, 'plainly'],
      ['sale', 'the buyer corrects its result', 0, 'plainly'],
      ['payments', 'a payment is corrected', 942153, 'without approval'],
      ['lateness', 'a purchase refunds a member, and then costs more', 10, 'plainly'],
    ],
  },
  'a payout still waits after its credit was taken back, and a prepaid bill is entered again': {
    law: enteredAgain,
    seed: 0,
    steps: [
      ['payers', 'the wrong payer is refunded', 0, 'plainly'],
      ['consortium', 'runs its course', 87744, 'plainly'],
      ['payers', 'a payer is refunded', 0, 'without approval'],
      ['record', 'it is billed after all, or no longer', 0, 'plainly'],
      ['suggestion', 'an officer opens it', 50328, 'plainly'],
    ],
  },
  'a waiting payout has reserved an older credit, and a prepaid bill is entered again beside an open debt': {
    law: enteredAgain,
    seed: 0,
    steps: [
      ['consortium', 'its officers withdraw their spending', 0, 'plainly'],
      ['consortium', 'its guarantee for a member is called', 129101, 'plainly'],
      ['payers', 'they are repaid in the other way', 963883, 'plainly'],
      ['payers', 'the wrong payer is refunded', 956514, 'plainly'],
      ['consortium', 'runs its course', 0, 'plainly'],
      ['payers', 'a payer is refunded', 0, 'without approval'],
      ['record', 'it is billed after all, or no longer', 0, 'plainly'],
      ['suggestion', 'an officer opens it', 50328, 'plainly'],
      ['record', 'a sale is recorded', 0, 'plainly'],
    ],
  },
  'a refunded outlay is raised, and that increase is written off': {
    law: recordedAgain,
    seed: 0,
    steps: [
      ['payers', 'a payer is refunded', 447442, 'plainly'],
      ['record', 'its amount is corrected', 0, 'plainly'],
      ['record', 'one of its debts is written off', 0, 'plainly'],
    ],
  },
  'a correction of a payout waits, and a record names a payer that paid nothing': {
    law: mendedMistakeOf('a record names a payer that paid nothing', 'mended late'),
    seed: 730948,
    timeZone: 'Africa/Cairo',
    steps: [
      ['campaign', 'the grant is corrected after the call', 333904, 'plainly'],
      ['sale', 'runs its course', 885236, 'plainly'],
      ['machine', 'a member disputes a use, and it is upheld', 0, 'plainly'],
      ['sale', 'runs its course', 0, 'plainly'],
      ['purchase', 'an invoice is corrected in one step', 98425, 'plainly'],
      ['consortium', 'everybody pays', 831924, 'plainly'],
      ['consortium', 'runs its course', 0, 'plainly'],
      ['payments', 'a member pays the supplier directly', 287459, 'plainly'],
      ['sale', 'runs its course', 0, 'twice'],
      ['payments', 'a payment is corrected', 158298, 'without approval'],
      ['payers', 'all confirm and repay', 0, 'plainly'],
      ['record', 'a taxed purchase is recorded, and mediators lower a bill', 697825, 'plainly'],
    ],
  },
  'the first two sellers are an officer’s own firm and a member that has left': {
    law: wasOffered,
    seed: 0,
    steps: [
      ['purchase of a consortium', 'it is opened again', 0, 'plainly'],
      ['sale of a consortium', 'a member leaves the association', 956475, 'plainly'],
      ['purchase of a consortium', 'a member leaves the association', 208749, 'plainly'],
      ['sale of a consortium', 'runs its course', 0, 'plainly'],
    ],
  },
  'a capped bill keeps that of a voided invoice alive, and both are issued again': {
    law: deedsAndDebts,
    seed: 260477,
    steps: [
      ['purchase', 'freight is invoiced first', 107888, 'plainly'],
      ['purchase', 'an invoice is voided', 666926, 'plainly'],
      ['lateness', 'nobody answers a dispute or a notice of payment for a year', 0, 'plainly'],
    ],
  },
  'a write-off is paid, and then withdrawn as a mistake': {
    law: periodReplay,
    seed: 0,
    steps: [['lateness', 'a write-off is paid, and then withdrawn as a mistake', 0, 'plainly']],
  },
};

it.each(Object.entries(histories))('The laws hold if %s', async (_title, history) => {
  expect(await replaySaved(history, isLongRun ? quickLaws : [])).toBeUndefined();
});

it('A bill that is issued a third time leaves another bill the credit that it had lost to it', async () => {
  const history = histories['the refund that settled a bill is lowered after that bill was voided and entered again']!;
  expect(await replaySaved({ ...history, law: enteredAgain })).toBeUndefined();
});
