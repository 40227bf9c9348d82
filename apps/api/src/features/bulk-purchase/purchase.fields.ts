// The queries for bulk purchases. A member's "part" is its own share in a purchase, such as its demand and commitment.
// Members are often competitors, so most fields hide the totals and other members' parts from ordinary members.
import { ID } from '@nestjs/graphql';
import { mapAsync } from 'es-toolkit';
import { described, idsOf, indexBy, moneySchema, orThrow, type EnterpriseId } from '@jointly/kernel';
import {
  bulkPurchasePhase,
  compareOffers,
  offerComparisonShape,
  orderPrices as orderPricesOf,
  orderPriceShape,
  type BulkPurchasePhase,
  type OfferComparison,
  type OrderPrice,
  costKindSchema,
  uninvoicedLines,
} from '@jointly/domain';
import {
  bulkPurchases,
  bulkPurchaseShape,
  directory,
  participantShape,
  purchaseDetailsShape,
  wholeList,
  type ActionDocument,
  type ParticipantDocument,
  type PurchaseDocument,
  defineDocument,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { notFound } from '../../core/http/fault';
import { MemberArgs, MemberPageArgs, PageArgs } from '../../core/fields/general.args';
import { pageByName } from '../../core/lists/by-member';
import { defineField } from '../../core/fields/define-field';
import { defineFields } from '../../core/fields/define-fields';
import { pageToConnection, pageRequest, withNodes } from '../../core/lists/paging';
import { visiblePart } from '../../core/rights/visibility';
import type { Viewer } from '../../core/rights/viewer';
import { pageAmong } from '../../core/lists/sorting';
import { loadPurchase } from '../../core/queries/states';
import { isCompetingOfficer } from '../programme/withheld-actions';

const waitsFor = [bulkPurchases];

/** The setting of a purchase that says what members see of each other. With "OPEN", members see everything. */
interface Disclosed {
  readonly disclosure: ActionDocument['disclosure'];
}

export const seesTotals = (viewer: Viewer, { disclosure }: Disclosed): boolean =>
  viewer.seesTotals || disclosure === 'OPEN';

/** Returns the purchase without the totals that the viewer may not see. `visiblePart` hides a document's fields. */
const visibleTo = (viewer: Viewer, action: ActionDocument): ActionDocument =>
  visiblePart({ totals: seesTotals(viewer, action) }, bulkPurchaseShape, action);

/** Whether members see each other's quantities in this purchase. Looked up once in a request. */
async function isDisclosed(viewer: Viewer, id: string, models: ReadModels): Promise<boolean> {
  const action = await viewer.once(isDisclosed, id, () => models.bulkPurchases.action(id));
  return action?.disclosure === 'OPEN';
}

class BulkPurchasesArgs extends PageArgs {
  @OptionalArg(ID, 'Only those of this cluster.')
  clusterId?: string | null;

  @OptionalArg([bulkPurchasePhase], 'Only those in one of these phases.')
  phases?: BulkPurchasePhase[] | null;
}

/**
 * Returns a page of purchases, the newest first. The page is cached until the read model changes, and is shared by
 * viewers with the same general rights. Purchases in which the viewer may have other rights are then read again.
 */
export const purchaseList = defineField('Query', 'bulkPurchases', {
  description: 'The bulk purchases of an association, the newest first.',
  type: connectionType(bulkPurchaseShape),
  args: BulkPurchasesArgs,
  waitsFor,
  async answer(viewer, args, models): Promise<Connection<ActionDocument>> {
    const { first, backward, after, clusterId, phases } = args;
    const pageKey = `${first} ${backward} ${after ?? ''}`;
    const filterKey = `${clusterId ?? ''} ${phases?.join() ?? ''}`;
    const cacheKey = `view ${viewer.seesTotals} ${pageKey} ${filterKey}`;
    const page = await models.cache.answer(bulkPurchases.name, cacheKey, async () => {
      const filter = { ...(clusterId && { clusterId }), ...(phases?.length && { phases }) };
      const purchases = await models.bulkPurchases.actions(pageRequest(args), filter);
      return pageToConnection(purchases, (action) => visibleTo(viewer, action));
    });
    // Offices in a consortium, limited roles, permits and an officer's own firm change the rights in single purchases.
    const doRightsVary = viewer.isLimited || viewer.permit !== undefined || (await isCompetingOfficer(viewer));
    const belongsToConsortium = ({ bookId }: ActionDocument): boolean => bookId !== null;
    const idsToCheck = idsOf(page.nodes.filter((action) => doRightsVary || belongsToConsortium(action)));
    if (idsToCheck.length === 0) return page;
    const purchasesById = indexBy(await purchasesShownTo(viewer, idsToCheck, models), 'id');
    const checkedPurchases = page.nodes.map((action) => purchasesById.get(action.id) ?? action);
    return withNodes(page, checkedPurchases);
  },
});

/** Returns the purchases with these ids, without those that do not exist. */
export async function purchasesShownTo(viewer: Viewer, ids: readonly string[], models: ReadModels) {
  const purchases = await models.bulkPurchases.actionsById(ids);
  return mapAsync(purchases, async (action) => visibleTo(await viewer.withRightsIn(action.id), action));
}

/** The details of a purchase without the members' parts. @throws Fault NOT_FOUND */
export const purchaseDetails = defineFields(bulkPurchaseShape, purchaseDetailsShape, {
  waitsFor,
  async answer(viewer, { id }, models): Promise<PurchaseDocument> {
    const purchase = await models.bulkPurchases.purchase(id);
    if (!purchase) throw notFound('bulk purchase');
    const rights = await viewer.withRightsIn(id);
    const totals = seesTotals(rights, purchase);
    return visiblePart({ totals, all: totals && rights.seesMembers }, purchaseDetailsShape, purchase);
  },
});

/**
 * Leaves out the parts of duplicates. A duplicate is an enterprise that was registered twice and then joined to its
 * original. A duplicate was only invited to the purchase, so its part has no figures.
 */
async function leaveOutDuplicates(parts: readonly ParticipantDocument[], models: ReadModels) {
  const members = await models.directory.enterprisesById(parts.map(({ enterpriseId }) => enterpriseId));
  const duplicateIds = new Set(idsOf(members.filter(({ originalId }) => originalId)));
  return parts.filter(({ enterpriseId }) => !duplicateIds.has(enterpriseId));
}

/** Reads a page of the members' parts. If the page has a duplicate, all parts are read, filtered and paged again. */
async function readParts(purchaseId: string, pageArgs: PageArgs, models: ReadModels) {
  const page = await models.bulkPurchases.participants(purchaseId, pageRequest(pageArgs));
  const hasDuplicates = (await leaveOutDuplicates(page.entries, models)).length < page.entries.length;
  if (!hasDuplicates) return page;
  const { entries: allParts } = await models.bulkPurchases.participants(purchaseId, wholeList);
  return pageAmong(await leaveOutDuplicates(allParts, models), pageArgs);
}

/** All members' parts for viewers who may see them. Others see the parts of their own enterprises. */
export const participants = defineField(bulkPurchaseShape, 'participants', {
  description:
    'The members’ parts that the viewer may see. A delegate sees those of the enterprises that they act for.',
  type: connectionType(participantShape),
  args: MemberPageArgs,
  waitsFor: [bulkPurchases, directory],
  async answer(person, args, models): Promise<Connection<ParticipantDocument>> {
    // A purchase may belong to a consortium, whose officers have rights there.
    const viewer = await person.withRightsIn(args.id);
    const isOpenToMembers = await isDisclosed(viewer, args.id, models);
    const maySeeAllParts = viewer.seesMembers || isOpenToMembers;
    const maySeeTotals = viewer.seesTotals || isOpenToMembers;
    const readVisibleParts = async (page: PageArgs) => {
      if (maySeeAllParts) return readParts(args.id, page, models);
      return pageAmong(await loadOwnParts(viewer, args.id, models), page);
    };
    const toVisiblePart = (part: ParticipantDocument) => visiblePart({ totals: maySeeTotals }, participantShape, part);
    if (!args.orderBy) return pageToConnection(await readVisibleParts(args), toVisiblePart);
    // With `orderBy`, the page is chosen by the members' names, so all parts are read first.
    const { entries: allParts } = await readVisibleParts({ first: wholeList.first });
    const partsByMember = indexBy(allParts, 'enterpriseId');
    const members = await pageByName([...partsByMember.keys()], args, models);
    return pageToConnection(members, ({ id }) =>
      toVisiblePart(orThrow(partsByMember.get(id), 'the part of a listed member')),
    );
  },
});

export const participant = defineField(bulkPurchaseShape, 'part', {
  description: 'One member’s part; by default the viewer’s own. Null if it has none, or the viewer may not see it.',
  type: participantShape,
  nullable: true,
  args: MemberArgs,
  waitsFor: [bulkPurchases, directory],
  async answer(person, { id, enterpriseId }, models): Promise<ParticipantDocument | null> {
    const viewer = await person.withRightsIn(id);
    const isOpenToMembers = await isDisclosed(viewer, id, models);
    const maySeePart = !enterpriseId || isOpenToMembers || (await viewer.sees(enterpriseId));
    if (!maySeePart) return null;
    const part = enterpriseId
      ? await models.bulkPurchases.participant(id, enterpriseId as EnterpriseId)
      : (await loadOwnParts(viewer, id, models))[0];
    if (!part) return null;
    const maySeeTotals = viewer.seesTotals || isOpenToMembers;
    return visiblePart({ totals: maySeeTotals }, participantShape, part);
  },
});

async function loadOwnParts(viewer: Viewer, purchase: string, models: ReadModels): Promise<ParticipantDocument[]> {
  const ownEnterprises = await viewer.ownEnterprises();
  const parts = await mapAsync(ownEnterprises, (enterprise) => models.bulkPurchases.participant(purchase, enterprise));
  return parts.filter((part) => part !== undefined);
}

/** The comparison is null for viewers who may not see totals, since an offer's cost reveals the members' demand. */
export const offerComparison = defineField(bulkPurchaseShape, 'offerComparison', {
  description:
    'What each valid offer costs in total, the cheapest first, beside buying alone. Null while nobody demands anything, or if the viewer may not see totals.',
  type: offerComparisonShape,
  nullable: true,
  cost: 300,
  waitsFor,
  async answer(viewer, { id }, models): Promise<OfferComparison | null> {
    const state = await loadPurchase(id, models);
    if (state.status === 'ABSENT' || !seesTotals(await viewer.withRightsIn(id), state)) return null;
    return compareOffers(state) ?? null;
  },
});

/** The prices are null for viewers who may not see all members' parts, since a price reveals its member's quantity. */
export const orderPrices = defineField(bulkPurchaseShape, 'orderPrices', {
  description:
    'The price that each invited member has to agree to, so that its order counts as soon as the threshold is reached. Empty before an offer is awarded. Null if the viewer may not see all members’ parts.',
  type: [orderPriceShape],
  nullable: true,
  cost: 300,
  waitsFor,
  async answer(viewer, { id }, models): Promise<OrderPrice[] | null> {
    const state = await loadPurchase(id, models);
    if (state.status === 'ABSENT') return null;
    const { seesMembers } = await viewer.withRightsIn(id);
    return seesMembers || state.disclosure === 'OPEN' ? orderPricesOf(state) : null;
  },
});

const uninvoicedShape = defineDocument(
  'UninvoicedCost',
  'What the awarded supplier has still to invoice of one kind of cost.',
  {
    kind: described(costKindSchema, 'The kind of cost, such as goods or freight.'),
    amount: described(moneySchema, 'The amount without tax.'),
  },
);

class UninvoicedArgs {
  @OptionalArg(ID, 'An invoice that does not count, since it is being corrected.')
  without?: string | null;
}

export const uninvoiced = defineField(bulkPurchaseShape, 'uninvoiced', {
  description:
    'What was agreed for the accepted goods, or for the ordered ones until then, less the awarded supplier’s invoices. Empty before the order, and if the viewer may not see totals.',
  type: [uninvoicedShape],
  args: UninvoicedArgs,
  cost: 100,
  waitsFor,
  async answer(viewer, { id, without }, models) {
    const state = await loadPurchase(id, models);
    if (state.status === 'ABSENT' || !seesTotals(await viewer.withRightsIn(id), state)) return [];
    // `invoices` is an immutable map, so `delete` returns a copy without that invoice.
    const countedInvoices = state.invoices.delete(without ?? '');
    return uninvoicedLines({ ...state, invoices: countedInvoices });
  },
});

const maxSuppliers = 100;

/**
 * Lists the ids that commands on a purchase can name, under the names of their input fields. The API tries each command
 * with these ids, to find out what the viewer can do now.
 */
export async function partsOfPurchase(id: string, models: ReadModels) {
  const state = await loadPurchase(id, models);
  const suppliers = await models.directory.suppliers({ first: maxSuppliers });
  const activeSupplierIds = idsOf(suppliers.entries.filter(({ status }) => status === 'ACTIVE'));
  if (state.status === 'ABSENT') return { supplierId: activeSupplierIds };
  const { baselines, offers, deliveries, invoices, conflicts } = state;
  return {
    supplierId: activeSupplierIds,
    baselineId: [...baselines.keys()],
    offerId: [...offers.keys()],
    deliveryId: [...deliveries.keys()],
    invoiceId: [...invoices.keys()],
    // The officers whose conflict of interest can be ended.
    personId: conflicts,
  };
}
