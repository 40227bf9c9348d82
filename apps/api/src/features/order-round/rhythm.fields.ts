// The rhythm of an agreement whose rounds open by themselves, its next dates, and the task to find prices for them.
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

/** Empty if its rounds don't repeat. */
export async function listNextDates(agreement: Agreement, models: ReadModels) {
  const { rhythm, agreementId } = agreement;
  if (!rhythm) return [];
  const { entries } = await models.orderRounds.rounds({ first: roundsCompared }, { agreement: agreementId });
  const listed = [];
  for (const dates of datesAfter(rhythm, models.clock.now())) {
    const roundsOfWeek = entries.filter((round) => standsFor(round, dates, rhythm.timeZone));
    const round = roundsOfWeek.find(({ phase }) => phase !== 'CANCELLED');
    const hasFallenDue = rhythm.lastDue && dates.closesAt <= rhythm.lastDue.closesAt;
    // A date whose round opened and was called off does not open again.
    const wasCalledOff = roundsOfWeek.length > 0 && !round;
    if (hasFallenDue && wasCalledOff) continue;
    const status = round ? ('OPENED' as const) : statusWithoutRound(agreement, rhythm, dates);
    listed.push({
      deliveryAt: null,
      ...dates,
      opensAt: calculateOpeningTime(rhythm, dates),
      status,
      roundId: round?.id ?? null,
    });
    if (listed.length === datesShown) break;
  }
  return listed;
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

/** New prices need a second person, so coordinators are told so many days before a round should open. */
const daysOfWarning = 7;

/** While newer prices wait, the task is that of their approvers. */
export const findRhythmsWithoutPrices: FindTasks = async ({ viewer, models }) => {
  if (!(await hasRoleOrOfficeAnywhere(viewer, models))) return [];
  const { entries } = await models.orderRounds.agreements(wholeList);
  const repeating = entries.filter(({ repeats }) => repeats);
  return flatMapAsync(repeating, async ({ id }) => {
    const agreement = await loadAgreement(id, models);
    const unpriced = (await listNextDates(agreement, models)).find(({ status }) => status === 'NO_PRICES');
    if (!unpriced || agreement.proposed || unpriced.opensAt > daysAfter(models.clock.now(), daysOfWarning)) return [];
    // Whoever may stop the rhythm coordinates this agreement.
    const isCoordinator = !(await refusalNow(StopRepeatingRounds, { agreementId: id }, viewer, models));
    return isCoordinator ? [{ command: 'proposeSupplyTerms', dueAt: unpriced.opensAt, subjectId: id }] : [];
  });
};
