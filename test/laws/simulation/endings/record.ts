import { findVersion, record, withdrawRecord } from '../moves/record';
import type { Ending } from './ending';

/** A record needs no further step. But it must be possible to withdraw it, whatever has happened to its bills. */
export const recordEnding: Ending = {
  course: record,
  findUnfinished: (play, recordId) => (findVersion(play, recordId) ? 'it is not withdrawn' : undefined),
  proceed: withdrawRecord,
  callOff: withdrawRecord,
};
