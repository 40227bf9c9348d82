import { flatMapAsync } from 'es-toolkit';
import { isWaitingRequest, listOwnDelegates, offices } from '@jointly/domain';
import { proposalOn } from '@jointly/read-models';
import { loadEnterprise } from '../../core/queries/states';
import type { FindTasks } from '../joint-actions/tasks';

/** Delegates are told of each person who asks to act for their enterprise. Officers decide on such requests anyway. */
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
