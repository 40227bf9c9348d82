// Finds things by their ids, for viewers who may see them.
import type { Type } from '@nestjs/common';
import {
  accounts,
  bulkPurchases,
  campaigns,
  consortia,
  directory,
  jointSales,
  networks,
  proposals,
  qualityMarks,
  readModels,
  sharedAssets,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { itemsShownTo } from '../../features/accounts/account.queries';
import { peopleShownTo } from '../../features/parties/association.queries';
import { campaignsShownTo } from '../../features/campaign/campaign.queries';
import { purchasesShownTo } from '../../features/bulk-purchase/purchase.queries';
import { consortiaShownTo, meetingsShownTo } from '../../features/consortium/consortium.queries';
import { disputesShownTo, involvementModels } from '../../features/dispute/dispute.queries';
import { salesShownTo } from '../../features/joint-sale/sale.queries';
import type { ChangedEntity } from '../commands/mutations';
import { fieldName } from '../graphql/field-name';
import type { EntityType } from '../graphql/links';
import { entityType } from '../graphql/output';
import type { PayloadField } from '../graphql/payload';
import { notFound } from '../http/fault';
import { proposalsShownTo } from '../../features/proposals/proposal.queries';
import { assetsShownTo, readingsShownTo } from '../../features/shared-asset/asset.queries';
import { bookingsShownTo, seriesShownTo } from '../../features/shared-asset/booking.queries';
import { networksShownTo } from '../../features/network/network.queries';
import { IdArgs } from './arguments.graphql';
import { queryField } from './fields';
import { defineQuery } from './queries';
import type { Viewer } from './viewer';

type Found = { readonly id: string };

const byIds = (
  neededReadModels: readonly { readonly name: string }[],
  findVisible: (viewer: Viewer, ids: readonly string[], models: ReadModels) => Promise<readonly Found[]>,
) =>
  defineQuery({
    waitsFor: neededReadModels.map(({ name }) => name),
    answer: async (viewer, ids: readonly string[], models): Promise<(Found | null)[]> => {
      const byId = new Map((await findVisible(viewer, ids, models)).map((thing) => [thing.id, thing]));
      return ids.map((id) => byId.get(id) ?? null);
    },
  });

const anyByIds = byIds(readModels, nodesShownTo);

/** A consortium pays and is paid under its own record among the enterprises. */
async function partiesOf({ association }: Viewer, ids: readonly string[], models: ReadModels): Promise<string[]> {
  const companies = await models.consortia.consortiaById(association, ids.filter(isOfConsortium));
  const records = new Map(companies.map(({ id, enterpriseId }) => [id, enterpriseId]));
  // Nothing has the id "none", so an unknown consortium is not found.
  return ids.map((id) => (isOfConsortium(id) ? (records.get(id) ?? 'none') : id));
}

const isOfConsortium = (id: string): boolean => typeNamed(id) === 'Consortium';

/** Things by their ids, as the viewer may see them; null if there is none. */
export const entitiesByIds: Readonly<Record<EntityType, ReturnType<typeof byIds>>> = {
  Enterprise: byIds([directory], ({ association }, ids, models) => models.directory.enterprisesById(association, ids)),
  Supplier: byIds([directory], ({ association }, ids, models) => models.directory.suppliersById(association, ids)),
  Cluster: byIds([directory], ({ association }, ids, models) => models.directory.clustersById(association, ids)),
  Person: {
    ...byIds([directory], peopleShownTo),
    // People can look up themselves even if they have no part in the association.
    isAboutViewer: ({ person }, ids) => ids.every((id) => id === person),
  },
  Network: byIds([networks], networksShownTo),
  Consortium: byIds([consortia, directory], consortiaShownTo),
  Meeting: byIds([consortia, directory], meetingsShownTo),
  JointSale: byIds([jointSales], salesShownTo),
  QualityMark: byIds([qualityMarks], ({ association }, ids, models) => models.qualityMarks.marksById(association, ids)),
  Campaign: byIds([campaigns, directory], campaignsShownTo),
  BulkPurchase: byIds([bulkPurchases], purchasesShownTo),
  SharedAsset: byIds([sharedAssets, directory], assetsShownTo),
  Booking: byIds([sharedAssets, directory], bookingsShownTo),
  BookingSeries: byIds([sharedAssets, directory], seriesShownTo),
  MeterReading: byIds([sharedAssets, directory], readingsShownTo),
  AccountItem: byIds([accounts], itemsShownTo),
  Proposal: byIds([proposals, sharedAssets, ...involvementModels], proposalsShownTo),
  Dispute: byIds(involvementModels, disputesShownTo),
  Node: anyByIds,
  Party: defineQuery({
    waitsFor: [directory.name, consortia.name],
    answer: async (viewer, ids: readonly string[], models) =>
      anyByIds.answer(viewer, await partiesOf(viewer, ids, models), models),
  }),
  JointAction: byIds([bulkPurchases, sharedAssets, consortia, jointSales, campaigns, directory], nodesShownTo),
};

/** The type of a thing, by the beginning of its id. */
const typeOf: Readonly<Record<string, EntityType>> = {
  enterprise: 'Enterprise',
  supplier: 'Supplier',
  cluster: 'Cluster',
  person: 'Person',
  network: 'Network',
  purchase: 'BulkPurchase',
  asset: 'SharedAsset',
  consortium: 'Consortium',
  meeting: 'Meeting',
  sale: 'JointSale',
  mark: 'QualityMark',
  campaign: 'Campaign',
  booking: 'Booking',
  series: 'BookingSeries',
  reading: 'MeterReading',
  item: 'AccountItem',
  charge: 'AccountItem',
  credit: 'AccountItem',
  proposal: 'Proposal',
  dispute: 'Dispute',
};

/**
 * An account item has the id of what it is owed for, such as an invoice, a cost or a guarantee. So all other ids are
 * account items.
 */
function typeNamed(id: string): EntityType {
  const prefix = id.slice(0, id.indexOf('_'));
  return Object.hasOwn(typeOf, prefix) ? typeOf[prefix]! : 'AccountItem';
}

/** Things of any type, each with the name of its type. */
async function nodesShownTo(viewer: Viewer, ids: readonly string[], models: ReadModels): Promise<Found[]> {
  const found = await Promise.all(
    [...new Set(ids.map(typeNamed))].map(async (__typename) => {
      const idsOfType = ids.filter((id) => typeNamed(id) === __typename);
      const things = await entitiesByIds[__typename].answer(viewer, idsOfType, models);
      return things.flatMap((thing) => (thing ? [{ __typename, ...thing }] : []));
    }),
  );
  return found.flat();
}

/** Anything by its id. @throws Fault NOT_FOUND */
export const node = defineQuery({
  waitsFor: readModels.map(({ name }) => name),
  answer: async (viewer, { id }: IdArgs, models): Promise<object> => {
    const [found] = await nodesShownTo(viewer, [id], models);
    if (!found) throw notFound('thing');
    return found;
  },
});

/** The query for one thing by its id. */
export function entityQuery(type: EntityType, description: string): Type {
  const { waitsFor, answer } = entitiesByIds[type];
  const query = defineQuery({
    waitsFor,
    answer: async (viewer, { id }: IdArgs, models): Promise<object> => {
      const [found] = await answer(viewer, [id], models);
      if (!found) throw notFound(type.replace(/\B[A-Z]/g, ' $&').toLowerCase());
      return found;
    },
  });
  return queryField(fieldName(type), query, { type: entityType(type), args: IdArgs, description });
}

/**
 * A payload's field for a thing that the mutation changed. Unless stated otherwise, it is the thing whose stream the
 * command decided on.
 */
export const changedEntity = (
  type: EntityType,
  idIn: (written: ChangedEntity) => string | undefined = ({ id }) => id,
): PayloadField => ({
  field: fieldName(type),
  type: () => entityType(type),
  read: async (written, ask) => {
    const id = idIn(written);
    return id === undefined ? null : (await ask(entitiesByIds[type], [id]))[0]!;
  },
});
