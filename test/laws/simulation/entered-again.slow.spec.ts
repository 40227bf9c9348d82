import type { History } from './history';
import { enteredAgain } from './laws/entered-again';
import { replaySaved } from './saved';
import { quickLaws } from './laws';
import { isLongRun } from '../../support/harness/long-run';

const stories: Record<string, History['steps']> = {
  'mediators lowered a prepayment': [
    ['purchase', 'members pay all ahead', 0, 'plainly'],
    ['disputes', 'mediators lower a bill', 0, 'plainly'],
  ],
  'no goods arrived, and the supplier’s bill was written off': [
    ['purchase', 'the baseline is corrected after the bills', 68707, 'plainly'],
    ['payments', 'a debt is written off', 0, 'plainly'],
  ],
  'a member with a credit note has an older debt': [
    ['purchase', 'the supplier sends a credit note', 541697, 'plainly'],
    ['association', 'the books get an opening list', 501439, 'plainly'],
  ],
  'mediators lowered a bill after a credit note': [
    ['purchase', 'the supplier sends a credit note', 0, 'plainly'],
    ['disputes', 'mediators lower a bill', 0, 'plainly'],
  ],
  'a second invoice followed a credit note': [
    ['campaign', 'a member reports its sales', 0, 'plainly'],
    ['consortium', 'everybody pays', 903803, 'plainly'],
    ['purchase', 'the supplier sends a credit note', 891269, 'plainly'],
    ['purchase', 'the goods are invoiced again', 675540, 'plainly'],
    ['association', 'the year is closed', 25825, 'plainly'],
    ['association', 'months pass', 937367, 'plainly'],
  ],
  'a credit note followed freight, and mediators lowered the bill': [
    ['purchase', 'freight is invoiced first', 0, 'plainly'],
    ['purchase', 'the supplier sends a credit note', 0, 'plainly'],
    ['disputes', 'mediators lower a bill', 0, 'plainly'],
  ],
  'a hand-out changed prepaid bills': [
    ['purchase', 'the terms now ask for a prepayment', 0, 'plainly'],
    ['purchase', 'freight is invoiced first', 0, 'plainly'],
    ['purchase', 'members took other quantities', 0, 'plainly'],
  ],
  'the supplier was paid a part, and the rest was written off': [
    ['round', 'an invoice is voided and entered again', 0, 'plainly'],
    ['payments', 'a member pays the supplier directly', 0, 'plainly'],
    ['payments', 'a debt is written off', 0, 'plainly'],
  ],
  'it waited for approval while another one took its number': [
    ['purchase', 'goods that are left over go to another member after the bills', 0, 'plainly'],
    ['purchase', 'the supplier sends a credit note', 0, 'without approval'],
    ['purchase', 'an approved invoice is voided', 0, 'plainly'],
  ],
};

it.each(Object.entries(stories))(
  'Entering an invoice again changes no reported figure if %s',
  async (_title, steps) => {
    expect(await replaySaved({ law: enteredAgain, seed: 0, steps }, isLongRun ? quickLaws : [])).toBeUndefined();
  },
);

it('Entering a credit note again keeps the tax on what mediators took off a bill with two rates', async () => {
  const steps: History['steps'] = [
    ['round', 'a member returns crates', 544873, 'plainly'],
    ['payments', 'a wrong amount is paid', 743975, 'plainly'],
    ['payments', 'a bill is written off', 278072, 'plainly'],
    ['disputes', 'mediators decide twice', 696070, 'plainly'],
    ['disputes', 'mediators return to a dispute', 796496, 'plainly'],
    ['round', 'an invoice is voided and entered again', 350093, 'plainly'],
    ['round', 'the supplier sends a credit note', 669071, 'plainly'],
  ];
  expect(await replaySaved({ law: enteredAgain, seed: 580033, steps })).toBeUndefined();
});

it('Entering an invoice again keeps the tax on a lowered prepayment, whose credit note had assumed another rate', async () => {
  const steps: History['steps'] = [
    ['purchase', 'runs its course', 216178, 'plainly'],
    ['purchase', 'members pay all ahead', 0, 'plainly'],
    ['purchase', 'an inspection is corrected', 501480, 'plainly'],
    ['disputes', 'mediators lower a bill', 196357, 'plainly'],
    ['purchase', 'it is opened again', 787328, 'plainly'],
    ['purchase', 'runs its course', 0, 'plainly'],
    ['purchase', 'an inspection is corrected', 0, 'plainly'],
    ['purchase', 'an invoice is voided and entered again', 0, 'plainly'],
  ];
  expect(await replaySaved({ law: enteredAgain, seed: 163091, steps })).toBeUndefined();
});
