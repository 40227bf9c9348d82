// An association's totals for a quarter, for people who follow several associations.
import { Type, type Static } from '@sinclair/typebox';
import { addUpResults, ratioShape, type Period } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { associationStream, instantSchema, rulesAt, type ActiveAssociation } from '@jointly/domain';
import { money, moneySchema, nullable, described, type Instant } from '@jointly/kernel';
import { directory, facts, defineDocument, wholeList } from '@jointly/read-models';
import { Arg } from '../../core/fields/arg-decorators';
import { DateTime } from '../../core/graphql/types/scalars';
import { defineField } from '../../core/fields/define-field';
import { requireAssociation } from '../../core/queries/states';
import { listMembersDuring, withEarlierAdmissions } from '../../core/queries/members-during';
import { followsCluster, quarterOf } from './quarters';
import { readRecordedSavings } from './recorded-savings';
import { sumOfLargeGroup } from './saving-groups';
import { smallestGroup } from './training.fields';
import { listWithheldActions } from './withheld-actions';

const totalsShape = defineDocument('QuarterTotals', 'What all members did together in a quarter that is over.', {
  start: described(instantSchema, 'The first moment of the three months, which is included.'),
  end: described(instantSchema, 'Its end, exclusive.'),
  formulaVersion: described(Type.Integer(), 'The version of `results` at the quarter’s end, which the quarter keeps.'),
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

async function readResults(request: { period: Period; version: number; asOf?: Instant }, models: ReadModels) {
  const { currency } = await requireAssociation(models);
  const { entries } = await models.directory.enterprises(wholeList);
  const members = listMembersDuring(await withEarlierAdmissions(entries, models, request.asOf), request.period);
  return addUpResults(await models.results.lines({}, request), currency, members);
}

/**
 * Whether enough members had taken part by what was known at the quarter's end. Such a quarter stays shown, even if a
 * later correction or change of the rules lowers the number.
 */
async function wasShownAtEnd(period: Period, version: number, models: ReadModels): Promise<boolean> {
  const { participants } = await readResults({ period, version, asOf: period.until }, models);
  if (participants.k >= smallestGroup) return true;
  const { state } = await models.load<ActiveAssociation>(associationStream(models.association));
  return (await models.periods.participationRateAtEnd(period, rulesAt(state, period.until))).k >= smallestGroup;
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
    const period = quarterOf(at, timeZone);
    const { from: start, until: end } = period;
    if (!followsCluster(viewer) || end > models.clock.now()) return null;
    // A ratio has the form "`k` out of `n`".
    const { k: takingPart, n: members } = await models.periods.participationRate(period);
    const version = await models.results.versionOfQuarter(period, models.clock.now());
    const { participants, saved } = await readResults({ period, version }, models);
    const hasFewParticipants = Math.max(takingPart, participants.k) < smallestGroup;
    if (hasFewParticipants && !(await wasShownAtEnd(period, version, models))) return null;
    const counts = { start, end, formulaVersion: version, members, takingPart, participants };
    // An officer with a firm may not see the totals of joint actions of one or two members. If the quarter has such an
    // action, its savings are withheld too, since the officer could subtract all other actions from them.
    const withheldIds = await listWithheldActions(viewer, models);
    const withheldLines = await models.results.lines({ action: withheldIds }, { period, version });
    if (withheldLines.length > 0) return { ...counts, achieved: null, saved: null };
    // The sum is null for a group that is too small. The viewer's own firms matter, since it can subtract their
    // savings.
    const own = viewer.seesTotals ? [] : await viewer.ownEnterprises();
    const recorded = sumOfLargeGroup(await readRecordedSavings(period, models), own);
    const savings = {
      achieved: viewer.seesTotals ? saved : null,
      saved: recorded === null ? null : money(recorded, currency),
    };
    return { ...counts, ...savings };
  },
});
