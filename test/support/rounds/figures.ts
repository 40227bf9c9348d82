// Asks the API for the figures of played rounds, as rows like those of the expected tables.
import { Decimal } from '@jointly/kernel';
import type { Client } from '../harness/client';
import { allOf, pageInfo, type Json } from './pages';
import type { Played, Player } from './player';
import type { Row } from './tables';

const amounts = (names: string): string => names.replace(/\w+/g, '$& { amount }');
const textOf = (money: Json): string => money?.amount ?? '';
const sumOf = (rows: readonly Row[], column: string): Decimal => Decimal.sum(0, ...rows.map((row) => row[column] || 0));
const share = (part: Decimal, whole: Decimal): string => (whole.isZero() ? '' : part.div(whole).toFixed(6));

const roundFields = `invoices { grounds } billing { ${amounts('supplierTotal total fee borne saving')} coverage }
  order { ${amounts('goods freight tax total')} lines { article { code } cases quantity rest ${amounts('unitPrice amount')} } }`;
const basketFields = `enterprise { id } bill { ${amounts('goods total covered alone saving')} }
  lines { article { code } allotted planned taken amount { amount } }`;
const invoiceFields = `number kind enterprise { id } total { amount }
  lines { kind amount { amount } } taxes { tax { amount } }`;

const outcomes: Row = { BELOW_MINIMUM_ORDER: 'BELOW_MINIMUM' };

export class Figures {
  readonly tables: Record<'rounds' | 'orders' | 'lines' | 'members' | 'documents' | 'year', Row[]> = {
    rounds: [],
    orders: [],
    lines: [],
    members: [],
    documents: [],
    year: [],
  };
  private readonly names: ReadonlyMap<string, string>;
  private readonly by: Client;

  constructor({ members, village }: Player) {
    this.names = new Map([...members].map(([name, { enterpriseId }]) => [enterpriseId, name]));
    this.by = village.by.treasurer;
  }

  async addRound(
    round: string,
    { roundId, refused, firstInvoices }: Played,
    leftOut: string | undefined,
  ): Promise<void> {
    const without = [...this.names].flatMap(([id, name]) => (name === leftOut ? id : []));
    const fields = roundFields.replace('order {', `order(without: ${JSON.stringify(without)}) {`);
    const { order, billing, invoices } = (await this.by.ask(`{ orderRound(id: "${roundId}") { ${fields} } }`))
      .orderRound;
    this.tables.rounds.push({
      ...{ round, outcome: refused ? (outcomes[refused] ?? refused) : 'BILLED' },
      ...Object.fromEntries(['goods', 'freight', 'tax', 'total'].map((name) => [name, textOf(order[name])])),
      invoice_needs_approval: refused ? '' : invoices[0]?.grounds.length > 0 ? 'yes' : 'no',
      ...{ supplier_total: textOf(billing?.supplierTotal), members_total: textOf(billing?.total) },
      ...{
        fee: textOf(billing?.fee),
        borne: textOf(billing?.borne),
        saving: textOf(billing?.saving),
        coverage: billing?.coverage ?? '',
      },
    });
    if (refused) return;
    await this.addDocuments(round, roundId, firstInvoices);
    for (const { article, cases, quantity, rest, unitPrice, amount } of order.lines)
      if (quantity !== '0')
        this.tables.orders.push({
          round,
          article: article.code,
          cases,
          quantity,
          rest,
          price: textOf(unitPrice),
          amount: textOf(amount),
        });
    await this.addBaskets(round, roundId);
  }

  private async addBaskets(round: string, roundId: string): Promise<void> {
    const query = `orderRound(id: "${roundId}") { baskets($page, status: FILLED) { ${pageInfo} nodes { ${basketFields} } } }`;
    for (const { enterprise, lines, bill } of await allOf(this.by, query, (data) => data.orderRound.baskets)) {
      const member = this.names.get(enterprise.id)!;
      for (const { article, amount, ...quantities } of lines)
        this.tables.lines.push({ round, member, article: article.code, ...quantities, amount: textOf(amount) });
      if (!bill || lines.every(({ taken }: Json) => taken === '0')) continue;
      const sums = ['total', 'covered', 'alone', 'saving'].map((name) => [name, textOf(bill[name])]);
      this.tables.members.push({ round, member, ...Object.fromEntries(sums) });
    }
  }

  private async addDocuments(round: string, roundId: string, firstInvoices: number): Promise<void> {
    const query = `memberInvoices($page, actionId: "${roundId}") { ${pageInfo} nodes { ${invoiceFields} } }`;
    const oldestFirst = (await allOf(this.by, query, (data) => data.memberInvoices)).reverse();
    for (const [index, { number, kind, enterprise, lines, taxes, total }] of oldestFirst.entries()) {
      const sum = (of: string, more: Json[] = []): string =>
        Decimal.sum(
          0,
          ...[...lines.flatMap((line: Json) => (line.kind === of ? line.amount : [])), ...more].map(textOf),
        ).toFixed();
      this.tables.documents.push({
        ...{ number, kind, round, billing: index < firstInvoices ? '1' : '2', member: this.names.get(enterprise.id)! },
        ...{ goods: sum('GOODS'), freight: sum('FREIGHT'), fee: sum('FEE'), total: textOf(total) },
        tax: sum(
          'SUPPLIER_TAX',
          taxes.map(({ tax }: Json) => tax),
        ),
      });
    }
  }

  /** Savings come from the indicators, and the tax from the books. @returns what is wrong with the books */
  async addYear(): Promise<string[]> {
    const { rounds, members, documents } = this.tables;
    const query = `{ savings { basis realised { ${amounts('baselineCost saving')} rate } } trialBalance { account balance { amount } } }`;
    const { savings, trialBalance } = await this.by.ask(query);
    const realised = savings.find(({ basis }: Json) => basis === 'STANDALONE')?.realised;
    const accounts: Row[] = trialBalance.map(({ account, balance }: Json) => ({ account, balance: textOf(balance) }));
    const billed = rounds.filter(({ outcome }) => outcome === 'BILLED');
    const count = (kind: string): number => documents.filter((document) => document['kind'] === kind).length;
    const year = {
      ...{
        rounds: rounds.length,
        rounds_billed: billed.length,
        members_billed: new Set(members.map(({ member }) => member)).size,
      },
      ...{ bills: members.length, invoices: count('INVOICE'), credit_notes: count('CREDIT_NOTE') },
      ...{
        orders_total: sumOf(billed, 'total'),
        supplier_total: sumOf(billed, 'supplier_total'),
        borne: sumOf(billed, 'borne'),
      },
      ...Object.fromEntries(
        ['goods', 'freight', 'tax', 'total'].map((name) => [`members_${name}`, sumOf(documents, name)]),
      ),
      ...{
        fee: sumOf(documents, 'fee'),
        tax_owed: sumOf(
          accounts.filter(({ account }) => account === 'tax'),
          'balance',
        ).neg(),
      },
      ...{
        alone: realised?.baselineCost.amount ?? '0',
        saving: textOf(realised?.saving),
        saving_rate: realised?.rate ?? '',
      },
      coverage: share(sumOf(members, 'covered'), sumOf(documents, 'goods')),
    };
    this.tables.year.push(...Object.entries(year).map(([figure, value]) => ({ figure, value: String(value) })));
    const open = accounts.filter(({ account, balance }) => account!.startsWith('action') && Number(balance) !== 0);
    const sum = sumOf(accounts, 'balance');
    return [
      ...open.map(({ account, balance }) => `${account} is left with ${balance}`),
      ...(sum.isZero() ? [] : [`they add up to ${sum.toFixed()}`]),
    ];
  }
}
