import type { EnterpriseId } from '@jointly/kernel';
import type { Page, PageRequest } from '../paging';
import type { Reader } from '../reader';
import type { ActionDocument, PurchaseDocument } from './documents';
import type { ParticipantDocument } from './participant-documents';
import type { bulkPurchases } from './projection';

export interface ActionFilter {
  readonly clusterId?: string;
  readonly phases?: readonly ActionDocument['phase'][];
}

export class BulkPurchaseQueries {
  constructor(private readonly reader: Reader<typeof bulkPurchases>) {}

  /** Purchases as lists of joint actions show them, the newest first. */
  actions(page: PageRequest, { clusterId: cluster, phases: phase }: ActionFilter = {}): Promise<Page<ActionDocument>> {
    return this.reader.cached(['actions', page, cluster, phase], async () => ({
      ...(await this.reader.newestFirst('actions', page, { cluster, phase })),
      total: await this.reader.count('actions', { cluster, phase }),
    }));
  }

  /** A purchase as lists of joint actions show it. */
  action(id: string): Promise<ActionDocument | undefined> {
    return this.reader.get('actions', id);
  }

  actionsById(ids: readonly string[]): Promise<ActionDocument[]> {
    return this.reader.byIds('actions', ids);
  }

  /** A purchase with its details, such as offers and invoices, but without the members' own parts. */
  purchase(id: string): Promise<PurchaseDocument | undefined> {
    return this.reader.get('purchases', id);
  }

  /** One member's own part; undefined if it was not invited and did nothing. */
  participant(purchase: string, enterprise: EnterpriseId): Promise<ParticipantDocument | undefined> {
    return this.reader.get('participants', [purchase, enterprise]);
  }

  /** All members' parts, for viewers who may see them, in the order in which they appeared. */
  participants(purchase: string, page: PageRequest): Promise<Page<ParticipantDocument>> {
    return this.reader.oldestFirst('participants', page, { purchase });
  }

  /** A member's parts in all purchases, the newest first. */
  partsOf(enterprise: EnterpriseId, page: PageRequest): Promise<Page<ParticipantDocument>> {
    return this.reader.newestFirst('participants', page, { enterprise });
  }

  /** A member's parts in these purchases. Lists of joint actions use them to show the member's own status. */
  memberParts(enterprise: EnterpriseId, purchases: readonly string[]): Promise<ParticipantDocument[]> {
    const keys = purchases.map((purchase) => [purchase, enterprise]);
    return this.reader.byIds('participants', keys);
  }
}
