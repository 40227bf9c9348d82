// A consortium does business: the moves of a kind of joint action are played in its book.
import { mapValues } from 'es-toolkit';
import type { Play } from '../play';
import { consortium } from './consortium';
import { consortiumOf } from './consortium-meetings';
import { advance, listBooks, type Moves } from './course';

/** A consortium with officers that has not been dissolved. One is founded if there is none. */
const findOrFound = (play: Play): string =>
  listBooks(play).find((id) => consortiumOf(play, id).status === 'FOUNDED') ??
  advance(play, consortium, consortium.open(play));

export const inConsortium = (moves: Moves): Moves =>
  mapValues(moves, (move) => (play: Play) => {
    play.book = findOrFound(play);
    try {
      move(play);
    } finally {
      play.book = undefined;
    }
  });
