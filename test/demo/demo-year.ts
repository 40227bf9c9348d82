import { GraphQLClient } from '@jointly/terminal';
import type { Ready } from './demo-process';
import type { Visitor } from './every-page';

interface Member {
  readonly name: string;
  readonly membership: string;
  readonly participation: { readonly tookPart: number };
  readonly reliability: { readonly expected: string | null; readonly overdue: number };
}

/** The tests of the first association's year. They share the demonstration that `demo.slow.spec.ts` plays. */
export function checkYearOfOilPressers(demo: () => Ready, coordinator: () => Visitor): void {
  const ask = (query: string, variables = {}) =>
    // eslint-disable-next-line @typescript-eslint/no-explicit-any -- whatever was asked for
    new GraphQLClient(demo().url, demo().tokens['reop']!['coordinator']!).query<Record<string, any>>(query, variables);

  it('has members that differ: some take no part, some pay late, one is in default and one has left', async () => {
    const fields = 'name membership participation { tookPart } reliability { expected overdue }';
    const data = await ask(`{ enterprises(first: 50) { nodes { ${fields} } } }`);
    const members: Member[] = data['enterprises'].nodes;
    const namesWhere = (matches: (member: Member) => boolean) => members.filter(matches).map(({ name }) => name);
    expect(namesWhere(({ participation }) => participation.tookPart === 0)).toHaveLength(4);
    expect(namesWhere(({ membership }) => membership === 'FORMER')).toEqual(['Piazza Press']);
    expect(namesWhere(({ reliability }) => reliability.overdue > 0)).toEqual(['Lega Oil Press']);
    const weak = namesWhere(({ reliability }) => Number(reliability.expected ?? 1) < 0.7);
    expect(weak).toEqual(['Chora Seed and Oil', 'Lega Oil Press']);
    expect(new Set(members.map(({ reliability }) => reliability.expected)).size).toBeGreaterThan(25);
  });

  it('shows a new coordinator what was saved, who takes no part, and whom not to give credit', async () => {
    const open = async (path: string) => (await coordinator().open(path)).text();
    const textOf = (html: string) => html.replaceAll(/(<[^>]*>|\s)+/g, ' ');
    const data = await ask('{ results { total { saved { amount } } } }');
    const saved = Number(data['results'].total.saved.amount).toLocaleString('en', { minimumFractionDigits: 2 });
    expect(textOf(await open('/reop'))).toContain(`Saved by acting together ${saved} ETB Last 12 months`);
    const results = await open('/reop/results/details');
    expect(textOf(results)).toMatch(/4 members did not take part .*Hamle Oil/);
    const weakestFirst = await open(/href="([^"]*sort=record)"/.exec(results)![1]!);
    const [, first, second] = weakestFirst.split('<th scope="row"');
    expect(textOf(first! + second!)).toMatch(
      /Chora Seed and Oil.* Kept on time: 0 of \d.* Lega Oil Press.* time: 1 of 4.* overdue/,
    );
    expect(textOf(await open(/href="([^"]*)"/.exec(second!)![1]!))).toMatch(/Late or not kept.* Unpaid for \d+ days/);
    const mostSaved = textOf(await open('/reop/members?sort=-saved'));
    expect(mostSaved.indexOf('Awash Oil Producers')).toBeLessThan(mostSaved.indexOf('Abay Edible Oil'));
  });

  it('has a treasurer’s year: dues, expenses, a closed year and a finding', async () => {
    const data = await ask('{ duesRuns { id } financialYears { status } findings { groups { rule } } }');
    expect(data['financialYears'][1]).toEqual({ status: 'CLOSED' });
    expect(data['duesRuns']).toHaveLength(2);
    expect(data['findings'].groups).toContainEqual({ rule: 'LATE_PAYMENTS' });
  });

  it('has rounds whose weighed goods were lighter than ordered', async () => {
    const data = await ask(
      '{ orderRounds(first: 1) { nodes { order { lines { article { code } quantity received } } } } }',
    );
    const { lines } = data['orderRounds'].nodes[0].order;
    const cloth = lines.find(({ article }: { article: { code: string } }) => article.code === 'F1');
    expect(cloth.received / cloth.quantity).toBeCloseTo(0.98);
  });

  it('has a split with one share repaid, one confirmed and one unanswered', async () => {
    const debts = 'memberDebts { repaid { amount } open { amount } unconfirmed { amount } }';
    const data = await ask(`{ recordedActions(first: 1) { nodes { ${debts} } } }`);
    const share = { amount: '240.00' };
    expect(data['recordedActions'].nodes[0].memberDebts).toMatchObject([
      { unconfirmed: share },
      { open: share },
      { repaid: share },
    ]);
  });

  it('has papers that open', async () => {
    const query = 'query ($id: ID!) { bulkPurchase(id: $id) { baselines { evidence { path } } } }';
    const data = await ask(query, { id: demo().variables.settledId });
    const paper = await fetch(`${demo().url}${data['bulkPurchase'].baselines[0].evidence.path}`);
    expect(await paper.text()).toMatch(/^%PDF-.*From 1000 kg: 62.50 birr/s);
  });
}
