// Proposes the next round of an agreement, for a coordinator who opens it by hand.
import { Type } from '@sinclair/typebox';
import {
  associationStream,
  calendarLater,
  collectionPlaceSchema,
  datesAfter,
  idSchema,
  instantSchema,
  nameSchema,
  OpenOrderRound,
  requireExisting,
  standsFor,
  type AssociationState,
  type RoundDates,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import {
  days,
  daysAfter,
  described,
  ifSet,
  later,
  latest,
  millisecondsBetween,
  nullable,
  type Instant,
} from '@jointly/kernel';
import { defineDocument, orderRounds, supplyAgreementShape, type OrderRoundDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { userError, userErrorShape } from '../../core/graphql/types/mutation-payload';
import { refusalNow } from '../../core/queries/refusal';
import { loadAgreement } from './reading';
import { listNextDates } from './rhythm.fields';

const nextRoundShape = defineDocument('NextRound', 'The input of `openOrderRound`, filled in as last time.', {
  number: described(Type.Integer(), 'The number that `openOrderRound` expects next.'),
  clusterId: nullable(idSchema, 'The cluster of the last round, or else the first cluster.'),
  closesAt: described(
    instantSchema,
    'The weekday and local time with which the last round was opened, at least a day from now. At first: in a week. If rounds repeat: their next date.',
  ),
  deliveryAt: nullable(instantSchema, 'As many days after the deadline as last time, at the same local time.'),
  pickUp: nullable(nameSchema, 'As last time.'),
  deliveryAddress: nullable(nameSchema, 'As last time.'),
  places: described(Type.Array(collectionPlaceSchema), 'The places to collect, which the round takes over by itself.'),
  refusal: nullable(userErrorShape, 'Why the viewer can’t open it like this. Null if they can.'),
});

/**
 * Proposes the deadline and the delivery of the next round. They are the dates with which the last round was opened,
 * moved by whole weeks until the deadline is at least a day away. The first round closes in a week.
 */
async function datesAsLastTime(lastRound: OrderRoundDocument | undefined, models: ReadModels): Promise<RoundDates> {
  const now = models.clock.now();
  const { timeZone } = requireExisting(
    (await models.load<AssociationState>(associationStream(models.association))).state,
  );
  if (!lastRound) return { closesAt: calendarLater(now, { days: 7 }, timeZone) };
  const deliveryAt = lastRound.firstDeliveryAt ?? lastRound.deliveryAt;
  // The last round may have been closed long before its original deadline. If that deadline is still in the future, the
  // dates are first moved back by whole weeks, so that they do not put off the next round.
  const weeksAhead = Math.max(0, Math.ceil(millisecondsBetween(now, lastRound.firstClosesAt) / days(7)));
  const moveBack = (at: Instant) => calendarLater(at, { days: -7 * weeksAhead }, timeZone);
  const startingDates = {
    closesAt: moveBack(lastRound.firstClosesAt),
    ...ifSet({ deliveryAt: deliveryAt && moveBack(deliveryAt) }),
  };
  const weeklyRhythm = { ...startingDates, everyWeeks: 1, timeZone };
  // `datesAfter` yields only deadlines after the given moment. One millisecond less admits a deadline in exactly one
  // day.
  const justUnderOneDayAhead = later(daysAfter(now, 1), -1);
  const comingDates = datesAfter(weeklyRhythm, latest(lastRound.closesAt, justUnderOneDayAhead));
  // `comingDates` never ends. Dates are skipped while the last round already covers their week or their day.
  for (;;) {
    const dates = comingDates.next().value;
    if (!standsFor(lastRound, dates, timeZone)) return dates;
  }
}

export const nextRound = defineField(supplyAgreementShape, 'nextRound', {
  description: 'The next round, filled in as last time.',
  type: nextRoundShape,
  cost: 50,
  waitsFor: [orderRounds],
  async answer(viewer, { id: agreementId }, models) {
    const [lastRound] = (await models.orderRounds.rounds({ first: 1 }, { agreement: agreementId })).entries;
    const rhythmDates = await listNextDates(await loadAgreement(agreementId, models), models);
    const { closesAt, deliveryAt = null } =
      rhythmDates.find(({ status }) => status === 'PLANNED') ?? (await datesAsLastTime(lastRound, models));
    const round = { number: (lastRound?.number ?? 0) + 1, closesAt, deliveryAt };
    const clusterId = lastRound?.clusterId ?? (await models.directory.clusters({ first: 1 })).entries[0]?.id;
    const refusal = await refusalNow(
      OpenOrderRound,
      { agreementId, ...round, ...(clusterId && { clusterId }) },
      viewer,
      models,
    );
    return {
      ...round,
      clusterId: clusterId ?? null,
      pickUp: lastRound?.pickUp ?? null,
      places: lastRound?.places ?? [],
      deliveryAddress: lastRound?.deliveryAddress ?? null,
      refusal: refusal ? userError(refusal) : null,
    };
  },
});
