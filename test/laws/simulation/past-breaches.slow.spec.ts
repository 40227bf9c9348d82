import { startingOver } from './laws';
import { allIsListed } from './laws/all-is-listed';
import { lateImport } from './laws/any-day/bank-import';
import { asides, enteredLater } from './laws/beside-the-point';
import { enteredAgain } from './laws/entered-again';
import { lateMeansLate } from './laws/late';
import { mendedMistakeOf } from './laws/mended-mistake';
import { noDeadEnd } from './laws/no-dead-end';
import { ownFirm } from './laws/own-firm';
import { partsAddUp } from './laws/parts-add-up';
import { pocket } from './laws/pocket';
import { wasOffered } from './laws/was-offered';
import { recordedAgain } from './laws/recorded-again';
import { replaySaved, type SavedHistory } from './saved';
import { quickLaws } from './laws';
import { isLongRun } from '../../support/harness/long-run';

const histories: Record<string, SavedHistory> = {
  'freight was shared by the mistyped price of unlisted goods': {
    law: mendedMistakeOf('goods that are not listed have too high a price', 'mended late'),
    seed: 234730,
    steps: [['round', 'members choose among several places', 759084, 'plainly']],
  },
  'a run of dues that charged only an officer’s firm is withdrawn': {
    law: ownFirm,
    seed: 593085,
    steps: [
      ['association', 'dues are charged and taken back', 607231, 'plainly'],
      ['association', 'dues are charged, and their title, amount and due date are corrected', 517306, 'plainly'],
    ],
  },
  'a shop price is corrected from a version that only dropped an unordered article': {
    law: asides,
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
    law: enteredAgain,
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
  'a bill below its prepayment is corrected': {
    law: mendedMistakeOf('an invoice is corrected', 'withdrawn while it waits'),
    seed: 444866,
    steps: [],
  },
  'mediators decide twice on a bill that was written off and then raised': {
    law: allIsListed,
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
      ['clock', 'six hours pass', 0, 'plainly'],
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
    law: pocket,
    seed: 246068,
    steps: [
      ['purchase', 'an approved invoice is voided', 612799, 'plainly'],
      ['purchase', 'the supplier sends a credit note', 602567, 'plainly'],
      ['purchase', 'goods that are left over go to another member after the bills', 684674, 'plainly'],
    ],
  },
  'the cost of a completed run is withdrawn and stated again': {
    law: mendedMistakeOf('a run has a wrong cost', 'withdrawn while it waits'),
    seed: 239867,
    steps: [],
  },
  'the correction of a former member’s order waits': {
    law: startingOver,
    seed: 123765,
    steps: [
      ['purchase', 'freight is invoiced first', 426876, 'after a rejection'],
      ['association', 'a member leaves', 377605, 'plainly'],
      ['purchase', 'an approved invoice is voided', 627645, 'plainly'],
      ['purchase', 'a member’s order is corrected after the bills', 216161, 'without approval'],
    ],
  },
  'an officer records and calls the only guarantee, which is that of her own firm': {
    law: wasOffered,
    seed: 153398,
    steps: [['consortium', 'its guarantee for a member is called', 207174, 'plainly']],
  },
  'a corrected weight changes an advance after the sharing': {
    law: pocket,
    seed: 0,
    steps: [['sale of a consortium', 'a weight is corrected after the sharing', 8, 'plainly']],
  },
  'a consortium that is being dissolved calls for capital': {
    law: noDeadEnd,
    seed: 0,
    steps: [
      ['consortium', 'a member sells shares', 0, 'plainly'],
      ['consortium', 'it is dissolved', 796802, 'plainly'],
      ['consortium', 'it calls for capital', 0, 'plainly', 'refused with CONSORTIUM_OVER'],
    ],
  },
  'mediators take more off a prepayment than the bill asks': {
    law: pocket,
    seed: 0,
    steps: [
      ['purchase', 'runs its course', 117188, 'plainly'],
      ['disputes', 'mediators lower a bill', 825330, 'plainly'],
    ],
  },
  'a payment is entered after rent was set off against its bill': {
    law: enteredLater,
    seed: 119624,
    steps: [
      ['machine', 'members share a run', 0, 'plainly'],
      ['machine', 'runs its course', 828781, 'plainly'],
      ['machine', 'it is retired', 0, 'plainly'],
      ['payments', 'a payment is entered for the wrong member', 0, 'plainly'],
      ['machine', 'runs its course', 317126, 'plainly'],
      ['association', 'dues are charged', 0, 'plainly'],
      ['machine', 'the grant is withdrawn', 0, 'plainly', 'only prepares'],
      ['machine', 'hours are billed as booked', 293044, 'plainly'],
      ['machine', 'a held booking is confirmed and shortened', 283170, 'plainly'],
      ['machine', 'the cost of a run is corrected', 197506, 'plainly', 'only prepares'],
      ['machine', 'runs its course', 0, 'plainly'],
      ['machine', 'a member uses it', 816404, 'plainly'],
      ['association', 'the year is closed', 0, 'plainly'],
      ['payments', 'a debt is written off', 0, 'plainly'],
      ['machine', 'the surplus is shared out', 0, 'plainly'],
      ['association', 'the books get an opening list', 446132, 'plainly'],
      ['machine', 'hours are billed as booked', 903903, 'plainly'],
      ['machine', 'the funding is cancelled and begun again', 0, 'plainly'],
    ],
  },
  'mediators lower a prepayment before the first invoice': {
    law: pocket,
    seed: 0,
    steps: [
      ['purchase', 'a member that has not paid ahead is left out', 161957, 'plainly'],
      ['disputes', 'mediators lower a bill', 0, 'plainly'],
      ['purchase', 'members took other quantities', 0, 'plainly'],
    ],
  },
  'a round’s relief exceeds its shared lines': {
    law: pocket,
    seed: 730225,
    steps: [
      ['consortium', 'a member leaves the association', 435586, 'plainly'],
      ['round', 'the receipt is corrected', 710567, 'plainly'],
    ],
  },
  'a hand-out follows a voided credit note whose excess waits for a decision': {
    law: pocket,
    steps: [
      ['purchase', 'the supplier sends a credit note', 26800, 'plainly'],
      ['purchase', 'the goods are invoiced again', 364897, 'plainly'],
      ['purchase', 'freight is invoiced later', 151885, 'plainly'],
      ['purchase', 'an invoice is voided and entered again', 542717, 'plainly'],
      ['purchase', 'freight is invoiced later', 418956, 'twice'],
      ['purchase', 'an invoice is voided', 27837, 'plainly'],
      ['purchase', 'members took other quantities', 541648, 'plainly'],
    ],
    seed: 999985,
  },
  'a shared sale takes deliveries again, until its new deadline': {
    law: pocket,
    seed: 16,
    timeZone: 'Africa/Dakar',
    steps: [
      ['sale', 'the day of the weighing is corrected', 13, 'plainly'],
      ['sale', 'the last day for deliveries moves', 653781, 'plainly'],
    ],
  },
  'a prepayment is returned before a payment is entered late': {
    law: enteredLater,
    seed: 0,
    steps: [
      ['campaign', 'the grant is withdrawn', 0, 'plainly', 'only prepares'],
      ['purchase', 'runs its course', 437303, 'plainly'],
      ['sale', 'the buyer corrects its result', 74647, 'plainly'],
      ['payments', 'a payment is entered late', 0, 'plainly'],
      ['payments', 'most debts are paid', 232862, 'plainly'],
    ],
  },
  'a promise is moved after proceeds were shared, and they are not shared again': {
    law: partsAddUp,
    seed: 284336,
    timeZone: 'Africa/Dakar',
    steps: [['sale of a consortium', 'a promise is moved after the sharing', 822186, 'plainly']],
  },
  'a payment names a disputed bill, and is entered after older credit has settled it': {
    law: enteredLater,
    seed: 1199,
    timeZone: 'Pacific/Fiji',
    steps: [
      ['sale', 'the rate of tax is corrected after the sharing', 606077, 'plainly'],
      ['sale', 'a promise is moved to another member', 616576, 'plainly'],
      ['disputes', 'mediators decide twice', 41822, 'plainly'],
      ['sale', 'a weight is corrected after the sharing', 2348, 'twice'],
    ],
  },
  'officers restore an entry that a bounced payment had corrected': {
    law: lateMeansLate,
    seed: 0,
    steps: [
      ['round', 'another person confirms a hand-out', 0, 'plainly'],
      ['lateness', 'a write-off is paid, and then withdrawn as a mistake', 12, 'plainly'],
      ['lateness', 'a payment bounces, and another was the wrong member’s', 164436, 'plainly'],
      ['lateness', 'a corrected payment bounces', 15, 'plainly'],
      ['lateness', 'the wrong bill is written off, and that is reversed late', 0, 'plainly'],
      ['lateness', 'a purchase refunds a member, and then costs more', 0, 'plainly'],
      ['payments', 'a payment is corrected', 333692, 'plainly'],
    ],
  },
  'a written-off bill is paid after the association was closed': {
    law: lateMeansLate,
    seed: 0,
    steps: [
      ['lateness', 'a purchase refunds a member, and then costs more', 9589, 'plainly'],
      ['payments', 'a debt is written off', 999995, 'plainly'],
      ['closure', 'it is closed around a due day', 66885, 'plainly'],
      ['closure', 'it is closed while a reopened bill has its week', 66885, 'plainly'],
    ],
  },
  'a transfer and an outlay both wait for the end of a dispute': { law: lateImport, seed: 718530, steps: [] },
  'mediators lower the bill of a member that delivered nothing to a cancelled sale': {
    law: partsAddUp,
    seed: 1037,
    timeZone: 'America/Guayaquil',
    steps: [
      ['sale', 'its costs are shared without any goods, and it is called off', 923222, 'plainly'],
      ['disputes', 'mediators decide twice', 395293, 'twice'],
    ],
  },
  'a known buyer’s last payment brings proceeds while a member owes a corrected pledge': {
    law: mendedMistakeOf('a called pledge was too high', 'mended late'),
    seed: 1011,
    timeZone: 'Africa/Dakar',
    steps: [['sale', 'a known buyer gets a second sheet', 285190, 'twice']],
  },
  'mediators lower the increase of a use that is on a monthly invoice': {
    law: pocket,
    seed: 149033,
    steps: [
      ['machine', 'a use is entered from the logbook', 14903301, 'plainly'],
      ['machine', 'a use is entered from the logbook', 14903302, 'plainly'],
      ['association', 'months pass', 14903304, 'plainly'],
      ['machine', 'the tariff is corrected, and its uses are billed again', 14903306, 'plainly'],
      ['disputes', 'mediators decide twice', 14903308, 'plainly'],
    ],
  },
};

it.each(Object.entries(histories))('The laws hold if %s', async (_title, history) => {
  expect(await replaySaved(history, isLongRun ? quickLaws : [])).toBeUndefined();
});

it('A record that is entered again gets its payment back from a payout that was open before', async () => {
  const history = histories['officers restore an entry that a bounced payment had corrected']!;
  expect(await replaySaved({ ...history, law: recordedAgain })).toBeUndefined();
});
