// In each of these histories, the commitments of members were counted wrongly, by the product, by an audit or by law 11.
import { isLongRun } from '../../support/harness/long-run';
import { quickLaws } from './laws';
import { deedsAndDebts } from './laws/deeds-and-debts';
import { periodReplay } from './laws/period-replay';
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
};

it.each(Object.entries(histories))('The laws hold if %s', async (_title, history) => {
  expect(await replaySaved(history, isLongRun ? quickLaws : [])).toBeUndefined();
});
