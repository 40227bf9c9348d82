// An association's totals for a quarter, for people who follow several associations.
import { Type, type Static } from '@sinclair/typebox';
import { sum } from 'es-toolkit';
import { addUpResults, ratioShape, type Period } from '@jointly/indicators';
import { instantSchema, localTime } from '@jointly/domain';
import {
  addTo,
  groupBy,
  idsOf,
  instant,
  money,
  moneySchema,
  nullable,
  described,
  type Currency,
  type Instant,
} from '@jointly/kernel';
import { directory, facts, defineDocument, wholeList } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { Arg } from '../../core/fields/arg-decorators';
import { DateTime } from '../../core/graphql/types/scalars';
import { defineField } from '../../core/fields/define-field';
import { requireAssociation } from '../../core/queries/states';
import { listMembersDuring, withEarlierAdmissions } from '../../core/queries/members-during';
import { smallestGroup } from './training.fields';
import { listWithheldActions } from './withheld-actions';

const totalsShape = defineDocument('QuarterTotals', 'What all members did together in a quarter that is over.', {
  start: described(instantSchema, 'The first moment of the three months, which is included.'),
  end: described(instantSchema, 'Its end, exclusive.'),
  members: described(Type.Integer(), 'The enterprises that were members for long enough in the quarter.'),
  takingPart: described(Type.Integer(), 'Of these members, those that met an obligation in the quarter.'),
  participants: described(ratioShape, 'The members that did something in the quarter, as in `ResultRow.participants`.'),
  achieved: nullable(
    moneySchema,
    'The quarter’s `saved` in `results`, with all that is known now. Null for a viewer who sees only quarters, since a later correction could reveal one member’s saving.',
  ),
  saved: nullable(
    moneySchema,
    'The savings and gains that were recorded in the quarter, with the association’s own gain or loss. It never changes. Null if it has the savings of fewer than three members.',
  ),
});

class QuarterArgs {
  @Arg(DateTime, 'A moment in the quarter.')
  at!: Instant;
}

/**
 * The totals of one calendar quarter. The viewer can't choose another period, since the difference between two
 * overlapping periods could reveal the figures of one member.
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
    const firstMonthOfQuarter = local.month - ((local.month - 1) % 3);
    const quarterStart = local.with({ month: firstMonthOfQuarter, day: 1 }).startOfDay();
    const start = instant(quarterStart.epochMilliseconds);
    const end = instant(quarterStart.add({ months: 3 }).epochMilliseconds);
    const maySee = viewer.holds('PROGRAMME') || viewer.seesTotals;
    if (!maySee || end > models.clock.now()) return null;
    const period = { from: start, until: end };
    // A ratio has the form "`k` out of `n`".
    const { k: takingPart, n: members } = await models.periods.participationRate(period);
    const { entries } = await models.directory.enterprises(wholeList);
    const allMembers = listMembersDuring(await withEarlierAdmissions(entries, models), period);
    const { participants, saved } = addUpResults(await models.results.lines({}, { period }), currency, allMembers);
    if (Math.max(takingPart, participants.k) < smallestGroup) return null;
    // An officer who sees the other joint actions could subtract them from the quarter's savings.
    const withheldLines = await models.results.lines({ action: await listWithheldActions(viewer, models) }, { period });
    if (withheldLines.length > 0) return { start, end, members, takingPart, participants, achieved: null, saved: null };
    const savings = {
      achieved: viewer.seesTotals ? saved : null,
      saved: await calculateRecordedSaving(period, currency, models),
    };
    return { start, end, members, takingPart, participants, ...savings };
  },
});

/**
 * Calculates the savings that were recorded within a period: those recorded by its end, less those recorded by its
 * start. Returns null if the savings of fewer than three members changed. An estimate or a soft saving adds nothing to
 * the sum, so its member does not count towards the three.
 */
async function calculateRecordedSaving({ from, until }: Period, currency: Currency, { results }: ReadModels) {
  const savingChangeByMember = new Map<string, number>();
  const actionIds = idsOf(await results.actions(undefined, from));
  const addSavings = async (asOf: Instant, sign: number) => {
    const allLines = await results.lines({ action: actionIds }, { asOf });
    // Lines without a member are grouped under ''.
    for (const [member, lines] of groupBy(allLines, ({ enterprise }) => enterprise ?? ''))
      addTo(savingChangeByMember, member, sign * addUpResults(lines, currency).saved.minor);
  };
  await addSavings(until, 1);
  await addSavings(from, -1);
  const savers = [...savingChangeByMember].filter(([member, minor]) => member !== '' && minor !== 0);
  return savers.length < smallestGroup ? null : money(sum([...savingChangeByMember.values()]), currency);
}
