// Queries on the read model of order rounds. Lists have the newest first.
import type { Kysely } from 'kysely';
import type { AssociationId } from '@jointly/kernel';
import type { SchemaOf } from '@jointly/projections';
import type { Page, PageRequest } from '../paging';
import { columnsMatch, findByIds, findDocuments, newestFirst } from '../select';
import type { AnswerDocument, OrderRoundDocument, PriceListDocument, SupplyAgreementDocument } from './documents';
import type { orderRounds } from './projection';

type Only<Column extends string> = { readonly [Name in Column]?: string | readonly string[] | undefined };

export class OrderRoundQueries {
  constructor(private readonly database: Kysely<SchemaOf<typeof orderRounds>>) {}

  priceLists(association: AssociationId, page: PageRequest, only: Only<'supplier'>): Promise<Page<PriceListDocument>> {
    return newestFirst(this.database, 'priceLists', { association, ...only }, page);
  }

  priceListsById(association: AssociationId, ids: readonly string[]): Promise<PriceListDocument[]> {
    return findByIds(this.database, 'priceLists', association, ids);
  }

  agreements(association: AssociationId, page: PageRequest): Promise<Page<SupplyAgreementDocument>> {
    return newestFirst(this.database, 'agreements', { association }, page);
  }

  agreementsWithCode(association: AssociationId, code: string): Promise<SupplyAgreementDocument[]> {
    return findDocuments(this.database, 'agreements', columnsMatch({ association, code }));
  }

  agreementsById(association: AssociationId, ids: readonly string[]): Promise<SupplyAgreementDocument[]> {
    return findByIds(this.database, 'agreements', association, ids);
  }

  rounds(
    association: AssociationId,
    page: PageRequest,
    only: Only<'agreement' | 'phase' | 'work'> = {},
  ): Promise<Page<OrderRoundDocument>> {
    return newestFirst(this.database, 'rounds', { association, ...only }, page);
  }

  roundsById(association: AssociationId, ids: readonly string[]): Promise<OrderRoundDocument[]> {
    return findByIds(this.database, 'rounds', association, ids);
  }

  /** A member's answers, that in the newest round first. */
  answersOf(
    association: AssociationId,
    enterprise: string,
    page: PageRequest,
    only: Only<'agreement' | 'status'> = {},
  ): Promise<Page<AnswerDocument>> {
    return newestFirst(this.database, 'answers', { association, enterprise, ...only }, page);
  }

  answersIn(association: AssociationId, roundId: string, enterprises: readonly string[]): Promise<AnswerDocument[]> {
    return findByIds(
      this.database,
      'answers',
      association,
      enterprises.map((enterprise) => [roundId, enterprise]),
    );
  }
}
