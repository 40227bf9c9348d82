import { sql, type Kysely } from 'kysely';
import type { AssociationId, CommandId, PersonId } from '@jointly/kernel';
import type { AnswerCache, SchemaOf } from '@jointly/projections';
import { pageOf, type Page, type PageRequest } from '../paging';
import { documentKey } from '../documents';
import { findDocuments, columnsMatch, countOf, newestFirst, oldestFirst } from '../select';
import type { ProposalDocument, ProposalStatus } from './documents';
import { proposals } from './projection';

/** Queries on proposals. Several callers may get the same list, so nobody may change it. */
export class ProposalQueries {
  constructor(
    private readonly database: Kysely<SchemaOf<typeof proposals>>,
    private readonly cache: AnswerCache,
  ) {}

  /** Returns the open proposals, the oldest first: all of them, or those about one joint action. */
  open(association: AssociationId, page: PageRequest, about?: string): Promise<Page<ProposalDocument>> {
    const question = `open ${association} ${JSON.stringify([page, about])}`;
    return this.cache.answer(proposals.name, question, () =>
      oldestFirst(this.database, 'proposals', { association, status: 'OPEN', about }, page),
    );
  }

  /**
   * Returns the open proposals for a person who decides, the oldest first: all of them, or those of some kinds. It leaves
   * out the mandates that they entered themselves, since a list of members leaves thousands.
   */
  openFor(
    association: AssociationId,
    person: PersonId,
    { first, after = 0 }: PageRequest,
    kind?: readonly ProposalDocument['kind'][],
  ): Promise<Page<ProposalDocument>> {
    const which = sql`${columnsMatch({ association, status: 'OPEN', kind })} AND since > ${after}
      AND NOT (kind = 'MANDATE' AND "proposedById" = ${person}) ORDER BY since LIMIT ${first + 1}`;
    const question = `open for ${association} ${JSON.stringify([person, first, after, kind])}`;
    return this.cache.answer(proposals.name, question, async () =>
      pageOf<ProposalDocument>(await findDocuments(this.database, 'proposals', which), first),
    );
  }

  /** Counts the proposals of one kind whose signed paper has this hash. */
  async countsOfPaper(association: AssociationId, paper: string, kind: ProposalDocument['kind']) {
    const count = (status?: ProposalStatus) =>
      countOf(this.database, 'proposals', { association, paper, kind, status });
    return { total: await count(), open: await count('OPEN') };
  }

  /** Returns the newest first. */
  list(
    association: AssociationId,
    page: PageRequest,
    status?: readonly ProposalStatus[],
  ): Promise<Page<ProposalDocument>> {
    return newestFirst(this.database, 'proposals', { association, status }, page);
  }

  /** Returns what was recorded from signed papers about a joint action and rejected by another person, the latest first. */
  rejectedPapers(association: AssociationId, about: string): Promise<ProposalDocument[]> {
    const which = sql`${columnsMatch({ association, about, status: 'REJECTED' })} AND document ->> 'reason' IS NOT NULL`;
    return findDocuments(this.database, 'proposals', sql`${which} ORDER BY since DESC LIMIT 200`);
  }

  /** Returns the proposals that these commands made, the oldest first. */
  madeBy(association: AssociationId, commandId: readonly CommandId[]): Promise<ProposalDocument[]> {
    return findDocuments(this.database, 'proposals', sql`${columnsMatch({ association, commandId })} ORDER BY since`);
  }

  /**
   * Returns the hashes of those documents that are evidence about several enterprises. Members can't open them, since
   * they name others.
   */
  async sharedPapers(association: AssociationId, hashes: readonly string[]): Promise<ReadonlySet<string>> {
    const key = [...new Set(hashes)].map((hash) => documentKey(association, hash));
    const found = sql<{
      key: string;
    }>`SELECT key FROM papers WHERE key IN (${sql.join(key)}) AND document ->> 'isShared'`;
    // A key consists of the association's id, a slash and the hash.
    return new Set((await found.execute(this.database)).rows.map((row) => row.key.slice(association.length + 1)));
  }

  /** Returns the proposals with these ids, without those that a later proposal replaced. */
  byIds(association: AssociationId, ids: readonly string[]): Promise<ProposalDocument[]> {
    return findDocuments(this.database, 'proposals', columnsMatch({ association, id: ids }));
  }
}
