// Plays the rounds of a folder of tables through GraphQL.
import { days, groupBy, instant, later, latest } from '@jointly/kernel';
import { caughtUp } from '../harness/caught-up';
import { eventually, moveClock, proposals, verdict, type Client, type Payload } from '../harness/client';
import type { SpawnedServer } from '../harness/spawned-server';
import { evidence, found, type Village } from '../scenes/village';
import { allOf, pageInfo } from './pages';
import type { Row, Tables } from './tables';

/** What only the player knows about a round. */
export interface Played {
  readonly roundId: string;
  /** The code of the refusal, if the order was refused. */
  readonly refused: string | undefined;
  /** The number of members' invoices in the first billing. */
  readonly firstInvoices: number;
}

export class Player {
  private readonly suppliers = new Map<string, { supplierId: string; agreementId?: string; version?: string }>();
  private rules = '';
  private now = instant('2000-01-01T00:00:00Z');

  private constructor(
    private readonly server: SpawnedServer,
    private readonly tables: Tables,
    readonly village: Village,
    /** The members by their names in the tables. */
    readonly members: ReadonlyMap<string, Village['members'][number]>,
    private readonly currency: string,
  ) {}

  static async on(server: SpawnedServer, tables: Tables): Promise<Player> {
    const { currency = '', invoice_tolerance: invoiceTolerance = '' } = tables('association')[0]!;
    const names = [...new Set(tables('baskets').map(({ member }) => member!))];
    const officers = ['coordinator', 'approver', 'treasurer', 'cashier'] as const;
    const village = await found(server, 'rounds', names.length, officers, { currency, invoiceTolerance });
    return new Player(
      server,
      tables,
      village,
      new Map(names.map((name, at) => [name, village.members[at]!])),
      currency,
    );
  }

  /** Plays one row of rounds.csv to its end. */
  async play(row: Row): Promise<Played> {
    const { coordinator } = this.village.by;
    // The clock can't go back, so a round with an earlier day is played on the day of the one before it.
    const now = latest(this.now, instant(`${row['ordered_on']}T08:00:00Z`));
    this.now = now;
    await moveClock(this.server, now);
    await this.setRules(row);
    const agreementId = await this.agreed(row, later(now, days(365)));
    const round = { agreementId, number: Number(row['round']!.split('-').at(-1)), closesAt: later(now, days(1)) };
    const { roundId } = await coordinator.does(
      'openOrderRound',
      { ...round, clusterId: this.village.clusterId },
      'roundId',
    );
    const of = (name: string, where: Row = {}) => this.tables(name, { round: row['round']!, ...where });
    await this.fill(roundId, of('baskets'));
    await coordinator.does('changeRoundDeadline', { roundId });
    const leftOut = row['left_out'] ? [{ enterpriseId: this.idOf(row['left_out']), reason: 'Not paid.' }] : [];
    const refused = await coordinator.isRefused('placeRoundOrder', { roundId, leftOut });
    if (refused) await coordinator.does('cancelOrderRound', { roundId, reason: refused });
    return { roundId, refused, firstInvoices: refused ? 0 : await this.deliver(roundId, of) };
  }

  private idOf(name: string): string {
    return this.members.get(name)!.enterpriseId;
  }

  private amount(text: string | undefined) {
    return text ? { amount: text.replace(/^-/, ''), currency: this.currency } : undefined;
  }

  private async approved(payload: Payload, by: Client): Promise<Payload> {
    if (payload['proposals'].length > 0) await by.does('decide', verdict(payload));
    return payload;
  }

  private async setRules({ fee: purchaseFee, sales_tax: salesTax }: Row): Promise<void> {
    const { coordinator, treasurer } = this.village.by;
    const rules = `${purchaseFee} ${salesTax}`;
    if (rules !== this.rules)
      await this.approved(await coordinator.does('changeRules', { purchaseFee, salesTax }, proposals), treasurer);
    this.rules = rules;
  }

  /** Proposes and approves a version when the first round needs it. */
  private async agreed({ agreement: code = '', version = '' }: Row, expiresAt: string): Promise<string> {
    const { coordinator, approver } = this.village.by;
    const known =
      this.suppliers.get(code) ?? (await coordinator.does('registerSupplier', { name: code }, 'supplierId'));
    if (known.version === version) return known.agreementId;
    const { supplierId } = known;
    const priceListId = await this.imported(supplierId, this.tables('articles', { agreement: code, version }));
    const terms = { ...this.termsOf(this.tables('versions', { agreement: code, version })[0]!), expiresAt };
    const pricesAlone = { quotedAt: later(instant(expiresAt), -days(365)), evidence };
    const proposal = { supplierId, code, priceListId, terms, evidence, pricesAlone };
    const { agreementId } = await this.approved(
      await coordinator.does('proposeSupplyTerms', proposal, `agreementId ${proposals}`),
      approver,
    );
    this.suppliers.set(code, { supplierId, agreementId, version });
    return agreementId;
  }

