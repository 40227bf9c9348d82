// Each of these histories broke a law, although hundreds of others had kept it.
import { isLongRun } from '../../support/harness/long-run';
import { quickLaws } from './laws';
import { accountExcerpts } from './laws/account-excerpts';
import { deedsAndDebts } from './laws/deeds-and-debts';
import { enteredAgain } from './laws/entered-again';
import { lateMeansLate } from './laws/late';
import { mendedMistakeOf } from './laws/mended-mistake';
import { ownFirm } from './laws/own-firm';
import { periodReplay } from './laws/period-replay';
import { pocket } from './laws/pocket';
import { recordedAgain } from './laws/recorded-again';
import { verdict } from './laws/verdict';
import { replaySaved, type SavedHistory } from './saved';

const histories: Record<string, SavedHistory> = {
  'an officer with an interest in the supplier would propose its terms': {
    law: verdict,
    seed: 0,
    steps: [
      ['interests', 'an officer has an interest in the supplier', 713171, 'plainly'],
      ['round', 'a basket is taken out after the order', 0, 'plainly'],
    ],
  },
  'a logbook entry ends a use whose hand-over was recorded with the same reading': {
    law: verdict,
    seed: 0,
    steps: [['machine of a consortium', 'the logbook shows that a missed or open booking was used', 394874, 'plainly']],
  },
  'a member pays a supplier in which a treasurer has an interest': {
    law: ownFirm,
    seed: 0,
    steps: [
      ['interests', 'an officer has an interest in the supplier', 689079, 'plainly'],
      ['payments', 'a member pays the supplier directly', 502847, 'plainly'],
    ],
  },
  'a monthly invoice was written off so long ago that the machine has forgotten its use': {
    law: pocket,
    seed: 0,
    steps: [
      ['machine', 'invoices become monthly, or single again', 0, 'plainly'],
      ['payments', 'most debts are paid', 0, 'plainly'],
      ['machine', 'a member uses it', 0, 'plainly'],
      ['association', 'months pass', 3, 'plainly'],
      ['payments', 'a bill is written off', 0, 'plainly'],
      ['association', 'months pass', 3, 'plainly'],
      ['association', 'months pass', 3, 'plainly'],
      ['association', 'months pass', 3, 'plainly'],
      ['machine', 'it is repaired', 0, 'plainly'],
    ],
  },
  'a supplier’s credit note was written off': {
    law: enteredAgain,
    seed: 0,
    steps: [
      ['round', 'the supplier credits crates', 0, 'plainly'],
      ['payments', 'a debt is written off', 830180, 'plainly'],
    ],
  },
  'a supplier’s credit note was set off, and the supplier still owes for a sale': {
    law: enteredAgain,
    seed: 437194,
    timeZone: 'Pacific/Fiji',
    steps: [
      ['round', 'runs its course', 550020, 'plainly'],
      ['round', 'a basket is corrected after the order', 510216, 'plainly'],
      ['round', 'the supplier credits crates', 189117, 'plainly'],
      ['record', 'its papers are corrected', 780950, 'plainly'],
      ['record', 'another is recorded after the year is closed', 999997, 'plainly'],
      ['payers', 'a repayment is marked, and that is undone', 502313, 'plainly'],
      ['record', 'its supplier is corrected', 914387, 'plainly'],
      ['record', 'everybody pays', 999998, 'plainly'],
      ['record', 'its amount is corrected', 398682, 'on paper'],
    ],
  },
  'more unlisted goods came after the invoice that lists some': {
    law: enteredAgain,
    seed: 0,
    steps: [
      ['round', 'a member takes goods that are not listed after the bills', 69683, 'plainly'],
      ['round', 'another invoice arrives', 0, 'plainly'],
      ['round', 'a member takes goods that are not listed after the bills', 19, 'plainly'],
    ],
  },
  'the association registered for tax after a purchase’s bills': {
    law: enteredAgain,
    seed: 0,
    steps: [
      ['purchase', 'runs its course', 0, 'plainly'],
      ['record', 'a taxed purchase is recorded, and mediators lower a bill', 0, 'plainly'],
    ],
  },
  'a wrong outlay had settled a part of its payer’s share': {
    law: recordedAgain,
    seed: 546646,
    steps: [
      ['record', 'one of its debts is written off', 999980, 'plainly'],
      ['payers', 'no member has paid', 0, 'plainly'],
      ['record', 'another is recorded after the year is closed', 0, 'plainly'],
      ['split', 'a member repays', 0, 'plainly'],
      ['payers', 'the wrong payer is refunded', 0, 'plainly', 'only prepares'],
    ],
  },
  'a wrong outlay was written off in part': {
    law: recordedAgain,
    seed: 546646,
    timeZone: 'Africa/Dakar',
    steps: [
      ['record', 'one of its debts is written off', 999980, 'plainly'],
      ['payers', 'others have paid', 14, 'plainly'],
      ['record', 'another is recorded after the year is closed', 128978, 'plainly'],
      ['record', 'another is recorded after the year is closed', 766269, 'plainly'],
      ['split', 'a member repays', 436845, 'plainly'],
      ['record', 'it is withdrawn', 42516, 'plainly'],
      ['record', 'all of it is corrected', 599244, 'plainly'],
      ['payers', 'the wrong payer is refunded', 3, 'plainly'],
    ],
  },
  'a bill was paid in time, and its excused increase is still open': {
    law: deedsAndDebts,
    seed: 819633,
    steps: [
      ['consortium', 'runs its course', 457900, 'without approval'],
      ['round of a consortium', 'crates are given up by mistake', 781325, 'plainly', 'only prepares'],
      ['machine of a consortium', 'the target is corrected after the call', 0, 'plainly'],
      ['lateness', 'the wrong member is credited while it is overdue', 886166, 'plainly'],
      ['lateness', 'a friend lowers a purchase’s bill over its due day', 14, 'plainly', 'only prepares'],
      ['lateness', 'the wrong member is credited, and that is corrected on the due day', 12, 'plainly'],
      ['lateness', 'a friend lowers a purchase’s bill over its due day', 301701, 'plainly', 'only prepares'],
      ['lateness', 'the increase of a purchase’s overdue bill is disputed', 539770, 'plainly'],
      ['lateness', 'a friend hides a bill, which is then raised', 394809, 'plainly'],
    ],
  },
  'a period begins after a paid bill was lowered, and before it is raised again': {
    law: accountExcerpts,
    seed: 0,
    steps: [['lateness', 'a purchase refunds a member, and then costs more', 0, 'plainly']],
  },
  'a bill from before a period is issued again in it, on an account with many earlier items': {
    law: periodReplay,
    seed: 478377,
    timeZone: 'America/Guayaquil',
    steps: [
      ['clock', 'six hours pass', 0, 'plainly'],
      ['payments', 'a payment moves to another member', 233383, 'plainly'],
      ['payments', 'a payment is reversed', 191326, 'plainly'],
      ['association', 'a member leaves', 500719, 'plainly'],
      ['association', 'the requirements of a quality mark are edited', 964089, 'plainly'],
      ['payments', 'a payment is reversed', 131088, 'after a rejection'],
      ['association', 'the requirements of a quality mark are edited', 382642, 'twice'],
      ['lateness', 'a purchase refunds a member, and then costs more', 725580, 'plainly'],
      ['disputes', 'a dispute is withdrawn', 517122, 'plainly'],
      ['payments', 'a debt is written off', 803608, 'plainly'],
      ['lateness', 'a purchase refunds a member, and then costs more', 783295, 'plainly'],
      ['lateness', 'a friend lowers a fair’s bill over its due day', 707216, 'plainly'],
      ['lateness', 'a friend enters a payment, and reverses it late', 176099, 'plainly'],
    ],
  },
  'the corrected day of a round’s receipt puts its leftovers after the next round': {
    law: pocket,
    seed: 438265,
    steps: [
      ['round', 'an unsigned excess stays unpaid', 214897, 'plainly'],
      ['round', 'the day of the receipt is corrected', 943740, 'plainly'],
    ],
  },
  'a payer’s credit is written off after a period began': {
    law: accountExcerpts,
    seed: 5700,
    timeZone: 'Africa/Addis_Ababa',
    steps: [
      ['payers', 'the wrong payer is refunded', 241598, 'plainly'],
      ['payments', 'a bill is written off', 488410, 'plainly'],
      ['disputes', 'mediators decide twice', 986698, 'plainly'],
    ],
  },
  'a record with several outlays is written off after a period began': {
    law: accountExcerpts,
    seed: 209838,
    timeZone: 'Africa/Cairo',
    steps: [
      ['association', 'dues are charged', 209209, 'plainly'],
      ['record', 'a taxed purchase is recorded, and mediators lower a bill', 733186, 'plainly'],
      ['payers', 'they paid another amount', 173681, 'plainly'],
      ['payers', 'they paid another amount', 999991, 'plainly'],
      ['record', 'runs its course', 588610, 'plainly'],
      ['payers', 'the wrong payer is refunded', 73580, 'plainly'],
      ['record', 'one of its debts is written off', 216734, 'plainly'],
    ],
  },
  'a refunded payer’s row moves to another member': {
    law: accountExcerpts,
    seed: 491636,
    timeZone: 'Africa/Dakar',
    steps: [
      ['payers', 'a payer is refunded', 584855, 'plainly'],
      ['record', 'its amount is corrected', 3, 'plainly'],
      ['record', 'a row was that of another member', 999983, 'plainly'],
    ],
  },
  'a payout that must be paid back has no due date of its own': {
    law: mendedMistakeOf('a record has a wrong tax', 'mended late'),
    seed: 660156,
    timeZone: 'Africa/Dakar',
    steps: [
      ['round', 'a member returns empties', 567990, 'plainly'],
      ['round', 'everybody pays', 905444, 'plainly'],
      ['payments', 'a payment is corrected', 803763, 'plainly'],
      ['payments', 'a payment is reversed', 682589, 'plainly'],
      ['payers', 'all confirm and repay', 423792, 'plainly'],
      ['record', 'a sale is recorded', 924284, 'plainly'],
      ['payments', 'a payment is corrected', 726684, 'plainly'],
      ['record', 'all of it is corrected', 587635, 'plainly'],
    ],
  },
  'a record with an outlay gets a wrong day, and then the right one': {
    law: mendedMistakeOf('a record’s correction has a wrong day', 'mended at once'),
    seed: 303663,
    timeZone: 'Africa/Cairo',
    steps: [
      ['campaign of a consortium', 'a called pledge is corrected', 426779, 'plainly'],
      ['record', 'its day is corrected', 743943, 'plainly'],
    ],
  },
  'a buyer’s payment goes to an overdue bill while its record is withdrawn': {
    law: recordedAgain,
    seed: 788572,
    timeZone: 'America/Guayaquil',
    steps: [
      ['split', 'a member confirms', 0, 'plainly'],
      ['record', 'a row is removed', 750937, 'plainly'],
      ['record', 'a taxed purchase is recorded, and mediators lower a bill', 666132, 'plainly'],
      ['split', 'its author takes it back, if it waits', 999991, 'twice'],
      ['record', 'a month of a machine is recorded', 11, 'after a rejection'],
      ['record', 'a sale is recorded', 382938, 'plainly'],
      ['record', 'another is recorded after the year is closed', 11, 'on paper'],
      ['record', 'everybody pays', 709566, 'plainly'],
      ['record', 'a fair is recorded', 616949, 'plainly'],
    ],
  },
  'a raised outlay takes its credit back from a bill that was settled late': {
    law: lateMeansLate,
    seed: 43918,
    timeZone: 'Africa/Cairo',
    steps: [
      ['round', 'a member empties its basket', 97840, 'plainly'],
      ['round', 'runs its course', 121172, 'plainly'],
      ['consortium', 'tellers count the votes', 750254, 'plainly'],
      ['round', 'runs its course', 927418, 'plainly'],
      ['sale', 'runs its course', 623356, 'plainly'],
      ['record', 'runs its course', 166393, 'plainly'],
      ['record', 'a fair is recorded', 681335, 'plainly'],
      ['record', 'everybody pays', 808084, 'plainly'],
      ['record', 'a row was that of another member', 2, 'plainly'],
      ['record', 'it is withdrawn', 54030, 'plainly'],
      ['record', 'its costs are corrected', 651290, 'plainly'],
    ],
  },
  'mediators let a member keep the proceeds of a sale whose share fell to zero': {
    law: pocket,
    seed: 934342,
    timeZone: 'America/Guayaquil',
    steps: [
      ['round', 'a member empties its basket', 656622, 'plainly'],
      ['sale', 'the buyer corrects its result', 204056, 'plainly'],
      ['machine', 'a cost is voided', 779094, 'twice', 'only prepares'],
      ['sale', 'the gain is rejected after a late cost', 824766, 'plainly'],
      ['sale', 'the prices of a sale to a known buyer are rejected', 994986, 'plainly'],
      ['association', 'dues are charged, and one line is corrected', 511035, 'plainly'],
      ['disputes', 'mediators decide twice', 971569, 'twice'],
      ['campaign', 'the deadline moves', 345251, 'plainly'],
      ['consortium', 'a meeting is moved, and then called off', 963823, 'plainly'],
      ['round', 'runs its course', 316190, 'plainly'],
      ['campaign', 'a budget line is renamed', 240215, 'after a rejection'],
      ['disputes', 'a bill is disputed', 826545, 'plainly'],
      ['round', 'an unsigned excess stays unpaid', 328834, 'on paper'],
      ['sale', 'the gate price is corrected after the sharing', 17727, 'plainly'],
      ['machine', 'runs its course', 109711, 'plainly'],
      ['disputes', 'mediators decide twice', 957332, 'plainly'],
    ],
  },
};

it.each(Object.entries(histories))('The laws hold if %s', async (_title, history) => {
  expect(await replaySaved(history, isLongRun ? quickLaws : [])).toBeUndefined();
});
