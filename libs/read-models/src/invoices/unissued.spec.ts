import { etb } from '@jointly/domain/testing';
import { toReplacements } from './unissued';

it('The note that cancels an invoice takes back its free and returned goods too', () => {
  const line = { amount: etb(80), quantity: '10', freeQuantity: '2', returnedQuantity: '1' };
  const invoice = { lines: [line], taxes: [], total: etb(80) };
  const [note] = toReplacements(invoice as never, { noteId: 'note', newId: 'new' }, 1);
  expect(note?.lines).toMatchObject([{ quantity: '-10', freeQuantity: '-2', returnedQuantity: '-1' }]);
});
