import type { History } from './history';
import { asides, besideThePoint } from './laws/beside-the-point';
import { ownFirm } from './laws/own-firm';
import { replaySaved } from './saved';

it('A hire rate that was declared twice is corrected like one that was declared once', async () => {
  const steps: History['steps'] = [
    ['machine of a consortium', 'the hire rate changes', 0, 'plainly'],
    ['machine of a consortium', 'the hire rate is corrected', 536188, 'plainly'],
  ];
  expect(await replaySaved({ law: asides, seed: 0, steps }, besideThePoint)).toBeUndefined();
});

it('An officer may approve a lower price for all buyers, although mediators have cut the other buyer’s bill already', async () => {
  const steps: History['steps'] = [
    ['round', 'the round takes a newer list', 131066, 'plainly'],
    ['round', 'a hand-out is corrected', 605452, 'plainly'],
    ['disputes', 'mediators decide twice', 111126, 'plainly'],
    ['round', 'the supplier sends a credit note', 0, 'plainly'],
  ];
  expect(await replaySaved({ law: ownFirm, seed: 0, steps })).toBeUndefined();
});

it('An officer does not act alone if she approves the end of a campaign that another officer proposed', async () => {
  const steps: History['steps'] = [
    ['clock', 'six hours pass', 0, 'plainly'],
    ['campaign', 'everybody pays', 7, 'plainly'],
    ['campaign', 'a cost is voided', 7, 'plainly'],
    ['campaign', 'runs its course', 7, 'without approval'],
  ];
  expect(await replaySaved({ law: ownFirm, seed: 7, steps })).toBeUndefined();
});
