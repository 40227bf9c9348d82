// A consortium does business: the moves of a kind of joint action are played in its book.
import { mapValues } from 'es-toolkit';
import type { Play } from '../play';
import { consortium } from './consortium';
import { consortiumOf } from './consortium-meetings';
import { advance, listBooks, type Moves } from './course';

/** Returns the id of a consortium that has officers and is not dissolved. It founds one if there is none. */
const ensureConsortium = (play: Play): string =>
  listBooks(play).find((id) => consortiumOf(play, id).status === 'FOUNDED') ??
  advance(play, consortium, consortium.open(play));

export const inConsortium = (moves: Moves): Moves =>
  mapValues(moves, (move) => (play: Play) => {
    play.book = ensureConsortium(play);
    try {
      move(play);
    } finally {
      play.book = undefined;
    }
  });