  private termsOf(row: Row) {
    const [freight, freeFrom, minimumOrder, ceiling] = ['freight', 'free_from', 'minimum_order', 'ceiling'].map(
      (column) => this.amount(row[column]),
    );
    const shares = {
      freightTaxRate: row['freight_tax_rate'],
      freightBy: row['freight_by'],
      fillFrom: row['fill_from'],
    };
    return { freight, freeFrom, minimumOrder, ceiling, ...shares };
  }

  private async imported(supplierId: string, rows: readonly Row[]): Promise<string | undefined> {
    let priceListId: string | undefined;
    for (let start = 0; start < rows.length; start += 400) {
      const articles = rows.slice(start, start + 400).map((row) => this.articleOf(row));
      const part = { supplierId, priceListId, articles, isLast: start + 400 >= rows.length };
      ({ priceListId } = await this.village.by.coordinator.does('importPriceList', part, 'priceListId'));
    }
    return priceListId;
  }

  private articleOf(row: Row) {
    const { article: code, name, unit, step, case: caseSize, weight, tax_rate: taxRate } = row;
    const prices = [
      ['0', row['price']],
      [row['from_2'], row['price_2']],
      [row['from_3'], row['price_3']],
    ];
    return {
      ...{ code, name, unit, unitDecimals: Number(row['unit_decimals']), step, caseSize, taxRate },
      tiers: prices.flatMap(([from, price]) => (price ? { from, unitPrice: this.amount(price) } : [])),
      weight: weight || undefined,
      priceAlone: this.amount(row['price_alone']),
    };
  }

  /** Members set their baskets in the order in which they appear, since that decides ties. */
  private async fill(roundId: string, rows: readonly Row[]): Promise<void> {
    for (const [name, own] of groupBy(rows, ({ member }) => member!)) {
      const { by, enterpriseId } = this.members.get(name)!;
      const lines = own.map(({ article, quantity, most }) => ({ article, quantity, most: most || undefined }));
      await by.does('setBasket', { roundId, enterpriseId, lines });
    }
  }

  /** Resolves to the number of invoices in the first billing. */
  private async deliver(roundId: string, of: (name: string, where?: Row) => Row[]): Promise<number> {
    const { coordinator, treasurer } = this.village.by;
    await whenFree(coordinator, 'recordRoundReceipt', { roundId, lines: quantities(of('receipts')) });
    const invoiceId = await this.bill(roundId, (name) => of(name, { billing: '1' }));
    await caughtUp(this.server);
    const query = `memberInvoices($page, actionId: "${roundId}") { ${pageInfo} nodes { id } }`;
    const invoices = await allOf(treasurer, query, (data) => data.memberInvoices);
    const corrections = (name: string) => of(name, { billing: '2' });
    if (['hand-outs', 'invoices'].flatMap(corrections).length > 0) await this.bill(roundId, corrections, invoiceId);
    return invoices.length;
  }

  /** Records the hand-outs and the invoice of one billing, and bills. Resolves to the id of the invoice. */
  private async bill(roundId: string, of: (name: string) => Row[], credits?: string): Promise<string | undefined> {
    const { coordinator, treasurer, cashier } = this.village.by;
    const members = [...groupBy(of('hand-outs'), ({ member }) => member!)].map(([name, own]) => ({
      enterpriseId: this.idOf(name),
      lines: quantities(own),
    }));
    for (let start = 0; start < members.length; start += 12)
      await whenFree(coordinator, 'recordRoundHandOut', {
        roundId,
        members: members.slice(start, start + 12),
        evidence,
      });
    const [invoice] = of('invoices');
    const input = invoice && { roundId, credits, ...this.invoiceOf(invoice, of('invoice-lines')) };
    const recorded =
      input &&
      (await this.approved(await whenFree(treasurer, 'recordRoundInvoice', input, `invoiceId ${proposals}`), cashier));
    await whenFree(treasurer, 'billRound', { roundId });
    return recorded?.['invoiceId'];
  }

  private invoiceOf({ number, freight, total }: Row, rows: readonly Row[]) {
    const lines = rows.map(({ article, quantity, price, tax_rate: taxRate }) => ({
      article,
      quantity,
      taxRate,
      unitPrice: this.amount(price),
    }));
    return { number, lines, freight: this.amount(freight), total: this.amount(total), evidence };
  }
}

const quantities = (rows: readonly Row[]) => rows.map(({ article, quantity }) => ({ article, quantity }));

/** A mutation that has to be accepted, once the members' parts of the step before it are recorded. */
async function whenFree(by: Client, ...mutation: Parameters<Client['say']>): Promise<Payload> {
  const payload = await eventually(
    () => by.say(...mutation),
    ({ userErrors }) => userErrors[0]?.code !== 'ROUND_BUSY',
  );
  if (payload.userErrors.length > 0) throw new Error(`${mutation[0]}: ${JSON.stringify(payload.userErrors)}`);
  return payload;
}
