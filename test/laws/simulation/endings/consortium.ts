import { CallOffConsortium } from '@jointly/domain';
import { etb } from '@jointly/domain/testing';
import { consortium } from '../moves/consortium';
import { consortiumOf, resolve } from '../moves/consortium-meetings';
import type { Play } from '../play';
import { reason, type Ending } from './ending';

function windUp(play: Play, consortiumId: string): void {
  if (consortiumOf(play, consortiumId).status === 'DISSOLVING')
    resolve(play, consortiumId, { subject: 'APPROVE_ACCOUNTS', amount: etb(0) });
}

export const consortiumEnding: Ending = {
  course: consortium,
  findUnfinished(play, consortiumId) {
    const { status } = consortiumOf(play, consortiumId);
    return status === 'DISSOLVED' || status === 'ABANDONED' ? undefined : `its phase is ${status}`;
  },
  proceed: windUp,
  callOff(play, consortiumId) {
    play.officer(CallOffConsortium, { consortiumId, reason });
    if (consortiumOf(play, consortiumId).status === 'FOUNDED') resolve(play, consortiumId, { subject: 'DISSOLVE' });
  },
};
