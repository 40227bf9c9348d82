import { flatMapAsync } from 'es-toolkit';
import type { Appointment, FindAppointments } from '../joint-actions/appointment';

/** Finds the meetings for a member's list "Coming up": those of the consortia in which it has shares. */
export const findNextMeetings: FindAppointments = async (member, { consortia, clock }) =>
  flatMapAsync(await consortia.meetingsEndingAfter(clock.now()), async (meeting): Promise<Appointment[]> => {
    const { id: subjectId, consortiumId, title, startsAt: at, isCancelled, isCountedEarly } = meeting;
    if (isCancelled || isCountedEarly) return [];
    const hasShares = (await consortia.capTable(consortiumId)).some(({ enterpriseId }) => enterpriseId === member);
    return hasShares ? [{ kind: 'MEETING', subjectId, title, at }] : [];
  });
