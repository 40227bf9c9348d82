// The check with which a journey ends if it moves money.
import { caughtUp } from '../../support/harness/caught-up';
import { signedIn } from '../../support/harness/sign-in';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import type { Village } from '../../support/scenes/village';
import { expectOneFigure } from '../money/one-figure';

/**
 * Expects that hledger computes each year's statement from the downloaded journal, and that the home page and the lists
 * have the same figures. Resolves to the book's summary, in hundredths.
 */
export async function expectHledgerAgrees(server: SpawnedServer, { association, by: { treasurer } }: Village) {
  await caughtUp(server);
  const open = await signedIn(server, treasurer);
  return expectOneFigure({ ask: (...asked) => treasurer.ask(...asked), open, association });
}
