import type { Period } from '@jointly/indicators';
import type { Instant } from '@jointly/kernel';
import { sql } from 'kysely';
import type { Reader } from '../reader';
import { isSameInvoiceNumber, toNumberKey } from './invoice-numbers';
import type { OpeningInvoice } from './opening-invoices';
import type { Trade, trades } from './projection';
import { toTitleKey } from './terms';

const status = ['WAITING', 'COUNTED'];

export class TradeQueries {
  constructor(private readonly reader: Reader<typeof trades>) {}

  /** The trades of all parties that have this invoice number, in any spelling. */
  async withNumber(reference: string | undefined): Promise<Trade[]> {
    const number = toNumberKey(reference);
    const candidates = number ? await this.reader.find('trades', { number, status }) : [];
    return candidates.filter((trade) => isSameInvoiceNumber(trade.reference, reference));
  }

  async openingInvoicesWithNumber(reference: string | undefined): Promise<OpeningInvoice[]> {
    const number = toNumberKey(reference);
    const candidates = number ? await this.reader.find('openingInvoices', { number, status }) : [];
    return candidates.filter((invoice) => isSameInvoiceNumber(invoice.reference, reference));
  }

  /** Up to 50 trades whose invoice is the file with this SHA-256. */
  async withPaper(paper: string | undefined): Promise<Trade[]> {
    return paper ? this.reader.find('trades', { paper, status }, sql`LIMIT 50`) : [];
  }

  /** The records that have this title, in any spelling. Each day is given by its start. */
  async withTitle(text: string | undefined, days?: readonly Instant[]): Promise<Trade[]> {
    const title = toTitleKey(text);
    return title ? this.reader.find('trades', { title, happenedAt: days, status }) : [];
  }

  within(happenedAt: Period, filter: Partial<Pick<Trade, 'minor' | 'goods' | 'kind'>>): Promise<Trade[]> {
    return this.reader.find('trades', { ...filter, happenedAt, status });
  }

  /** The latest 20 billed records up to this time. */
  billedUntil(at: Instant): Promise<Trade[]> {
    const rest = sql`AND "happenedAt" <= ${at} AND document ->> 'settlement' = 'BILLED' ORDER BY "happenedAt" DESC LIMIT 20`;
    return this.reader.find('trades', { status: 'COUNTED' }, rest);
  }

  /** The version of a record that waits for approval. */
  waiting(recordId: string): Promise<Trade | undefined> {
    return this.reader.get('trades', [recordId, 'waiting']);
  }

  async membersOf({ actionId, rows }: Trade): Promise<readonly string[]> {
    return rows?.map(({ enterpriseId }) => enterpriseId) ?? (await this.reader.get('members', actionId))?.ids ?? [];
  }
}
