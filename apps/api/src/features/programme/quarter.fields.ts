// A cluster quarter by quarter, for its development agent and the agency.
import { Int } from '@nestjs/graphql';
import { Type, type Static } from '@sinclair/typebox';
import { Max, Min } from 'class-validator';
import { mapAsync, sumBy } from 'es-toolkit';
import { instantSchema } from '@jointly/domain';
import { ratioShape, ResultSums, type Ratio } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { described, moneySchema, nullable, orThrow } from '@jointly/kernel';
import { clusterShape, defineDocument, wholeList } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { listMembersDuring, withEarlierAdmissions } from '../../core/queries/members-during';
import { requireAssociation } from '../../core/queries/states';
import { isFew } from '../../core/rights/small-groups';
import type { Viewer } from '../../core/rights/viewer';
import { isSumWithheld } from './agency';
import { findKept, findSaved, readQuarters, type Quarter } from './cluster-quarters';
import { targetResults } from './programme.fields';
import { followsCluster, lastQuarterEnd, seesOnlyQuarters } from './quarters';
import { readRunningTotals } from './recorded-savings';

const nullIfFew = 'For the role PROGRAMME, null if it is about one or two members.';

const quarterShape = defineDocument('ClusterQuarter', 'What a cluster’s members did together in a calendar quarter.', {
  start: described(instantSchema, 'The first moment of the three months, which is included.'),
  end: described(instantSchema, 'Its end, exclusive.'),
  isOver: described(Type.Boolean(), 'False for the running quarter, which the role PROGRAMME does not get.'),
  formulaVersion: described(Type.Integer(), 'Its version of `results`. A finished quarter keeps the one at its end.'),
  actions: described(Type.Integer(), 'The joint actions in which members did something.'),
  participants: nullable(ratioShape, `The members that did something, as in \`ResultRow.participants\`. ${nullIfFew}`),
  participantsSoFar: nullable(ratioShape, `The same since the first quarter of the list. ${nullIfFew}`),
  kept: nullable(ratioShape, `The commitments that were met in full and on time, of those due. ${nullIfFew}`),
  saved: nullable(
    moneySchema,
    'The quarter’s `saved` in `results`. The role PROGRAMME gets what was recorded in the quarter. It gets null if that is about one or two members, or if subtracting it from `quarterTotals` would leave so few.',
  ),
  savedSoFar: nullable(
    moneySchema,
    'The sum of `saved` since the first quarter of the list. For the role PROGRAMME, null once a quarter is withheld, or if a joint action’s change of cluster would make it too high.',
  ),
  softSaved: nullable(moneySchema, 'The estimated savings, which `saved` leaves out. Null for the role PROGRAMME.'),
});

async function readSavings(viewer: Viewer, listed: readonly Quarter[], clusterId: string, models: ReadModels) {
  const amounts = await mapAsync(listed, (quarter) => findSaved(viewer, quarter, models));
  const wholeSums = viewer.seesTotals ? [] : await readRunningTotals(listed, clusterId, models);
  const savings = amounts.map((saved, index) => ({ saved, wholeSoFar: wholeSums[index] ?? Infinity }));
  return amounts.map((saved, index) => {
    const soFar = savings.slice(0, index + 1);
    const minor = sumBy(soFar, (quarter) => quarter.saved?.minor ?? 0);
    return { saved, savedSoFar: saved && !isSumWithheld(soFar, { onlyWholeSums: true }) ? { ...saved, minor } : null };
  });
}

class QuartersArgs {
  @OptionalArg(Int, 'How many quarters, 40 at most. Absent for 8.')
  @Min(1, { message: 'must be 1 or more' })
  @Max(40, { message: 'must be 40 or less' })
  last?: number | null;
}

export const quarters = defineField(clusterShape, 'quarters', {
  description:
    'Its latest quarters, the earliest first. Null unless the viewer may see its totals or has the role PROGRAMME.',
  type: [quarterShape],
  nullable: true,
  args: QuartersArgs,
  cost: 2_000,
  waitsFor: targetResults.waitsFor,
  async answer(viewer, { id, last }, models) {
    if (!followsCluster(viewer)) return null;
    const { currency } = await requireAssociation(models);
    const { entries } = await models.directory.enterprises(wholeList, { clusterId: id });
    const enterprises = await withEarlierAdmissions(entries, models);
    const unlessFew = (members: Ratio) => (seesOnlyQuarters(viewer) && isFew(members.k) ? null : members);
    const sumsSoFar = new ResultSums();
    const rows: Static<typeof quarterShape>[] = [];
    const listed = (await readQuarters(viewer, id, models)).slice(-(last ?? 8));
    const savings = await readSavings(viewer, listed, id, models);
    for (const [index, quarter] of listed.entries()) {
      const { from, until, isOver, formulaVersion, lines } = quarter;
      const sums = new ResultSums().add(lines);
      const { actions, participants, softSaved } = sums.row(currency, listMembersDuring(enterprises, quarter));
      const membersSoFar = listMembersDuring(enterprises, { from: rows[0]?.start ?? from, until });
      rows.push({
        start: from,
        end: until,
        isOver,
        formulaVersion,
        actions,
        participants: unlessFew(participants),
        participantsSoFar: unlessFew(sumsSoFar.include(sums).row(currency, membersSoFar).participants),
        kept: await findKept(viewer, quarter, models),
        ...orThrow(savings[index], 'the saving of a quarter'),
        softSaved: viewer.seesTotals ? softSaved : null,
      });
    }
    return rows;
  },
});

export const visiblePeriodEndsAt = defineField(clusterShape, 'visiblePeriodEndsAt', {
  description:
    'For a viewer who sees its figures only through the role PROGRAMME: the end of the last finished quarter. Null for others.',
  type: instantSchema,
  nullable: true,
  waitsFor: [],
  answer: async (viewer, _args, models) => (seesOnlyQuarters(viewer) ? lastQuarterEnd(models) : null),
});

export const isFollowed = defineField(clusterShape, 'isFollowed', {
  description: 'Whether a role of the viewer covers this cluster and shows its totals, at least by quarter.',
  type: Type.Boolean(),
  waitsFor: [],
  answer: async (viewer) => followsCluster(viewer),
});
