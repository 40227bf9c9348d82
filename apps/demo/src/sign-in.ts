import type { Actor } from './actor';

interface Sheets {
  readonly signInSheets: readonly { readonly codes: readonly { readonly half: string }[] }[];
}

/** A new code with which this person signs in to the console once. A person's own code comes whole. */
export async function signInCodeOf(actor: Actor): Promise<string> {
  const { signInSheets } = await actor.do<Sheets>('giveOwnSignInCode', {}, 'signInSheets { codes { half } }');
  return signInSheets.at(-1)!.codes[0]!.half;
}
