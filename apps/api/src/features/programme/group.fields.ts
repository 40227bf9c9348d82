// The query `groupResults`, which tells members what the group saved, how many took part, and how reliable they were.
import { Type } from '@sinclair/typebox';
import { mapAsync, sumBy, union, uniq } from 'es-toolkit';
import { ratio, ratioShape } from '@jointly/indicators';
import { described, instantSchema, moneySchema, nullable } from '@jointly/kernel';
import { defineDocument, directory, facts, history, wholeList } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { listMembersDuring } from '../../core/queries/members-during';
import { requireAssociation } from '../../core/queries/states';
import { addUpShown, readGroupQuarter } from './group-quarter';
import { followsCluster, lastQuarterEnd, listQuartersSince } from './quarters';

const nullIfNone = 'Null if there is nothing to show.';
const nullIfMisleading =
  'Null if it is zero, or if what is left out adds up to a loss. A loss is null if a gain is left out, or if a part dates from before `startsAt`.';

const groupShape = defineDocument('GroupResults', 'What members achieved together in up to four finished quarters.', {
  startsAt: described(instantSchema, 'The first moment of the first quarter.'),
  endsAt: described(instantSchema, 'The first moment after the last quarter.'),
  saved: nullable(moneySchema, `The savings and gains that were recorded in these quarters. ${nullIfMisleading}`),
  softSaved: nullable(moneySchema, `The estimates, which \`saved\` leaves out. ${nullIfMisleading}`),
  hasEarlierActions: described(
    Type.Boolean(),
    'Whether a part of these amounts dates from before `startsAt`, and was only recorded later.',
  ),
  participants: nullable(ratioShape, `The members that did something, of all members. ${nullIfNone}`),
  kept: nullable(ratioShape, `The commitments that were met in full and on time, of those due. ${nullIfNone}`),
});

export const groupResults = defineField('Query', 'groupResults', {
  description:
    'The last four finished quarters, each as known at its end. It leaves out joint actions of one or two members, and others if subtraction would reveal those. Null until a quarter is over, and for viewers who are no members and may not see `quarterTotals`.',
  type: groupShape,
  cost: 1_000,
  waitsFor: [facts, directory, history],
  async answer(viewer, _args, models) {
    const { foundedAt, currency } = await requireAssociation(models);
    // The last quarter of the list is still running.
    const periods = (await listQuartersSince(foundedAt, models)).slice(-5, -1);
    const own = await viewer.ownEnterprises();
    const isMember = (await models.directory.enterprisesById(own)).some(({ memberships }) =>
      memberships.some(({ end }) => !end),
    );
    if (!periods[0] || !(isMember || followsCluster(viewer))) return null;

    const period = { from: periods[0].from, until: await lastQuarterEnd(models) };
    const quarters = await mapAsync(periods, (quarter) =>
      readGroupQuarter({ quarter, startsAt: period.from, own }, models),
    );
    const members = listMembersDuring((await models.directory.enterprises(wholeList)).entries, period);
    const participants = uniq(quarters.flatMap((quarter) => quarter.participants));
    // A ratio has the form "`k` out of `n`".
    const sumKept = (part: 'k' | 'n') => sumBy(quarters, ({ kept }) => kept[part]);
    function addUp(measure: 'saved' | 'softSaved') {
      const sums = quarters.flatMap((quarter) => quarter[measure].sums);
      const amount = addUpShown(sums, currency);
      const hasEarlierActions = quarters.some((quarter) => quarter[measure].hasEarlierActions);
      // A correction stays in these quarters for longer than the saving that it lowers, and would read as a loss.
      return !amount || (amount.minor < 0 && hasEarlierActions) ? null : { amount, hasEarlierActions };
    }
    const saved = addUp('saved');
    const softSaved = addUp('softSaved');
    return {
      startsAt: period.from,
      endsAt: period.until,
      saved: saved?.amount ?? null,
      softSaved: softSaved?.amount ?? null,
      hasEarlierActions: [saved, softSaved].some((sum) => sum?.hasEarlierActions),
      participants: participants.length > 0 ? ratio(participants.length, union(participants, members).length) : null,
      kept: sumKept('n') > 0 ? ratio(sumKept('k'), sumKept('n')) : null,
    };
  },
});
