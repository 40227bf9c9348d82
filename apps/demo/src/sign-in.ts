import { orThrow } from '@jointly/kernel';
import type { Actor } from './actor';

interface Sheets {
  readonly signInSheets: readonly { readonly codes: readonly { readonly half: string }[] }[];
}

/**
 * Requests a code with which this person signs in to the console once. A code for somebody else comes in two halves.
 * For a person's own code, the field `half` holds all of it.
 */
export async function requestOwnSignInCode(actor: Actor): Promise<string> {
  const { signInSheets } = await actor.do<Sheets>('giveOwnSignInCode', {}, 'signInSheets { codes { half } }');
  const sheet = orThrow(signInSheets.at(-1), 'the new sheet of sign-in codes');
  return orThrow(sheet.codes[0], 'the sign-in code').half;
}
