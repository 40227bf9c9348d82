// Moves a joint run, in which several members use the asset together, to another time. The members that joined keep
// their places, and may leave until joining ends.
import { accept, daysAfter, earliest, latest } from '@jointly/kernel';
import { requiresRole } from '../../../../authority';
import { getOrThrow } from '../../../../framework/get-or-throw';
import type { FieldValues } from '../../../../framework/schemas';
import { runTimes } from '../../events';
import { refusal } from '../../refusals';
import type { AssetRule } from '../../rules/asset';
import { withPromotions } from '../../rules/freeing';
import { joiningEndRefusal, onRun, runExists, runIsUnderway } from '../../rules/runs';
import { runRefusal } from '../../rules/slots';
import { calendarWithoutRun } from '../../state/evolve/run';
import { assetCommand } from '../asset-command';
import { runIdField } from './run';

const fields = { ...runIdField, ...runTimes };
type Move = FieldValues<typeof fields>;

/** The new time must be possible for a run. It is checked without the run itself, so it may overlap the old time. */
const canMoveThere: AssetRule<Move> = (asset, { data, now }) => {
  const deadlineRefusal = joiningEndRefusal(data, now);
  if (deadlineRefusal) return deadlineRefusal;
  const assetWithoutRun = { ...asset, calendar: calendarWithoutRun(asset, data.runId) };
  return runRefusal(assetWithoutRun, data, now);
};

/**
 * If members have joined, joining must stay open for another day, so that they can leave. If both the old and the new
 * start are within the coming day, joining only has to stay open until the later of the two.
 */
const leavesTimeToLeave = onRun<Move>(({ participants, start }, { data, now }) => {
  const inADay = daysAfter(now, 1);
  const laterStart = latest(start, data.start);
  const earliestJoiningEnd = start > now ? earliest(inADay, laterStart) : inADay;
  if (participants.isEmpty() || data.joiningEndsAt >= earliestJoiningEnd) return undefined;
  return refusal('NO_TIME_TO_LEAVE', { earliest: earliestJoiningEnd });
});

export const MoveRun = assetCommand({
  type: 'MoveRun',
  description:
    'A coordinator moves a run or the end of its joining. Members that joined are told, and can leave until that end. One person is enough: it binds no member that does not agree.',
  fields,
  allowed: [requiresRole('COORDINATOR')],
  rules: [runExists, runIsUnderway, canMoveThere, leavesTimeToLeave],
  decide: ({ now, data }, asset) => {
    const { start, end, joiningEndsAt } = getOrThrow(asset.runs, data.runId);
    const isMoved = start !== data.start || end !== data.end || joiningEndsAt !== data.joiningEndsAt;
    // `withPromotions` offers the time that becomes free to enterprises on the waiting list.
    return isMoved ? accept(...withPromotions(asset, [{ type: 'RunMoved', data }], now)) : accept();
  },
});
