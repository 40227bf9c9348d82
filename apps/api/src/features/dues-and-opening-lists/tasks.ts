import { days, later } from '@jointly/kernel';
import { flatMapAsync } from 'es-toolkit';
import type { FindTasks } from '../joint-actions/tasks';

const timeToCheck = days(14);

/**
 * A member is told of its opening balance, also if it owes nothing, and has it among its tasks for two weeks. The task
 * names its first opening item.
 */
export const findOpeningsToCheck: FindTasks = ({ own, models }) =>
  flatMapAsync(own, async (enterpriseId) => {
    const openings = await models.accounts.itemsOfParty(enterpriseId, { kind: 'OPENING' });
    const recent = openings.filter(
      ({ recordedAt, amount }) => amount.minor > 0 && later(recordedAt, timeToCheck) > models.clock.now(),
    );
    const [first] = recent;
    if (!first || recent.some(({ disputeId }) => disputeId !== null)) return [];
    return [{ command: 'openDispute', subjectId: first.id, dueAt: later(first.recordedAt, timeToCheck), enterpriseId }];
  });
