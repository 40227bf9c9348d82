import type { AssociationId, EnterpriseId } from '@jointly/kernel';
import type { AnswerCache, SchemaOf } from '@jointly/projections';
import type { Kysely } from 'kysely';
import type { Page, PageRequest } from '../paging';
import { findByIds, countOf, newestFirst, oldestFirst } from '../select';
import type { ActionDocument, ParticipantDocument, PurchaseDocument } from './documents';
import { bulkPurchases } from './projection';

export interface ActionFilter {
  readonly clusterId?: string;
  readonly phases?: readonly ActionDocument['phase'][];
}

/** Queries on purchases. Several callers may get the same list, so nobody may change it. */
export class BulkPurchaseQueries {
  constructor(
    private readonly database: Kysely<SchemaOf<typeof bulkPurchases>>,
    private readonly cache: AnswerCache,
  ) {}

  /** Purchases as lists of joint actions show them, the newest first. */
  async actions(association: AssociationId, page: PageRequest, only: ActionFilter = {}): Promise<Page<ActionDocument>> {
    const question = `actions ${association} ${JSON.stringify(page)} ${only.clusterId ?? ''} ${only.phases?.join() ?? ''}`;
    return this.cache.answer(bulkPurchases.name, question, () => this.readActions(association, page, only));
  }

  /** A purchase as lists of joint actions show it. */
  async action(association: AssociationId, id: string): Promise<ActionDocument | undefined> {
    return (await this.actionsById(association, [id]))[0];
  }

  actionsById(association: AssociationId, ids: readonly string[]): Promise<ActionDocument[]> {
    return findByIds(this.database, 'actions', association, ids);
  }

  /** A purchase with its details, such as offers and invoices, but without the members' own parts. */
  async purchase(association: AssociationId, id: string): Promise<PurchaseDocument | undefined> {
    const [found]: PurchaseDocument[] = await findByIds(this.database, 'purchases', association, [id]);
    return found;
  }

  /** One member's own part; undefined if it was not invited and did nothing. */
  async participant(
    association: AssociationId,
    purchase: string,
    enterprise: EnterpriseId,
  ): Promise<ParticipantDocument | undefined> {
    return (await this.partsOf(association, enterprise, [purchase]))[0];
  }

  /** All members' parts, for viewers who may see them, in the order in which they appeared. */
  participants(association: AssociationId, purchase: string, page: PageRequest): Promise<Page<ParticipantDocument>> {
    return oldestFirst(this.database, 'participants', { association, purchase }, page);
  }

  /** A member's parts in these purchases. Lists of joint actions use them to show the member's own status. */
  partsOf(
    association: AssociationId,
    enterprise: EnterpriseId,
    purchases: readonly string[],
  ): Promise<ParticipantDocument[]> {
    const parts = purchases.map((purchase) => [purchase, enterprise]);
    return findByIds(this.database, 'participants', association, parts);
  }

  private async readActions(
    association: AssociationId,
    page: PageRequest,
    { clusterId: cluster, phases: phase }: ActionFilter,
  ): Promise<Page<ActionDocument>> {
    const values = { association, cluster, phase };
    const found: Page<ActionDocument> = await newestFirst(this.database, 'actions', values, page);
    return { ...found, total: await countOf(this.database, 'actions', values) };
  }
}
