import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { figuresOfAll } from '../released/totals';
import { jointly } from '../support/harness/command-line';
import type { Ready } from './demo-process';
import { checkBooks } from './demo-books';
import { checkYearOfOilPressers } from './demo-year';
import { expectSameAnswerCompiled } from './compiled-queries';
import { checkRestoredCopy } from './demo-copy';
import { startOwnDemo } from './own-demo';
import { visitWith, type Visitor } from './every-page';
import { expectBillsToAddUp, expectResultsOnTwoSheets } from './results-pages';
import { SpawnedServer } from '../support/harness/spawned-server';
import { isLongRun } from '../support/harness/long-run';
import { step } from '../support/harness/story';

const root = resolve(__dirname, '../..');
const examples = join(root, 'docs/examples');

interface Answer {
  readonly data?: Record<string, any>; // eslint-disable-line @typescript-eslint/no-explicit-any -- whatever was asked for
  readonly errors?: unknown;
}

const example = (name: string): string => readFileSync(join(examples, `${name}.graphql`), 'utf8');

describe('The demo installation', () => {
  const visitors = new Map<string, Visitor>();
  let ready: Ready;

  beforeAll(async () => {
    ({ ready } = await startOwnDemo({}, SpawnedServer.start));
    for (const [role, link] of Object.entries(ready.links)) visitors.set(role, await visitWith(link));
  });

  it('has data that passes an audit, and running totals that equal those computed from all events', async () => {
    const { code, out } = await jointly(ready.dataDirectory, ['audit', 'verify', ready.dataDirectory]);
    expect([code, out]).toEqual([0, expect.stringContaining('No fault was found')]);
    const { byTotals, byFacts } = await figuresOfAll(ready.dataDirectory);
    expect(byTotals).toEqual(byFacts);
  });

  const coordinator = (): string => ready.tokens['reop']!['coordinator']!;

  async function ask(query: string, token: string, variables: object = {}): Promise<Answer> {
    const response = await fetch(`${ready.url}/graphql`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
      body: JSON.stringify({ query, variables }),
    });
    return (await response.json()) as Answer;
  }

  it('prints each results page on at most two sheets, and links members’ figures to bills that add up to them', async () => {
    for (const [role, visitor] of visitors) {
      if (!role.startsWith('coordinator')) continue;
      await expectResultsOnTwoSheets(visitor);
      const token = ready.tokens[visitor.home.pathname.slice(1)]?.['coordinator'] ?? '';
      await expectBillsToAddUp(visitor, (query) => ask(query, token));
    }
  });

  it('has three closed purchases, one that failed below its threshold, and one that is still collecting commitments', async () => {
    const { data } = await ask(example('purchases'), coordinator());
    const { settled, failed, underway } = ready.purchases;
    const phases = new Map<string, object>();
    for (const { id, phase, endReason } of data!['bulkPurchases'].nodes) phases.set(id, { phase, endReason });
    for (const id of settled) expect(phases.get(id)).toEqual({ phase: 'CLOSED', endReason: null });
    expect(phases.get(failed)).toEqual({ phase: 'FAILED', endReason: 'THRESHOLD_NOT_MET' });
    expect(phases.get(underway)).toEqual({ phase: 'COMMITTING', endReason: null });
  });

  checkBooks(() => ready);

  const coordinatorsPages = () => visitors.get('coordinator')!;
  checkYearOfOilPressers(() => ready, coordinatorsPages);

  it('has a machine whose statement shows its use, no-shows, downtime and income', async () => {
    const { data } = await ask(example('equipment-statement'), ready.tokens['atuntaqui']!['coordinator']!, {
      assetId: ready.variables.assetId,
    });
    const { utilisation, costRecovery, uses } = data!['sharedAsset'].statement;
    expect(uses).toBe(5);
    // The example in docs/reference/indicators.md: 252 hours open, 22 of them down.
    const hours = { openHours: '252.000000', downtimeHours: '22.000000', usedHours: '19.000000' };
    expect(utilisation).toMatchObject({ ...hours, utilisation: '0.082609', availability: '0.912698' });
    expect(utilisation.noShows).toEqual({ k: 1, n: 6 });
    // 33.30 + 32.40 + 33.30 as corrected + 22.50 + 32.40, and 10.00 for not coming; 84.00 for energy and upkeep.
    expect(costRecovery).toMatchObject({
      income: { amount: '163.90' },
      cost: { amount: '84.00' },
      recovery: '1.951190',
    });
  });

  it('quotes the correction of a machine’s use, but not with a mistyped year', async () => {
    const quote = (year: number) =>
      `correctionQuote(start: "2025-04-01T08:00:00Z", end: "${year}-04-01T10:00:00Z") { amount }`;
    const bookings = `bookings(first: 9) { nodes { usual: ${quote(2025)} mistyped: ${quote(2052)} } }`;
    const query = `{ sharedAsset(id: "${ready.variables.assetId}") { ${bookings} } }`;
    const { data } = await ask(query, ready.tokens['atuntaqui']!['coordinator']!);
    expect(data!['sharedAsset'].bookings.nodes).toContainEqual({ usual: expect.anything(), mistyped: null });
  });

  it('has a missed machine booking that was disputed and then excused', async () => {
    const { data } = await ask(example('disputes'), ready.tokens['atuntaqui']!['coordinator']!, ready.variables);
    expect(data!['sharedAsset'].disputes).toMatchObject([
      { status: 'DECIDED', subject: { __typename: 'Booking' }, outcomes: [{ status: 'DECIDED', excused: true }] },
    ]);
  });

  it('has a shared plant nursery whose statement shows ten hours of use and the income from them', async () => {
    const nursery = ready.assets['bosawas']!['the nursery']!;
    const april = `statement(start: "2025-04-01T06:00:00Z", end: "2025-05-01T06:00:00Z")`;
    const query = example('equipment-statement').replace(/statement\(.*?\)/, april);
    const { data } = await ask(query, ready.tokens['bosawas']!['coordinator']!, {
      assetId: nursery,
    });
    const { utilisation, costRecovery } = data!['sharedAsset'].statement;
    expect(utilisation).toMatchObject({ usedHours: '10.000000' });
    expect(costRecovery).toMatchObject({ income: { amount: '28750.00' } });
  });

  it('has a closed joint sale of cocoa with a short delivery and a rejected lot, and shows what each family gained', async () => {
    const { data } = await ask(
      example('what-a-sale-gained'),
      ready.tokens['bosawas']!['coordinator']!,
      ready.variables,
    );
    const { phase, lots, parts } = data!['jointSale'];
    expect(phase).toBe('CLOSED');
    expect(lots.filter(({ result }: { result: { accepted: object } }) => result.accepted)).toHaveLength(4);
    type Amount = { amount: string };
    type Gain = Record<'contracted' | 'verified', { saving: Amount }> & { leakage: Record<string, Amount> };
    const amounts = ({ contracted, verified, leakage }: Gain) =>
      [contracted.saving, verified.saving, leakage['volume']!, leakage['price']!, leakage['market']!].map(
        ({ amount }) => amount,
      );
    expect(data!['savings'].map(amounts)).toEqual([['92080.00', '46324.00', '15396.00', '30360.00', '0.00']]);
    expect(parts.nodes).toHaveLength(8);
  });

  it('has shoemakers with a quality mark, one of them suspended for a while, which anybody can check', async () => {
    const { data } = await ask(example('who-has-a-mark'), ready.tokens['medina']!['coordinator']!, ready.variables);
    const { nodes } = data!['qualityMark'].holders as { nodes: { code: string; licences: { standing: string }[] }[] };
    expect(nodes).toHaveLength(6);
    const once = nodes.find(({ licences }) => licences.length > 1)!;
    expect(once.licences.map(({ standing }) => standing)).toEqual(['VALID', 'SUSPENDED', 'VALID']);
    const checked = await fetch(`${ready.url}/marks/${once.code}`);
    expect(await checked.json()).toMatchObject({ mark: 'Made in the Medina', standing: 'VALID' });
  });

  it('has shoemakers with one order round billed and the next one open', async () => {
    const rounds = '{ orderRounds(first: 9) { nodes { phase } } memberInvoices(first: 9) { nodes { number } } }';
    const { data } = await ask(rounds, ready.tokens['medina']!['treasurer']!);
    expect(data!['orderRounds'].nodes).toEqual(expect.arrayContaining([{ phase: 'BILLED' }, { phase: 'OPEN' }]));
    expect(data!['memberInvoices'].nodes).toHaveLength(6);
  });

  it('has a campaign for a trade fair with a municipal grant, and its savings and extra sales', async () => {
    const { data } = await ask(
      example('what-a-fair-brought'),
      ready.tokens['atuntaqui']!['coordinator']!,
      ready.variables,
    );
    const { phase, fundings } = data!['campaign'];
    expect([phase, fundings[0].grants[0]]).toMatchObject([
      'CLOSED',
      { isPaid: true, borne: { amount: '2400.00' }, bridge: { name: 'Cámara de Comercio de Antonio Ante' } },
    ]);
    // Of six members: alone 900 each, 300 paid, 400 of the municipality.
    expect(data!['savings']).toMatchObject([
      { basis: 'CAMPAIGN_SALES', class: 'SOFT', realised: { saving: { amount: '7300.00' } } },
      {
        basis: 'STANDALONE',
        class: 'HARD',
        realised: { saving: { amount: '1200.00' }, subsidy: { amount: '2400.00' } },
      },
    ]);
  });

  it('has three past actions: a billed one, a proven one and an estimated one', async () => {
    const query = '{ recordedActions(first: 5) { nodes { kind stage isHard saved { amount } } } }';
    const { data } = await ask(query, ready.tokens['atuntaqui']!['coordinator']!);
    expect(data!['recordedActions'].nodes).toEqual([
      { kind: 'MACHINE', stage: 'SETTLING', isHard: false, saved: { amount: '90.00' } },
      { kind: 'PURCHASE', stage: 'CLOSED', isHard: true, saved: { amount: '204.00' } },
      { kind: 'SALE', stage: 'CLOSED', isHard: false, saved: { amount: '105.00' } },
    ]);
  });

  it('has a company of oil pressers that passed its votes and owes about 16,000 birr to a founder who left', async () => {
    const { coordinator: asked } = ready.tokens['pressers']!;
    const { data } = await ask(example('how-a-consortium-decided'), asked!, ready.variables);
    const { members, accounts, meetings } = data!['consortium'];
    expect([members, accounts.perShare.amount]).toEqual([49, '16003.19']);
    const outcomes = meetings.nodes.map(({ items }: { items: { result: object }[] }) => items[0]!.result);
    expect(outcomes).toMatchObject([
      { outcome: 'PASSED', present: 40 },
      { outcome: 'PASSED', electorate: 50, present: 43, votesFor: 31, votesAgainst: 9 },
      { outcome: 'PASSED', present: 30 },
    ]);
    const leaver = ready.members['pressers']![1];
    const owed = `{ accountItems(first: 10, partyId: "${leaver}", open: true) { nodes { open { amount } } } }`;
    expect((await ask(owed, asked!)).data!['accountItems'].nodes).toEqual([{ open: { amount: '16003.19' } }]);
  });

  it('has a consortium with an elected board, and a guarantee company that owes a bank 630,000 francs after a default', async () => {
    const votes = 'meetings(first: 1) { nodes { items { result { outcome electorate votesFor } } } }';
    const of = async (association: string, fields: string) => {
      const { data } = await ask(
        `{ consortia(first: 1) { nodes { ${fields} } } }`,
        ready.tokens[association]!.coordinator!,
      );
      return data!['consortia'].nodes[0];
    };
    const elected = (votesFor: number) => ({ result: { outcome: 'PASSED', electorate: 17, votesFor } });
    expect(await of('samara', `officers { office } ${votes}`)).toEqual({
      officers: [{ office: 'CHAIR' }, { office: 'BOARD' }, { office: 'BOARD' }],
      meetings: { nodes: [{ items: [12, 13, 14].map(elected) }] },
    });
    const { id, guarantees } = await of('medina', 'id guarantees { debt { amount } supplier { id } }');
    const [{ debt, supplier: bank }] = guarantees;
    const owed = `{ accountItems(first: 9, partyId: "${bank.id}", book: "${id}", open: true) { nodes { open { amount } } } }`;
    const { data } = await ask(owed, ready.tokens['medina']!.coordinator!);
    expect([debt.amount, data!['accountItems'].nodes]).toEqual(['900000', [{ open: { amount: '630000' } }]]);
  });

  const files = readdirSync(examples).flatMap((file) => /^.*(?=\.graphql$)/.exec(file) ?? []);

  async function expectAnswer(query: string): Promise<void> {
    const asDelegate = query.split('\n')[0]!.includes('delegate');
    const { variables, tokens, members } = ready;
    const isShared = query.includes('$assetId');
    const others = { $consortiumId: 'pressers', $saleId: 'bosawas', $markId: 'medina', $campaignId: 'atuntaqui' };
    const other = Object.entries(others).find(([variable]) => query.includes(variable))?.[1];
    const association = isShared ? 'atuntaqui' : (other ?? ready.association);
    const enterprise = association === ready.association ? variables.enterpriseId : members[association]![0]!;
    const asked = tokens[asDelegate ? enterprise : association]![asDelegate ? 'delegate' : 'coordinator']!;
    const { data, errors } = await ask(query, asked, variables);
    expect(errors).toBeUndefined();
    for (const [field, answer] of Object.entries(data!)) {
      expect([field, answer]).not.toEqual([field, null]);
      expect(answer.nodes ?? ['something']).not.toEqual([]);
    }
    await expectSameAnswerCompiled((document) => ask(document, asked, variables), query);
  }

  it('answers each example query of the manual, with the same answer when the query is compiled', async () => {
    for (const name of files) await step(name, () => expectAnswer(example(name)));
  });

  it('lets a visitor sign in as the treasurer of the association that shares a machine', () => {
    expect(visitors.get('treasurer of members who share a machine')!.home.pathname).toBe('/atuntaqui');
  });

  describe('has sound pages when restored from a backup:', () => checkRestoredCopy(() => ready, visitors, isLongRun));

  it('prints the example query, and a working token for each person', async () => {
    expect(ready.query).toBe(example('jobs/03-results'));
    const { tokens, members } = ready;
    expect(Object.values(members).map(({ length }) => length)).toEqual([50, 6, 4, 8, 50, 17, 10, 8, 22]);
    for (const [association, ids] of Object.entries(members)) {
      const inAssociation = [association, ...ids].flatMap((party) => Object.values(tokens[party]!));
      // Each association has seven officers, and the first one an auditor too.
      expect(inAssociation).toHaveLength((association === ready.association ? 8 : 7) + ids.length);
      // One after the other: a busy machine turns a crowd away.
      for (const token of inAssociation) expect(await ask(example('who-am-i'), token)).not.toHaveProperty('errors');
    }
  });
});
