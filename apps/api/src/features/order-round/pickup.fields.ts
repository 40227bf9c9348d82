// What each member collects on one day, from all suppliers.
import { ID } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { ArrayMaxSize } from 'class-validator';
import { flatMapAsync, mapAsync, sortBy, uniq } from 'es-toolkit';
import { enterpriseIdSchema, instantSchema, isInOrder, listTakerBaskets } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, groupBy, idsOf, localDay, type Instant } from '@jointly/kernel';
import {
  defineDocument,
  directory,
  orderRounds,
  orderRoundShape,
  wholeList,
  type OrderRoundDocument,
} from '@jointly/read-models';
import { Arg, OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { PageArgs } from '../../core/fields/general.args';
import { connectionType } from '../../core/graphql/types/connection';
import { DateTime } from '../../core/graphql/types/scalars';
import { forbidden } from '../../core/http/fault';
import { pageByName } from '../../core/lists/by-member';
import { pageToConnection } from '../../core/lists/paging';
import { filterAsync } from '../../core/queries/filter-async';
import { requireAssociation } from '../../core/queries/states';
import { hasRoleOrOfficeAnywhere } from '../../core/rights/offices';
import type { Viewer } from '../../core/rights/viewer';
import { withVisibleTotals } from '../../core/rights/visibility';
import { basketShape } from './basket-shapes';
import { describeBaskets } from './basket.fields';
import { loadPlaces } from './places';
import { loadRound } from './reading';

const waitsFor = [orderRounds, directory];

/** Keeps the rounds whose goods the viewer may hand out. @throws Fault FORBIDDEN for somebody without any office */
async function keepOwnRounds(rounds: readonly OrderRoundDocument[], viewer: Viewer, models: ReadModels) {
  if (!(await hasRoleOrOfficeAnywhere(viewer, models)))
    throw forbidden('Only officers can see what all members collect.');
  return filterAsync(rounds, async ({ id }) =>
    (await viewer.within(id)).holds('COORDINATOR', 'TREASURER', 'INSPECTOR'),
  );
}

const dayShape = defineDocument('PickupDay', 'The order rounds that officers hand out on one day.', {
  at: described(instantSchema, 'A moment of that day.'),
  rounds: described(
    Type.Array(orderRoundShape),
    'The rounds whose goods are due or arrived on that day. Those without `orderedAt` have nothing to hand out yet.',
  ),
  otherRounds: described(Type.Array(orderRoundShape), 'The other rounds that are ordered and not billed yet.'),
});

class DayArgs {
  @OptionalArg(
    DateTime,
    'Any moment of the day, in the association’s time zone. By default, the first day with goods from today on, or else today.',
  )
  at?: Instant | null;
}

/** Of the billed rounds, only the newest are searched. */
const billedPage = { first: 500 };

const listHandOutTimes = ({ deliveryAt, receivedAt }: OrderRoundDocument): Instant[] =>
  [deliveryAt, receivedAt].flatMap((moment) => moment ?? []);

export const pickupDay = defineField('Query', 'pickupDay', {
  description: 'The rounds of a day, for `pickupSheet`. Only for coordinators, treasurers and inspectors.',
  type: dayShape,
  args: DayArgs,
  cost: 1_000,
  waitsFor,
  async answer(viewer, args, models) {
    const { timeZone } = await requireAssociation(models);
    const dayOf = (moment: Instant) => localDay(moment, timeZone);
    const running = await models.orderRounds.rounds(wholeList, { phase: ['OPEN', 'CLOSED', 'ORDERED', 'RECEIVED'] });
    const billed = await models.orderRounds.rounds(billedPage, { phase: 'BILLED' });
    const now = models.clock.now();
    const firstDay = dayOf(args.at ?? now);
    const listComingTimes = (round: OrderRoundDocument) =>
      listHandOutTimes(round).filter((moment) => dayOf(moment) >= firstDay);
    const candidates = [...running.entries, ...billed.entries.filter((round) => listComingTimes(round).length > 0)];
    const rounds = await keepOwnRounds(sortBy(candidates, ['since']), viewer, models);
    const at = args.at ?? rounds.flatMap(listComingTimes).toSorted()[0] ?? now;
    const day = dayOf(at);
    const isOnDay = (round: OrderRoundDocument) => listHandOutTimes(round).some((moment) => dayOf(moment) === day);
    const otherRounds = rounds.filter((round) => running.entries.includes(round) && round.orderedAt && !isOnDay(round));
    return {
      at,
      rounds: await withVisibleTotals(viewer, orderRoundShape, rounds.filter(isOnDay)),
      otherRounds: await withVisibleTotals(viewer, orderRoundShape, otherRounds),
    };
  },
});

const pickupShape = defineDocument('MemberPickup', 'What one member collects from several suppliers.', {
  enterpriseId: described(enterpriseIdSchema, 'The member that collects.'),
  baskets: described(Type.Array(basketShape), 'Its baskets. Each line’s `taken` is what it gets, after any shortage.'),
});

class SheetArgs extends PageArgs {
  @Arg([ID], 'The rounds, 50 at most. Those that are not ordered, or were called off, are left out.')
  @ArrayMaxSize(50, { message: 'must have 50 rounds at most' })
  roundIds!: string[];

  @OptionalArg(String, 'Only the baskets at the place with this name. For a round without `places`, that is `pickUp`.')
  place?: string | null;
}

/** Loads a round with the members that collect goods of it. */
async function loadCollectors(id: string, { place }: SheetArgs, models: ReadModels) {
  const loadedRound = await loadRound(id, models);
  const { round } = loadedRound;
  const findPlace = await loadPlaces(round, models);
  const members = listTakerBaskets(round)
    .filter((basket) => round.handOuts.has(basket.enterpriseId) || isInOrder(basket))
    .map(({ enterpriseId }) => enterpriseId)
    .filter((member) => !place || place === (round.places?.length ? findPlace(member).place?.name : round.pickUp));
  return { id, loadedRound, members };
}

export const pickupSheet = defineField('Query', 'pickupSheet', {
  description: 'The baskets of several rounds, by members’ names. Only for coordinators, treasurers and inspectors.',
  type: connectionType(pickupShape),
  args: SheetArgs,
  cost: 3_000,
  waitsFor,
  async answer(viewer, args, models) {
    const askedRounds = await keepOwnRounds(await models.orderRounds.roundsById(uniq(args.roundIds)), viewer, models);
    const orderedRounds = askedRounds.filter(({ orderedAt, calledOffAt }) => orderedAt && !calledOffAt);
    const rounds = await mapAsync(sortBy(orderedRounds, ['since']), ({ id }) => loadCollectors(id, args, models));
    const page = await pageByName(uniq(rounds.flatMap(({ members }) => members)), args, models);
    const idsOnPage = new Set<string>(idsOf(page.entries));
    const baskets = await flatMapAsync(rounds, async ({ id, loadedRound, members }) => {
      const membersOnPage = members.filter((member) => idsOnPage.has(member));
      return describeBaskets(loadedRound, membersOnPage, await viewer.within(id), models);
    });
    const basketsByMember = groupBy(baskets, ({ enterpriseId }) => enterpriseId);
    return pageToConnection(page, ({ id }) => ({ enterpriseId: id, baskets: basketsByMember.get(id) ?? [] }));
  },
});
