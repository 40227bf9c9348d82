import * as rounds from '.';
import {
  approvalsIn,
  article,
  etb,
  idIn,
  memberId,
  price,
  RoundStory,
  secondTreasurer,
  supplierId,
  treasurer,
} from '../../testing';

/** A member took 8 of rice. It was agreed at 10, and a second person approved 20. */
function billed() {
  const story = new RoundStory()
    .agreed([article('RICE', '10')])
    .opened()
    .closedWith({ RICE: 8 })
    .ordered()
    .received();
  const invoiceAt = (birr: number, more: object = {}) => {
    const lines = [{ article: 'RICE', unitPrice: price(String(birr)) }];
    return idIn(story.invoice({ lines, total: etb(8 * birr), ...more }), 'invoiceId');
  };
  const approve = (invoiceId: string) => story.does(rounds.ApproveRoundInvoice, { invoiceId }, secondTreasurer);
  const invoiceId = invoiceAt(20);
  approve(invoiceId);
  story.billed();
  return { story, invoiceId, invoiceAt, approve, owed: () => -story.owes(supplierId) / 100 };
}

describe('An approved invoice of a round', () => {
  it('is owed until the last of its corrections is approved', () => {
    const { story, invoiceId, invoiceAt, approve, owed } = billed();
    const correction = invoiceAt(9, { corrects: invoiceAt(5, { corrects: invoiceId }) });
    expect(owed()).toBe(160);
    approve(correction);
    expect([owed(), story.billed().owes(memberId(1)), story.world.startOver()]).toEqual([72, 72_00, []]);
  });

  it('is owed unchanged if its correction is withdrawn', () => {
    const { story, invoiceId, invoiceAt, owed } = billed();
    const { invoices } = story.round;
    const bill = story.owes(memberId(1));
    const correction = invoiceAt(5, { corrects: invoiceId });
    const voids = (id: string) => story.tries(rounds.VoidRoundInvoice, { invoiceId: id, reason: 'Wrong.' }, treasurer);
    expect(voids(invoiceId).refusal?.code).toBe('CORRECTION_WAITS');
    voids(correction);
    expect([owed(), story.round.invoices, story.billed().owes(memberId(1))]).toEqual([160, invoices, bill]);
  });

  it('has its price shown beside the price on a credit note for it', () => {
    const { story, invoiceId, invoiceAt, approve } = billed();
    approve(invoiceAt(5, { credits: invoiceId, number: 'C-1', total: etb(120) }));
    const line = approvalsIn(story.world)
      .at(-1)
      ?.changes.find(({ field }) => field === 'lines');
    expect(line?.before.find(({ field }) => field === 'unitPrice')?.value).toEqual(price('20'));
  });

  it('is lowered by a credit note only once that is approved', () => {
    const { invoiceId, invoiceAt, approve, owed } = billed();
    const note = invoiceAt(5, { credits: invoiceId, number: 'C-1', total: etb(120) });
    expect(owed()).toBe(160);
    approve(note);
    expect(owed()).toBe(40);
  });
});
