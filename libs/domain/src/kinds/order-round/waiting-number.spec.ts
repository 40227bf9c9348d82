import { systemActor } from '@jointly/kernel';
import { ApproveRoundInvoice } from '.';
import { PostObligation } from '../..';
import { article, etb, idIn, RoundStory, secondTreasurer, supplierId } from '../../testing';

/** The first round's invoice "May" is too high, and waits. The second round then gets an invoice with that number. */
function enterTwice(first: object, second: object) {
  const story = new RoundStory().agreed([article('RICE', '6')]);
  for (const quantity of [5, 7]) story.opened().closedWith({ RICE: quantity }).ordered().received();
  story.number = 1;
  const tooHigh = { number: 'May', freight: etb(30), total: etb(60) };
  const invoiceId = idIn(story.invoice({ ...tooHigh, ...first }), 'invoiceId');
  story.number = 2;
  expect(story.invoice({ number: 'May', ...second }).refusal).toBeUndefined();
  story.number = 1;
  const approve = () => story.tries(ApproveRoundInvoice, { invoiceId }, secondTreasurer).refusal?.code;
  return { story, approve, correct: (more: object) => story.invoice({ number: 'May', corrects: invoiceId, ...more }) };
}

describe('A waiting invoice whose number another round has taken', () => {
  it('can be neither approved nor corrected under that number', () => {
    const { story, approve, correct } = enterTwice({}, {});
    expect([approve(), correct({}).refusal?.code]).toEqual(['INVOICE_RECORDED', 'INVOICE_RECORDED']);
    expect(story.owes(supplierId)).toBe(-42_00);
  });

  it.each([{ number: 'June' }, { isPart: true }])('can be corrected with %j', (changes) => {
    const { story, correct } = enterTwice({}, {});
    expect(correct(changes).refusal).toBeUndefined();
    expect(story.owes(supplierId)).toBe(-72_00);
  });

  it.each([
    [{ isPart: true }, {}],
    [{}, { isPart: true }],
  ])('is approved if one of the two is a part: %j and %j', (first, second) => {
    const { story, approve } = enterTwice(first, second);
    expect([approve(), story.owes(supplierId)]).toEqual([undefined, -102_00]);
  });
});

const otherKinds = ['bulkPurchase', 'recordedAction'] as const;

it.each(otherKinds)('A waiting invoice is refused once a %s has taken its number', (kind) => {
  const story = new RoundStory().agreed([article('RICE', '6')]);
  story.opened().closedWith({ RICE: 5 }).ordered().received();
  const invoiceId = idIn(story.invoice({ number: 'May', freight: etb(30), total: etb(60) }), 'invoiceId');
  const owed = { itemId: 'other', action: { kind, id: 'other_1' }, amount: etb(-42), document: 'May' };
  story.does(PostObligation, { party: { kind: 'SUPPLIER', id: supplierId }, ...owed }, systemActor);
  expect(story.tries(ApproveRoundInvoice, { invoiceId }, secondTreasurer).refusal?.code).toBe('INVOICE_RECORDED');
});
