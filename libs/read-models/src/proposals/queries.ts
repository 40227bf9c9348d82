import { sql } from 'kysely';
import { orThrow, type CommandId, type PersonId } from '@jointly/kernel';
import { mapPage, readPage, reversed, type Page, type PageRequest } from '../paging';
import { parseShared } from '../documents';
import { allOf, type Columns, type Reader } from '../reader';
import type { ProposalDocument, ProposalStatus } from './documents';
import type { proposals } from './projection';

export class ProposalQueries {
  constructor(private readonly reader: Reader<typeof proposals>) {}

  /** Returns the open proposals, the oldest first: all of them, or those about one joint action. */
  open(page: PageRequest, about?: string): Promise<Page<ProposalDocument>> {
    return this.reader.cached(['open', page, about], () =>
      this.reader.oldestFirst('proposals', page, { status: 'OPEN', about }),
    );
  }

  /**
   * Returns the open proposals for a person who decides, the oldest first: all of them, or those of some kinds. It
   * leaves out the mandates that this person entered, since importing a list of members can propose thousands of them.
   */
  async openFor(
    person: PersonId,
    page: PageRequest,
    kind?: readonly ProposalDocument['kind'][],
  ): Promise<Page<ProposalDocument>> {
    const hasEnteredMandates = (await this.listProposersOfMandates()).includes(person);
    // Everybody else gets the same answer.
    const proposer = hasEnteredMandates ? person : '';
    return this.reader.cached(['openFor', proposer, page, kind], async () => {
      const query = this.reader
        .from('proposals', { status: 'OPEN', kind })
        .select('document')
        .where(sql<boolean>`NOT (kind = 'MANDATE' AND "proposedById" = ${proposer})`);
      return mapPage(await readPage(query, page, { by: 'since' }), parseShared<ProposalDocument>);
    });
  }

  private listProposersOfMandates(): Promise<unknown[]> {
    return this.reader.cached(['proposersOfMandates'], async () => {
      const mandates = this.reader.from('proposals', { status: 'OPEN', kind: 'MANDATE' });
      const rows = await mandates.select('proposedById').distinct().execute();
      return rows.map(({ proposedById }) => proposedById);
    });
  }

  /** Counts the proposals of one kind whose signed paper has this hash. */
  async countsOfPaper(paper: string, kind: ProposalDocument['kind']) {
    const count = (status?: ProposalStatus) => this.reader.count('proposals', { paper, kind, status });
    return { total: await count(), open: await count('OPEN') };
  }

  /** Returns the newest first. With `naming`, only those in which one of these ids occurs. */
  async list(page: PageRequest, filter: Columns, naming?: readonly string[]): Promise<Page<ProposalDocument>> {
    const isNamed =
      naming && sql`EXISTS (SELECT 1 FROM json_each(${JSON.stringify(naming)}) WHERE instr(document, value))`;
    const query = this.reader
      .from('proposals', filter)
      .select('document')
      .where(allOf([isNamed]));
    return mapPage(await readPage(query, reversed(page), { by: 'since' }), parseShared<ProposalDocument>);
  }

  /** Returns what was recorded from signed papers about a joint action and rejected by another person, the latest first. */
  rejectedPapers(about: string): Promise<ProposalDocument[]> {
    const latestWithReason = sql`AND document ->> 'reason' IS NOT NULL ORDER BY since DESC`;
    return this.reader.find('proposals', { about, status: 'REJECTED' }, latestWithReason);
  }

  /** Returns the orders by phone that wait, or that ended on this day or later, the latest first. */
  recentPhoneOrders(day: string): Promise<ProposalDocument[]> {
    const recent = sql`AND (status = 'OPEN' OR document ->> 'endedAt' >= ${day}) ORDER BY since DESC`;
    return this.reader.cached(['recentPhoneOrders', day], () =>
      this.reader.find('proposals', { kind: 'PHONE_ORDER' }, recent),
    );
  }

  /** Returns the proposals that these commands made, the oldest first. */
  madeBy(commandId: readonly CommandId[]): Promise<ProposalDocument[]> {
    return this.reader.find('proposals', { commandId }, sql`ORDER BY since`);
  }

  /**
   * Returns the hashes of those documents that are evidence about several enterprises. Members can't open them, since
   * they name others.
   */
  async sharedPapers(hashes: readonly string[]): Promise<ReadonlySet<string>> {
    if (hashes.length === 0) return new Set();
    const hashByKey = new Map(hashes.map((hash) => [this.reader.key(hash), hash]));
    const rows = await this.reader
      .from('papers', { key: [...hashByKey.keys()] })
      .select('key')
      .where(sql<boolean>`document ->> 'isShared'`)
      .execute();
    return new Set(rows.map(({ key }) => orThrow(hashByKey.get(key), 'the hash of a paper')));
  }

  /** Returns the proposals with these ids, without those that a later proposal replaced. */
  byIds(ids: readonly string[]): Promise<ProposalDocument[]> {
    return this.reader.find('proposals', { id: ids });
  }
}
