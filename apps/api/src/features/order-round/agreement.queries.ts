// Finds supply agreements and price lists, for officers.
import { Type } from '@sinclair/typebox';
import {
  idSchema,
  instantSchema,
  nameSchema,
  OpenOrderRound,
  orderedInLastYear,
  requireExisting,
  supplyAgreement,
  supplyAgreementStream,
  type AgreementState,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { days, described, later, money, moneySchema, nullable, type Instant } from '@jointly/kernel';
import {
  defineDocument,
  orderRounds,
  type OrderRoundDocument,
  type SupplyAgreementDocument,
} from '@jointly/read-models';
import { userError } from '../../core/graphql/mutation.graphql';
import type { IdArgs, PageArgs } from '../../core/queries/arguments.graphql';
import { connectionOf, pageRequest } from '../../core/queries/paging';
import { defineQuery } from '../../core/queries/queries';
import { refusalNow } from '../../core/queries/refusal';
import type { Viewer } from '../../core/queries/viewer';
import { actionsOn } from '../joint-actions/actions-on';
import { userErrorShape } from './basket.shapes';
import { articlePage, articlesIn, sectionsIn, seesAgreements, type ArticlesAsked } from './reading';

const waitsFor = [orderRounds.name];
const nothing = connectionOf({ entries: [], hasNextPage: false });

export const agreementsShownTo = async (viewer: Viewer, ids: readonly string[], models: ReadModels) =>
  seesAgreements(viewer) ? models.orderRounds.agreementsById(ids) : [];

export const priceListsShownTo = async (viewer: Viewer, ids: readonly string[], models: ReadModels) =>
  seesAgreements(viewer) ? models.orderRounds.priceListsById(ids) : [];

export const agreementList = defineQuery({
  waitsFor,
  answer: async (viewer, args: PageArgs, models) =>
    seesAgreements(viewer) ? connectionOf(await models.orderRounds.agreements(pageRequest(args))) : nothing,
});

export const priceListList = defineQuery({
  waitsFor,
  answer: async (viewer, args: PageArgs & { readonly supplierId?: string | null }, models) => {
    if (!seesAgreements(viewer)) return nothing;
    const only = { supplier: args.supplierId ?? undefined };
    return connectionOf(await models.orderRounds.priceLists(pageRequest(args), only));
  },
});

export const listedArticles = defineQuery({
  waitsFor: [],
  answer: async (_viewer, args: ArticlesAsked & IdArgs, models) => articlePage(await articlesIn(args.id, models), args),
});

export const listedSections = defineQuery({
  waitsFor: [],
  answer: async (_viewer, { id }: IdArgs, models) => sectionsIn(await articlesIn(id, models)),
});

const agreementState = async (id: string, { association, load }: ReadModels) =>
  requireExisting((await load<AgreementState>(supplyAgreementStream(association, id))).state);

export const ceilingShape = defineDocument('SupplyCeiling', 'How much of an agreement’s ceiling is used.', {
  ceiling: described(moneySchema, 'The ceiling of the newest approved version.'),
  ordered: described(moneySchema, 'Goods and freight of the orders of the last 365 days, without cancelled ones.'),
});

export const ceiling = defineQuery({
  waitsFor: [],
  answer: async (viewer, { id }: IdArgs, models) => {
    const agreement = await agreementState(id, models);
    const { ceiling } = agreement.approved?.terms ?? {};
    if (!ceiling || !viewer.seesTotals) return null;
    return { ceiling, ordered: money(orderedInLastYear(agreement, models.clock.now()), ceiling.currency) };
  },
});

export const agreementActions = defineQuery({
  waitsFor: [],
  answer: async (viewer, { id }: IdArgs, models) => {
    const { supplierId, conflicts } = await agreementState(id, models);
    const target = {
      aggregate: supplyAgreement,
      id: 'agreementId',
      parts: () => Promise.resolve({ personId: conflicts }),
    };
    // The list is unknown until the form is filled in. Any complete list of the supplier stands for it.
    const [{ versions }] = (await models.orderRounds.agreementsById([id])) as [SupplyAgreementDocument];
    return actionsOn(target, { agreementId: id, supplierId, priceListId: versions[0]!.priceListId }, viewer, models);
  },
});

export const nextRoundShape = defineDocument('NextRound', 'The input of `openOrderRound`, filled in as last time.', {
  number: described(Type.Integer(), 'The number that `openOrderRound` expects next.'),
  clusterId: nullable(idSchema, 'The cluster of the last round, or else the first cluster.'),
  closesAt: described(
    instantSchema,
    'The same weekday and time as last time, at least a day from now. At first: in a week.',
  ),
  deliveryAt: nullable(instantSchema, 'As long after the deadline as last time.'),
  pickUp: nullable(nameSchema, 'As last time.'),
  refusal: nullable(userErrorShape, 'Why the viewer can’t open it like this. Null if they can.'),
});

function datesAfter(last: OrderRoundDocument | undefined, now: Instant) {
  if (!last) return { closesAt: later(now, days(7)), deliveryAt: null };
  const weeks = Math.max(1, Math.ceil((Date.parse(now) + days(1) - Date.parse(last.closesAt)) / days(7)));
  const moved = (at: Instant): Instant => later(at, days(7 * weeks));
  return { closesAt: moved(last.closesAt), deliveryAt: last.deliveryAt ? moved(last.deliveryAt) : null };
}

export const nextRound = defineQuery({
  waitsFor,
  answer: async (viewer, { id: agreementId }: IdArgs, models) => {
    const [last] = (await models.orderRounds.rounds({ first: 1 }, { agreement: agreementId })).entries;
    const round = { number: (last?.number ?? 0) + 1, ...datesAfter(last, models.clock.now()) };
    const clusterId = last?.clusterId ?? (await models.directory.clusters({ first: 1 })).entries[0]?.id;
    const refusal = await refusalNow(
      OpenOrderRound,
      { agreementId, ...round, ...(clusterId && { clusterId }) },
      viewer,
      models,
    );
    return {
      ...round,
      clusterId: clusterId ?? null,
      pickUp: last?.pickUp ?? null,
      refusal: refusal ? userError(refusal) : null,
    };
  },
});
