import { days, later } from '@jointly/kernel';
import { flatMapAsync } from 'es-toolkit';
import type { FindTasks } from '../joint-actions/tasks';

const timeToCheck = days(14);

/**
 * Asks a member to check its opening balance, which is the balance at which its account began. The member gets the task
 * even if it owes nothing. The task names the first opening item, and ends after two weeks or when an item is disputed.
 */
export const findOpeningsToCheck: FindTasks = ({ own: ownEnterprises, models }) =>
  flatMapAsync(ownEnterprises, async (enterpriseId) => {
    const openings = await models.accounts.itemsOfParty(enterpriseId, { kind: 'OPENING' });
    const recentOpenings = openings.filter(
      ({ recordedAt, amount }) => amount.minor > 0 && later(recordedAt, timeToCheck) > models.clock.now(),
    );
    const [firstOpening] = recentOpenings;
    if (!firstOpening || recentOpenings.some(({ disputeId }) => disputeId !== null)) return [];
    return [
      {
        command: 'openDispute',
        subjectId: firstOpening.id,
        dueAt: later(firstOpening.recordedAt, timeToCheck),
        enterpriseId,
      },
    ];
  });
