import { flatMapAsync } from 'es-toolkit';
import { daysAfter } from '@jointly/kernel';
import { wholeList } from '@jointly/read-models';
import type { Appointment, FindAppointments } from '../joint-actions/appointment';

/** Finds the fairs for a member's list "Coming up": those for which it has pledged money, until their day is over. */
export const findJoinedFairs: FindAppointments = async (member, models) => {
  const { entries } = await models.campaigns.campaigns(wholeList);
  return flatMapAsync(entries, async ({ id: subjectId, title, fair, ended }): Promise<Appointment[]> => {
    if (!fair || ended || daysAfter(fair.heldAt, 1) <= models.clock.now()) return [];
    const pledges = (await models.fundings.ofAction(subjectId)).flatMap((funding) => funding.pledges);
    const hasJoined = pledges.some(
      ({ enterpriseId, status }) => enterpriseId === member && ['PLEDGED', 'CALLED', 'RECEIVED'].includes(status),
    );
    return hasJoined ? [{ kind: 'FAIR', subjectId, title, at: fair.heldAt, place: fair.place }] : [];
  });
};
