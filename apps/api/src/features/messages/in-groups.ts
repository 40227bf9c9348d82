// Paces the writing and sending of messages to many people.
import { setImmediate as turn } from 'node:timers/promises';
import { chunk, compact, Semaphore } from 'es-toolkit';

/** Claims and delivers a message that is written already. */
export type Send = () => Promise<unknown>;

const mostAtOnce = 24;

/**
 * Writes to a group of people, and then begins to send all its messages together. So their events share a few commits,
 * and each commit costs work in all read models and processes. A slow receiver holds up only its own message.
 * @param write writes the messages of a group; sending them must not throw
 */
export async function sendInGroups<Person>(
  people: readonly Person[],
  write: (group: readonly Person[]) => Promise<(Send | undefined)[]>,
): Promise<void> {
  const places = new Semaphore(mostAtOnce);
  const sendings: Promise<unknown>[] = [];
  for (const group of chunk(people, mostAtOnce)) {
    for (const send of compact(await write(group))) {
      await places.acquire();
      sendings.push(send().finally(() => places.release()));
    }
  }
  await Promise.all(sendings);
}

const peoplePerTurn = 6;

/** Lets a few callers go on in each turn of the event loop, so that the server answers requests in between. */
export class Turns {
  private lastTurn: Promise<unknown> = Promise.resolve();
  private placesLeft = 0;

  next(): Promise<unknown> {
    if (this.placesLeft === 0) {
      this.lastTurn = this.lastTurn.then(() => turn());
      this.placesLeft = peoplePerTurn;
    }
    this.placesLeft--;
    return this.lastTurn;
  }
}
