import type { History } from './history';
import { laws, quickLaws } from './laws';
import { findBreach } from './search';

const laterMoves = {
  purchase: [
    'the supplier sends a credit note',
    'members took other quantities',
    'an inspection is corrected after the bills',
    'an invoice is voided',
  ],
  round: [
    'the supplier sends a credit note',
    'a hand-out is corrected',
    'the receipt is corrected',
    'a basket is moved after the bills',
  ],
};

describe.each(['purchase', 'round'] as const)('The laws hold for returns and free goods in a %s', (subject) => {
  it.each(laterMoves[subject].map((move, index) => [move, index + 1] as const))('if %s', async (later, seed) => {
    const moves = ['goods go back', 'free goods come', 'everybody pays', 'goods go back', later];
    const steps: History['steps'] = moves.map((move, index) => [subject, move, seed * index, 'plainly']);
    expect((await findBreach({ seed, steps }, seed === 1 ? laws : quickLaws))?.report).toBeUndefined();
  });
});
