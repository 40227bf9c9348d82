import { flatMapAsync } from 'es-toolkit';
import { isWaitingRequest, listOwnDelegates, offices } from '@jointly/domain';
import { proposalOn } from '@jointly/read-models';
import { loadEnterprise } from '../../core/queries/states';
import type { FindTasks } from '../joint-actions/tasks';

/**
 * Gives the people who act for an enterprise a task whenever somebody else asks to act for it too, so that they can
 * agree or refuse. Officers get no such task, since they decide on these requests anyway.
 */
export const findRequestsToAnswer: FindTasks = async ({ viewer, own, models }) =>
  flatMapAsync(viewer.holds(...offices) ? [] : own, async (enterpriseId) => {
    const enterprise = await loadEnterprise(enterpriseId, models);
    if (enterprise.status === 'ABSENT' || !listOwnDelegates(enterprise, models.clock.now()).includes(viewer.person))
      return [];
    return [...enterprise.mandates.values()]
      .filter(isWaitingRequest)
      .filter(({ request, personId }) => !request.isAgreed && personId !== viewer.person)
      .map(({ mandateId }) => ({
        command: 'agreeToJoinRequest',
        dueAt: null,
        subjectId: proposalOn(mandateId),
        enterpriseId,
      }));
  });
