import { shown, visitBy } from '../../../shown-pages.fixture';

const price = { amount: '2.00', currency: 'KES' };

function orderPage(lineCount: number, caseSize = '1'): Promise<string> {
  const lines = Array.from({ length: lineCount }, (_, place) => ({
    article: { code: `A${place}`, name: 'Flour', unit: 'bag', step: '1', caseSize },
    quantity: '6',
    cases: '1',
    unitPrice: price,
    amount: price,
  }));
  const orderRound = {
    id: 'round_1',
    reference: 'MILL-1',
    phase: 'ORDERED',
    orderedAt: '2026-03-01T08:00:00.000Z',
    terms: { payment: 'ON_DELIVERY' },
    order: { lines, goods: price, freight: price, deposits: price, tax: price, total: price },
  };
  return shown(
    visitBy(['COORDINATOR'], () => ({ orderRound })),
    'rounds',
    'round_1',
    'order',
  );
}

const messageIn = (page: string): string => decodeURIComponent(/wa\.me\/\?text=([^"]*)/.exec(page)?.[1] ?? '');

describe('The purchase order', () => {
  it('lists up to 300 articles in the message to the supplier', async () => {
    expect(messageIn(await orderPage(300))).toContain('A299 Flour');
  });

  it('refers the supplier to an attached file if it has more than 300 articles', async () => {
    const page = await orderPage(301);
    expect(messageIn(page)).toContain('The attached file lists 301 articles.');
    expect(messageIn(page)).not.toContain('Flour');
    for (const text of ['too long for a message', '>A300<']) expect(page).toContain(text);
    expect(page.slice(0, page.indexOf('>A0<'))).toContain('download=xlsx');
  });

  it('has a column of cases only if an article comes in cases', async () => {
    expect(await orderPage(1, '6')).toContain('Cases');
    expect(await orderPage(1)).not.toContain('Cases');
  });
});
