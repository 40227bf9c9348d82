// A supply agreement can have a rhythm, by which its rounds open by themselves, such as every second week. This file
// shows the rhythm with its next dates. It also gives coordinators a task if a coming round has no approved prices.
import { Type } from '@sinclair/typebox';
import { flatMapAsync } from 'es-toolkit';
import {
  datesAfter,
  hasPricesUntil,
  idSchema,
  instantSchema,
  isSkipped,
  calculateOpeningTime,
  rhythmFields,
  roundsCompared,
  standsFor,
  StopRepeatingRounds,
  type Agreement,
  type Rhythm,
  type RoundDates,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { daysAfter, described, enumSchema, nullable } from '@jointly/kernel';
import { defineDocument, orderRounds, supplyAgreementShape, wholeList } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { refusalNow } from '../../core/queries/refusal';
import { hasRoleOrOfficeAnywhere } from '../../core/rights/offices';
import type { FindTasks } from '../joint-actions/tasks';
import { loadAgreement } from './reading';

const dateShape = defineDocument('RoundDate', 'One of the next dates of rounds that repeat.', {
  opensAt: described(instantSchema, 'From when members can fill their baskets.'),
  closesAt: described(instantSchema, 'The deadline for baskets, as the rhythm gives it.'),
  deliveryAt: nullable(instantSchema, 'When the goods are expected.'),
  status: enumSchema('RoundDateStatus', 'Whether a round opens by itself for a date.', {
    PLANNED: 'It will open.',
    OPENED: 'Its week has a round, which opened by itself or by hand.',
    SKIPPED: 'A coordinator has skipped its week.',
    NO_PRICES: 'No approved prices are valid until its deadline. It opens once there are some.',
  }),
  roundId: nullable(idSchema, 'The round of its week. Null unless it has one.'),
});

const rhythmShape = defineDocument('RoundRhythm', 'How the rounds of a supply agreement open by themselves.', {
  everyWeeks: rhythmFields.everyWeeks,
  daysOpen: rhythmFields.daysOpen,
  clusterId: rhythmFields.clusterId,
  pickUp: rhythmFields.pickUp,
  dates: described(Type.Array(dateShape), 'The next eight deadlines. One whose round was called off is left out.'),
});

const datesShown = 8;

function statusWithoutRound(agreement: Agreement, rhythm: Rhythm, dates: RoundDates) {
  if (isSkipped(rhythm, dates)) return 'SKIPPED';
  return hasPricesUntil(agreement, dates.closesAt) ? 'PLANNED' : 'NO_PRICES';
}

/** Lists the next eight dates of an agreement's rhythm, each with its status. Empty if the agreement has no rhythm. */
export async function listNextDates(agreement: Agreement, models: ReadModels) {
  const { rhythm, agreementId } = agreement;
  if (!rhythm) return [];
  const { entries } = await models.orderRounds.rounds({ first: roundsCompared }, { agreement: agreementId });
  const nextDates = [];
  for (const dates of datesAfter(rhythm, models.clock.now())) {
    const roundsOfWeek = entries.filter((round) => standsFor(round, dates, rhythm.timeZone));
    const round = roundsOfWeek.find(({ phase }) => phase !== 'CANCELLED');
    const hasFallenDue = rhythm.lastDue && dates.closesAt <= rhythm.lastDue.closesAt;
    // A date whose round opened and was called off does not open again.
    const wasCalledOff = roundsOfWeek.length > 0 && !round;
    if (hasFallenDue && wasCalledOff) continue;
    const status = round ? ('OPENED' as const) : statusWithoutRound(agreement, rhythm, dates);
    nextDates.push({
      deliveryAt: null,
      ...dates,
      opensAt: calculateOpeningTime(rhythm, dates),
      status,
      roundId: round?.id ?? null,
    });
    if (nextDates.length === datesShown) break;
  }
  return nextDates;
}

export const rhythm = defineField(supplyAgreementShape, 'rhythm', {
  description: 'How its rounds repeat. Null if they are opened by hand.',
  type: rhythmShape,
  nullable: true,
  cost: 50,
  waitsFor: [orderRounds],
  async answer(_viewer, { id }, models) {
    const agreement = await loadAgreement(id, models);
    if (!agreement.rhythm) return null;
    return { ...agreement.rhythm, dates: await listNextDates(agreement, models) };
  },
});

/** Coordinators get their task this many days before a round should open, since new prices need an approval. */
const daysOfWarning = 7;

/**
 * Finds the tasks to propose prices for a round that should open soon and has none. There is no such task while a
 * proposal waits, since the next step is then its approval.
 */
export const findRhythmsWithoutPrices: FindTasks = async ({ viewer, models }) => {
  if (!(await hasRoleOrOfficeAnywhere(viewer, models))) return [];
  const { entries } = await models.orderRounds.agreements(wholeList);
  const repeatingAgreements = entries.filter(({ repeats }) => repeats);
  return flatMapAsync(repeatingAgreements, async ({ id }) => {
    const agreement = await loadAgreement(id, models);
    const dateWithoutPrices = (await listNextDates(agreement, models)).find(({ status }) => status === 'NO_PRICES');
    if (!dateWithoutPrices || agreement.proposed) return [];
    const isTooEarlyToWarn = dateWithoutPrices.opensAt > daysAfter(models.clock.now(), daysOfWarning);
    if (isTooEarlyToWarn) return [];
    // The task is for the agreement's coordinators. They are the people whom `StopRepeatingRounds` would not refuse.
    const refusal = await refusalNow(StopRepeatingRounds, { agreementId: id }, viewer, models);
    const isCoordinator = !refusal;
    return isCoordinator ? [{ command: 'proposeSupplyTerms', dueAt: dateWithoutPrices.opensAt, subjectId: id }] : [];
  });
};
