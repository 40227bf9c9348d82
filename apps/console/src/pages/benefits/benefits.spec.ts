import { resultRow } from '../../parts/results/rows.fixture';
import { noMore, shown, visitBy } from '../../shown-pages.fixture';
import { benefits } from '.';

const birr = (amount: string) => ({ amount, currency: 'ETB' });
const round = resultRow('Glue', 'ORDER_ROUND', { costAlone: 380, costTogether: 400, membersSaved: -20, billed: 460 });
// The member bore wear of 300, and got 10 of a surplus.
const press = resultRow('Press', 'SHARED_ASSET', {
  invested: 1500,
  dividends: 10,
  costTogether: 290,
  membersSaved: -290,
});
const enterprise = {
  id: 'mill',
  name: 'Mill',
  results: resultRow('', '', { saved: -310, dividends: 40, dues: 50 }),
  stakes: [
    { action: press.action, paidIn: birr('1500.00'), value: birr('1200.00') },
    {
      action: { __typename: 'Consortium', id: 'export', title: 'Export' },
      paidIn: birr('100.00'),
      value: birr('105.00'),
      changeInValue: birr('5.00'),
    },
  ],
};
const bill = {
  id: 'charge_1',
  kind: 'CHARGE',
  resultHeading: 'BILLED',
  inFavourOf: 'ASSOCIATION',
  datedAt: '2026-02-01T08:00:00Z',
  originalAmount: birr('460.00'),
  open: birr('10.00'),
  writtenOff: birr('0.00'),
};
const visit = visitBy([], () => ({
  enterprise,
  results: { byAction: [round, press] },
  accountItems: { nodes: [bill], pageInfo: noMore },
  memberInvoices: { nodes: [], pageInfo: noMore },
}));
const textOf = async (part?: string) =>
  (await shown(visit, 'benefits', 'mill', part)).replaceAll(/(<[^>]*>|\s)+/g, ' ');

describe('The page "Was it worth it?"', () => {
  it('adds up losses, dividends, dues and the change in value, and counts a machine’s wear and surplus once', async () => {
    expect(await textOf()).toMatch(/325.00 ETB worse off .* -310.00 .* 30.00 .* -50.00 .* 5.00/);
  });

  it('shows a machine that the member funded and never used', async () => {
    expect(await textOf()).toContain('Press No use billed so far 1,500.00 1,200.00');
    expect(await textOf()).toContain('Press Equipment 0.00 290.00 -290.00');
  });

  it('explains why the billed amount differs from the cost that the saving is calculated from', async () => {
    expect(await textOf()).toContain('Billed 460.00 380.00 400.00 -20.00');
    expect(await textOf('Glue')).toMatch(
      /60.00 ETB is not compared. The saving leaves out tax.* 10.00 not paid yet .* 460.00/,
    );
  });

  it('names what was written off beside the billed amount', async () => {
    const byAction = [
      resultRow('Glue', 'ORDER_ROUND', { costAlone: 380, costTogether: 300, billed: 400, writtenOff: 100 }),
    ];
    const writtenOff = visitBy([], () => ({ enterprise, results: { byAction } }));
    expect(await shown(writtenOff, 'benefits', 'mill')).toContain('Billed 400.00 · Written off 100.00');
  });

  it('has no empty columns if nothing was compared', async () => {
    const byAction = [resultRow('Glue', 'ORDER_ROUND', { billed: 460 })];
    const uncompared = visitBy([], () => ({ enterprise, results: { byAction } }));
    expect(await textOf()).toMatch(/Alone.*Together/);
    expect(await shown(uncompared, 'benefits', 'mill')).not.toMatch(/Alone|Together/);
  });

  it('leads with the estimate if nothing is proven, names the dues apart, and lists the largest first', async () => {
    const byAction = [20, 70].map((softSaved) => resultRow('Glue', 'ORDER_ROUND', { softSaved }));
    const member = { ...enterprise, stakes: [], results: resultRow('', '', { softSaved: 90, dues: 50 }) };
    const estimated = visitBy([], () => ({ enterprise: member, results: { byAction } }));
    const html = await shown(estimated, 'benefits', 'mill');
    expect(html).toMatch(/An estimated saving of 90\.00.*Dues.*50\.00.*not deducted.*70\.00.*20\.00/);
    expect(html).not.toMatch(/>0\.00|worse off|Not counted/);
  });

  it('does not exist for somebody who may not see the member’s figures', async () => {
    expect(
      await benefits(
        visitBy([], () => ({ enterprise: { results: null } })),
        'mill',
      ),
    ).toBeUndefined();
  });
});
