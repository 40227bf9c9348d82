// A joint run gets another time. Its members keep their places, and may leave.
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

/** The new time may overlap the old one. */
const canMoveThere: AssetRule<Move> = (asset, { data, now }) =>
  joiningEndRefusal(data, now) ?? runRefusal({ ...asset, calendar: calendarWithoutRun(asset, data.runId) }, data, now);

/** Members get a day to leave. It can be less only if both the old and the new start are sooner. */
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
    return isMoved ? accept(...withPromotions(asset, [{ type: 'RunMoved', data }], now)) : accept();
  },
});
