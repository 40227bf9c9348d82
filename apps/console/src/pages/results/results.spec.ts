import { pages } from '..';
import { noMore, shown, visitBy } from '../shown-pages.fixture';

/** The amounts are alone, together and the difference. */
function figure(basis: string, amounts: readonly string[], { currency = 'USD', kind = 'HARD' } = {}) {
  const [baselineCost, jointCost, saving] = amounts.map((amount) => ({ amount, currency }));
  return { basis, class: kind, realised: { baselineCost, jointCost, saving } };
}
const action = (title: string, ...savings: object[]) => ({ id: title, title, savings });

const fair = action('Fair', figure('STANDALONE', ['5400.00', '4200.00', '1200.00']));
const cloth = action('Cloth', figure('STANDALONE', ['100.10', '90.00', '10.10']));
const table = action(
  'Table',
  figure('HIRE_RATE', ['376.20', '153.90', '222.30']),
  figure('OWN_OWNERSHIP', ['999.00', '153.90', '845.10'], { kind: 'SOFT' }),
);

const visitWith = (...nodes: object[]) =>
  visitBy(['TREASURER'], () => ({
    jointActions: { nodes, pageInfo: noMore },
    accountItems: { nodes: [], pageInfo: noMore },
  }));
const textWith = async (...actions: object[]) =>
  (await shown(visitWith(...actions), 'results')).replaceAll(/(<[^>]*>|\s)+/g, ' ');

describe('The results of joint actions', () => {
  it('have a total for each basis, which is the sum of the rows above it', async () => {
    const text = await textWith(fair, table, cloth);
    expect(text).toMatch(
      /1,210\.10 USD Compared with buying alone.* Fair .* Cloth .* Total 5,500\.10 4,290\.00 1,210\.10/,
    );
    expect(text).toMatch(/222\.30 USD Compared with hiring.* Table [\d.% ]+ Total 376\.20 153\.90 222\.30/);
    expect(text).not.toContain('845.10');
  });

  it('count a purchase with several bases in the total of each', async () => {
    const bases = [figure('LAST_PAID', ['25.00', '20.00', '5.00']), figure('STANDALONE', ['30.00', '20.00', '10.00'])];
    expect((await textWith(fair, action('Seed', ...bases))).match(/[\d,.]+ USD/g)).toEqual([
      '1,210.00 USD',
      '5.00 USD',
    ]);
  });

  it('say why totals are apart, if there are several', async () => {
    expect(await textWith(fair, table)).toContain('has its own total');
    expect(await textWith(fair, cloth)).not.toContain('has its own total');
  });

  it('say how many joint actions are left out for lack of proof', async () => {
    const round = action('Round', figure('BENCHMARK', ['30.00', '20.00', '10.00'], { kind: 'SOFT' }));
    expect(await textWith(fair, table, round)).toContain('1 joint action is not counted here');
  });

  it('have what each month added to the savings', async () => {
    const figuresByMonth = ['100.00', '350.10', '1200.00'].map((saved, month) => ({
      asOf: `2026-0${month + 1}-01T00:00:00Z`,
      savings: [figure('STANDALONE', ['0', '0', saved])],
    }));
    const lists = { jointActions: { nodes: [fair], pageInfo: noMore }, accountItems: { nodes: [], pageInfo: noMore } };
    const page = await shown(
      visitBy(['TREASURER'], () => ({ ...lists, figuresByMonth })),
      'results',
    );
    expect(page.replaceAll(/(<[^>]*>|\s)+/g, ' ')).toMatch(/Jan 250(\.1)? Feb (849\.9|850)/);
  });

  it('are not added up across currencies', async () => {
    const seed = action('Seed', figure('STANDALONE', ['30.00', '20.00', '10.00'], { currency: 'EUR' }));
    expect((await textWith(fair, seed)).match(/[\d,.]+ (USD|EUR)/g)).toEqual(['1,200.00 USD', '10.00 EUR']);
  });

  it('call the gain of a sale extra income, and no saving', async () => {
    const text = await textWith(action('Cocoa', figure('GATE_PRICE', ['224184.00', '270508.00', '46324.00'])));
    expect(text).toMatch(
      /Gained by selling together 46,324\.00 .* Income alone \(USD\) Income together \(USD\) Extra income/,
    );
    expect(text).not.toContain('Saved');
  });

  it('have their basis and their currency in a spreadsheet', async () => {
    expect((await pages['results']!(visitWith(table)))?.table?.rows).toEqual([
      ['Table', 376.2, 153.9, 222.3, 0, 'USD', 'Compared with hiring elsewhere'],
    ]);
  });

  it('are not all called savings in a spreadsheet that has a sale', async () => {
    const cocoa = action('Cocoa', figure('GATE_PRICE', ['100.00', '120.00', '20.00']));
    const headWith = async (...actions: object[]) => (await pages['results']!(visitWith(...actions)))?.table?.head[3];
    expect([await headWith(fair), await headWith(fair, cocoa)]).toEqual(['Saved', 'Saved or gained']);
  });
});
