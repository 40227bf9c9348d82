// Opens all read models together.
import {
  AnswerCache,
  openReadModel,
  ProjectionInMemory,
  type AcceptsGap,
  type AnyProjection,
  type PreparedEvent,
  type ProjectionStatus,
} from '@jointly/projections';
import { getOrAdd, type AssociationId } from '@jointly/kernel';
import { accounts, AccountQueries, PromptnessQueries } from './accounts';
import { batches, BatchQueries } from './batches';
import { bulkPurchases, BulkPurchaseQueries } from './bulk-purchase';
import { CampaignQueries, campaigns } from './campaign';
import { RecordedActionQueries, recordedActions } from './recorded-action';
import { InvoiceChanges, ItemChanges } from './changes';
import { consortia, ConsortiumQueries } from './consortium';
import { directory, DirectoryQueries } from './parties';
import { DisputeQueries, disputes } from './dispute';
import { DistributionQueries, distributions } from './sharing-out';
import {
  facts,
  ComparisonQueries,
  IndicatorQueries,
  RecordQueries,
  AssociationRecordQueries,
  PeriodQueries,
  ResultQueries,
  TieQueries,
} from './facts';
import { FindingQueries, findings } from './findings';
import { FundingQueries, fundings } from './funding';
import { InvoiceQueries, memberInvoices } from './invoices';
import { JointSaleQueries, jointSales } from './joint-sale';
import { NetworkQueries, networks } from './network';
import { OrderRoundQueries, orderRounds } from './order-round';
import { history, HistoryQueries } from './history';
import { ProposalQueries, proposals } from './proposals';
import { QualityMarkQueries, qualityMarks } from './quality-mark';
import { BookingQueries, SharedAssetQueries, sharedAssets } from './shared-asset';
import { AcrossAssociations } from './across-associations';
import { Reader } from './reader';
import { SuggestionQueries, suggestions } from './suggestion';
import { TradeQueries, trades } from './trades';

/** Each group of queries, with the read model that it reads. */
const queries = {
  directory: [directory, DirectoryQueries],
  bulkPurchases: [bulkPurchases, BulkPurchaseQueries],
  sharedAssets: [sharedAssets, SharedAssetQueries],
  bookings: [sharedAssets, BookingQueries],
  consortia: [consortia, ConsortiumQueries],
  jointSales: [jointSales, JointSaleQueries],
  qualityMarks: [qualityMarks, QualityMarkQueries],
  campaigns: [campaigns, CampaignQueries],
  fundings: [fundings, FundingQueries],
  networks: [networks, NetworkQueries],
  distributions: [distributions, DistributionQueries],
  disputes: [disputes, DisputeQueries],
  accounts: [accounts, AccountQueries],
  proposals: [proposals, ProposalQueries],
  indicators: [facts, IndicatorQueries],
  periods: [facts, PeriodQueries],
  results: [facts, ResultQueries],
  ties: [facts, TieQueries],
  records: [facts, RecordQueries],
  associationRecord: [facts, AssociationRecordQueries],
  promptness: [accounts, PromptnessQueries],
  history: [history, HistoryQueries],
  // Later read models come last, so that the order in health checks stays the same.
  memberInvoices: [memberInvoices, InvoiceQueries],
  orderRounds: [orderRounds, OrderRoundQueries],
  findings: [findings, FindingQueries],
  batches: [batches, BatchQueries],
  itemChanges: [accounts, ItemChanges],
  invoiceChanges: [memberInvoices, InvoiceChanges],
  recordedActions: [recordedActions, RecordedActionQueries],
  trades: [trades, TradeQueries],
  comparisons: [facts, ComparisonQueries],
  suggestions: [suggestions, SuggestionQueries],
} as const;

/** All read models. */
// oxlint-disable-next-line jointly/no-hand-written-idiom -- this runs at every start, and es-toolkit is loaded on first use
export const readModels: readonly AnyProjection[] = [...new Set(Object.values(queries).map(([model]) => model))];

/** The queries on all read models. They answer for one association, and find nothing of another. */
export type ReadModels = { readonly [Name in keyof typeof queries]: InstanceType<(typeof queries)[Name][1]> };

/** The read models that need only the events of a joint action and its funding. */
const modelsOfActions: readonly AnyProjection[] = [
  bulkPurchases,
  orderRounds,
  sharedAssets,
  consortia,
  jointSales,
  qualityMarks,
  campaigns,
  recordedActions,
  fundings,
];

/** Holds the read models of one joint action in memory. A replay folds its events into them, and then queries them. */
export class ActionInMemory {
  private readonly folded = new Map<AnyProjection, ProjectionInMemory<AnyProjection>>();

  private readonly models: readonly AnyProjection[];

  constructor(furtherModels: readonly AnyProjection[] = []) {
    this.models = [...modelsOfActions, ...furtherModels];
  }

  fold(events: readonly PreparedEvent[]): void {
    for (const model of this.models) this.tablesOf(model).fold(events);
  }

  queries(association: AssociationId): Partial<ReadModels> {
    const queryGroups = Object.entries(queries)
      .filter(([, [model]]) => this.models.includes(model))
      .map(([name, [model, Queries]]) => {
        const reader = new Reader<AnyProjection>(model, this.tablesOf(model).read(), association);
        return [name, new Queries(reader as never)];
      });
    return Object.fromEntries(queryGroups) as Partial<ReadModels>;
  }

  private tablesOf(model: AnyProjection) {
    return getOrAdd(this.folded, model, () => new ProjectionInMemory(model));
  }
}

/** The open files of all read models. */
export interface ReadModelFiles {
  /** Without `acceptsGap`, a read model that has stopped for the association refuses every query. */
  of(association: AssociationId, acceptsGap?: AcceptsGap): ReadModels;
  readonly acrossAssociations: AcrossAssociations;
  close(): Promise<void>;
}

/**
 * Opens the files of all read models for reading. A projector must have created them before.
 * @param repairs the projector's status, if it runs in this process. It is told of damaged files, and its
 * `requireWhole` refuses queries on a read model that has stopped.
 */
export function openReadModels(
  path: string,
  status: Pick<ProjectionStatus, 'position'>,
  repairs?: ProjectionStatus,
  isErased?: (association: AssociationId) => boolean,
): ReadModelFiles {
  const cache = new AnswerCache(status);
  const files = new Map(readModels.map((model) => [model, openReadModel(path, model, repairs)]));
  // TypeScript can't follow which file and which class belong to which read model.
  const fileFor = (model: AnyProjection) => files.get(model) as never;
  return {
    of(association, acceptsGap) {
      const queryGroups = Object.entries(queries).map(([name, [model, Queries]]) => {
        const requireWhole = () => repairs?.requireWhole(model.name, association, acceptsGap);
        const reader = new Reader(model, fileFor(model), association, cache, requireWhole);
        return [name, new Queries(reader as never)];
      });
      return Object.fromEntries(queryGroups) as ReadModels;
    },
    acrossAssociations: new AcrossAssociations(fileFor(directory), fileFor(qualityMarks), repairs, isErased),
    async close() {
      for (const file of files.values()) await file.destroy();
    },
  };
}
