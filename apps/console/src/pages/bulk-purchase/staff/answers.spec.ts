import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { VisitContext } from '../../../visit';
import { visitBy } from '../../../shown-pages.fixture';
import { Answers, sumUnorderedRequests } from './answers';

const kg = (value: string) => ({ value, unit: 'kg' });
const member = (name: string, more: object) => ({ enterprise: { id: name, name }, allocations: [], ...more });
const ordered = (value: string) => ({ commitment: { status: 'BINDING', quantity: kg(value) } });

describe('The members on the officers’ page of a purchase', () => {
  const visit = visitBy(['COORDINATOR']);
  const listed = (phase: string, participants: readonly object[]): string =>
    renderToString(
      h(
        VisitContext.Provider,
        { value: visit },
        h(Answers, { purchase: { phase, participants, viewerActions: [] }, invoices: [] } as never),
      ),
    ).replaceAll(/<[^>]*>/g, '|');

  it('are listed with what each of them gets as soon as a delivery is shared out', () => {
    const share = { ...ordered('400'), acceptedQuantity: kg('360') };
    expect(listed('SETTLING', [member('Mill', share), member('Press', {})])).toMatch(
      /Share\|+Mill\|+Ordered\|+360 kg\|+Total/,
    );
    const bill = { settled: false, amount: { amount: '28303.10', currency: 'ETB' } };
    expect(listed('SETTLING', [member('Mill', { ...share, allocations: [bill] })])).toMatch(
      /Not paid yet \(1\)[^]*Mill\|+Not paid yet\|+360 kg\|+28,303.10\|/,
    );
  });

  it('are listed with what they received once the purchase is done, under a heading that says so', () => {
    const share = { ...ordered('1820'), acceptedQuantity: kg('1788') };
    expect(listed('CLOSED', [member('Mill', share)])).toMatch(/Share\|+Mill\|+Ordered\|+1,788 kg\|/);
    expect(listed('ORDERED', [member('Mill', ordered('1820'))])).toMatch(/Quantity\|+Mill\|+Ordered\|+1,820 kg\|/);
  });

  it('are listed with what their accounts still ask for, also of a prepayment that is partly paid', () => {
    const prepayment = { settled: false, amount: { amount: '9000.00', currency: 'ETB' } };
    const debt = { open: { amount: '7000.00', currency: 'ETB' } };
    expect(listed('COMMITTING', [member('Mill', { ...ordered('200'), prepayment, debt })])).toContain('|7,000.00|');
  });

  it('are listed as declined, without the quantity that they had requested before', () => {
    const declined = member('Mill', { demand: { quantity: kg('350') }, response: 'DECLINED' });
    expect(listed('COMMITTING', [declined]).match(/Mill|[\w ]+ \(1\)|350/g)).toEqual(['Declined (1)', 'Mill']);
    expect(sumUnorderedRequests({ participants: [declined] } as never)).toBe(0);
  });

  it('add their request to the total "requested but not ordered" only if they have placed no order', () => {
    const participants = [
      member('Mill', { demand: { quantity: kg('350') } }),
      member('Press', { demand: { quantity: kg('210') }, ...ordered('160') }),
      member('Oil', ordered('100')),
    ];
    const totals = { demanded: { quantity: kg('560') }, committed: { quantity: kg('260') } };
    expect(sumUnorderedRequests({ ...totals, participants } as never)).toBe(350);
    expect(sumUnorderedRequests({ ...totals, participants: [] } as never)).toBe(300);
  });
});
