// An association's totals for a quarter, for people who follow several associations.
import { Type, type Static } from '@sinclair/typebox';
import { actedTogether } from '@jointly/indicators';
import { instantSchema, localTime } from '@jointly/domain';
import { instant, moneySchema, nullable, roundMoney, described, type Instant } from '@jointly/kernel';
import { directory, facts, defineDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { Arg } from '../../core/fields/arg-decorators';
import { DateTime } from '../../core/graphql/types/scalars';
import { defineField } from '../../core/fields/define-field';
import { requireAssociation } from '../../core/queries/states';
import { readActedTogether } from './figures';
import { smallestGroup } from './training.fields';

const totalsShape = defineDocument('QuarterTotals', 'What all members did together in a quarter that is over.', {
  start: described(instantSchema, 'The first moment of the three months, which is included.'),
  end: described(instantSchema, 'Its end, exclusive.'),
  members: described(Type.Integer(), 'The enterprises that were members for long enough in the quarter.'),
  takingPart: described(Type.Integer(), 'Of these members, those that met an obligation in the quarter.'),
  saved: nullable(moneySchema, 'What members saved or gained. Null if fewer than three of them did.'),
});

class QuarterArgs {
  @Arg(DateTime, 'A moment in the quarter.')
  at!: Instant;
}

/**
 * Null for a quarter that is not over, or in which fewer than three members took part. Quarters don't overlap, so that
 * none can be subtracted from another.
 */
export const quarterTotals = defineField('Query', 'quarterTotals', {
  description:
    'What all members did together in a quarter. Null if it is not over, if fewer than three members took part, or if the viewer may not see it.',
  type: totalsShape,
  args: QuarterArgs,
  cost: 1_000,
  waitsFor: [facts, directory],
  async answer(viewer, { at }, models): Promise<Static<typeof totalsShape> | null> {
    const { timeZone, currency } = await requireAssociation(models);
    const local = localTime(at, timeZone);
    const first = local.with({ month: local.month - ((local.month - 1) % 3), day: 1 }).startOfDay();
    const start = instant(first.epochMilliseconds);
    const end = instant(first.add({ months: 3 }).epochMilliseconds);
    if (!(viewer.holds('PROGRAMME') || viewer.seesTotals) || end > models.clock.now()) return null;
    const rate = await models.indicators.participationRate({ from: start, until: end });
    const { k: takingPart, n: members } = rate.figure;
    if (takingPart < smallestGroup) return null;
    const savedUntil = async (moment: Instant) =>
      actedTogether(await readActedTogether({}, models.indicators, moment), currency).SAVED;
    const saved = (await savedUntil(end)).minus(await savedUntil(start));
    const hasEnoughSavers = (await countSavers(start, end, models)) >= smallestGroup;
    return {
      start,
      end,
      members,
      takingPart,
      saved: hasEnoughSavers ? roundMoney(saved, currency) : null,
    };
  },
});

/** How many members’ savings were recorded in a period. */
async function countSavers(start: Instant, end: Instant, models: ReadModels): Promise<number> {
  const savers = new Set<string>();
  for await (const page of models.indicators.facts({ start }, end))
    for (const one of page) if (one.fact === 'saving') savers.add(one.enterprise);
  return savers.size;
}
