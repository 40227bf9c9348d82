// The queries for joint sales. A member's "part" is its own share in a sale, such as the goods that it promised.
// A lot is one shipment of the members' goods to the buyer.
import { uniq } from 'es-toolkit';
import { jointSaleStream, listShares, memberIdSchema, proceedsFields, type Sale } from '@jointly/domain';
import { described, idsOf, moneySchema } from '@jointly/kernel';
import {
  defineDocument,
  directory,
  jointSales,
  jointSaleShape,
  saleDetailsShape,
  salePartShape,
  saleSheetShape,
  type JointSaleDocument,
  type SaleDetails,
  type SalePartDocument,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { notFound } from '../../core/http/fault';
import { MemberArgs, PageArgs } from '../../core/fields/general.args';
import { defineCacheId } from '../../core/fields/cache-id';
import { defineField } from '../../core/fields/define-field';
import { defineFields } from '../../core/fields/define-fields';
import { pageToConnection, pageRequest } from '../../core/lists/paging';
import { visiblePart, withVisibleTotals } from '../../core/rights/visibility';
import type { Viewer } from '../../core/rights/viewer';
import { pageAmong } from '../../core/lists/sorting';
import { stateLoader } from '../../core/queries/states';

const waitsFor = [jointSales, directory];

/** Returns the sales with these ids, without those that do not exist. */
export const salesShownTo = async (viewer: Viewer, ids: readonly string[], models: ReadModels) =>
  withVisibleTotals(viewer, jointSaleShape, await models.jointSales.salesById(ids));

export const saleList = defineField('Query', 'jointSales', {
  description: 'The joint sales of an association, the newest first.',
  type: connectionType(jointSaleShape),
  args: PageArgs,
  waitsFor,
  async answer(viewer, args, models): Promise<Connection<JointSaleDocument>> {
    const page = await models.jointSales.sales(pageRequest(args));
    return pageToConnection({ ...page, entries: await withVisibleTotals(viewer, jointSaleShape, page.entries) });
  },
});

/** @throws Fault NOT_FOUND */
export const saleDetails = defineFields(jointSaleShape, saleDetailsShape, {
  waitsFor,
  async answer(person, { id }, models): Promise<SaleDetails> {
    const viewer = await person.within(id);
    const details = await models.jointSales.details(id);
    if (!details) throw notFound('joint sale');
    const own = await viewer.ownEnterprises();
    return visiblePart({ own, all: viewer.seesMembers, totals: viewer.seesTotals }, saleDetailsShape, details);
  },
});

/** All members' parts for viewers who may see them. Others see the parts of their own enterprises. */
export const saleParts = defineField(jointSaleShape, 'parts', {
  description:
    'The members’ parts that the viewer may see. A delegate sees those of the enterprises that they act for.',
  type: connectionType(salePartShape),
  args: PageArgs,
  waitsFor,
  async answer(viewer, { id, ...args }, models): Promise<Connection<SalePartDocument>> {
    if (viewer.seesMembers) return pageToConnection(await models.jointSales.parts(id, pageRequest(args)));
    const own = await viewer.ownEnterprises();
    return pageToConnection(pageAmong(await models.jointSales.memberParts(id, own), args));
  },
});

export const salePartId = defineCacheId<SalePartDocument>(salePartShape, 'part', (part) => [
  part.saleId,
  part.enterpriseId,
]);

export const salePart = defineField(jointSaleShape, 'part', {
  description: 'One member’s part; by default the viewer’s own. Null if it has none, or the viewer may not see it.',
  type: salePartShape,
  nullable: true,
  args: MemberArgs,
  waitsFor,
  async answer(viewer, { id, enterpriseId }, models): Promise<SalePartDocument | null> {
    if (enterpriseId && !(await viewer.sees(enterpriseId))) return null;
    const enterpriseIds = enterpriseId ? [enterpriseId] : await viewer.ownEnterprises();
    return (await models.jointSales.memberParts(id, enterpriseIds))[0] ?? null;
  },
});

export const unconfirmedSheet = defineField(jointSaleShape, 'unconfirmedSheet', {
  description:
    'The latest weighing sheet, to correct it and send it again. Null once it is confirmed, and for people who may not see all members’ figures.',
  type: saleSheetShape,
  nullable: true,
  waitsFor,
  async answer({ seesMembers }, { id }, models) {
    const sheet = seesMembers ? await models.jointSales.latestSheet(id) : undefined;
    return sheet && sheet.status !== 'ACCEPTED' ? sheet : null;
  },
});

/** The state of a sale that exists. */
export const loadSale = stateLoader<Sale>(jointSaleStream);

const shareShape = defineDocument('SaleShare', 'What a member gets of what the buyer has paid so far.', {
  enterpriseId: memberIdSchema,
  ...proceedsFields,
  amount: described(moneySchema, 'The part of its total that `shareSaleProceeds` would credit now.'),
});

export const saleShares = defineField(jointSaleShape, 'shares', {
  description:
    'Who gets how much, before and after the proceeds are shared. Empty for people who may not see all members’ figures.',
  type: [shareShape],
  cost: 300,
  waitsFor,
  answer: async ({ seesMembers }, { id }, models) => (seesMembers ? listShares(await loadSale(id, models)) : []),
});

/** The members with which commands are tried are looked for among so many. */
const membersSearched = 20;

/**
 * Chooses the members with which commands are tried. The first two that have promised goods may have left since, or be
 * the viewer's own enterprise, whose goods the viewer may not weigh. So two other present members are added: one with a
 * promise, and one without.
 */
async function listMembersToTry({ promises }: Sale, viewer: Viewer, models: ReadModels): Promise<string[]> {
  const own = await viewer.ownEnterprises();
  const idsWithPromise = [...promises.keys()].slice(0, membersSearched);
  const withPromise = await models.directory.enterprisesById(idsWithPromise);
  const { entries } = await models.directory.enterprises({ first: membersSearched }, { membership: 'MEMBER' });
  const withoutPromise = entries.filter(({ id }) => !promises.has(id));
  const others = [withPromise, withoutPromise].flatMap((enterprises) =>
    enterprises.filter(({ id, membership }) => membership === 'MEMBER' && !own.includes(id)).slice(0, 1),
  );
  return uniq([...idsWithPromise.slice(0, 2), ...idsOf(others)]);
}

/**
 * Lists the ids that commands on a sale can name, under the names of their input fields. The API tries each command
 * with these ids, to find out what the viewer can do now.
 */
export async function partsOfSale(id: string, models: ReadModels, viewer: Viewer) {
  const state = await loadSale(id, models);
  const { entries } = await models.directory.suppliers({ first: 100 });
  const activeSupplier = entries.find(({ status }) => status === 'ACTIVE');
  // `state.lots` is an immutable map from ids to lots. Its `filter` returns such a map too.
  const lotsAwaitingResult = state.lots.filter(
    ({ result, correctedContract }) => !result || Boolean(correctedContract),
  );
  const lotsToTry = lotsAwaitingResult.isEmpty() ? state.lots : lotsAwaitingResult;
  return {
    // Buyers are registered as suppliers. If no supplier is active, the sale's id is a placeholder. A trial with the
    // placeholder still shows who may record offers.
    buyerId: [...state.offers.keys(), activeSupplier?.id ?? id],
    lotId: [...lotsToTry.keys()],
    enterpriseId: viewer.seesTotals ? await listMembersToTry(state, viewer, models) : [],
  };
}
