import { flatMapAsync } from 'es-toolkit';
import type { Appointment, FindAppointments } from '../joint-actions/appointment';

export const findNextMeetings: FindAppointments = async (member, { consortia, clock }) =>
  flatMapAsync(await consortia.meetingsEndingAfter(clock.now()), async (meeting): Promise<Appointment[]> => {
    const { id: subjectId, consortiumId, title, startsAt: at, isCancelled, isCountedEarly } = meeting;
    if (isCancelled || isCountedEarly) return [];
    const hasShares = (await consortia.capTable(consortiumId)).some(({ enterpriseId }) => enterpriseId === member);
    return hasShares ? [{ kind: 'MEETING', subjectId, title, at }] : [];
  });
