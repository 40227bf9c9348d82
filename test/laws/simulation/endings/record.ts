import { findVersion, record, withdrawRecord } from '../moves/record';
import { listOpenMemberDebts, repayAll } from '../moves/repayments';
import type { Ending } from './ending';

/** A record needs no further step. But it must be possible to withdraw it, whatever has happened to its bills. */
export const recordEnding: Ending = {
  course: record,
  findUnfinished: (play, recordId) => {
    if (findVersion(play, recordId)) return 'it is not withdrawn';
    return listOpenMemberDebts(play, recordId).length > 0 ? 'repayments are not returned' : undefined;
  },
  proceed: repayAll,
  callOff: withdrawRecord,
};
