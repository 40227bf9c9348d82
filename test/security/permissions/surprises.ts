// Compares what readers have found with what they may know.
import type { Reading, Received } from './reading';

/** Finds a marker however it is written: 731.19 as "731,19" or in minor units, and 48271 as "48,271". */
const patternOf = (marker: string): RegExp =>
  /^[\d.]+$/.test(marker)
    ? new RegExp(`(?<![\\w.-])(251)?${[...marker.replace('.', '')].join('[., ]?')}(?![\\w-])`)
    : new RegExp(marker);

/** Describes each place with the marker, with the text before it. */
export function findMarker(marker: string, received: readonly Received[]): string[] {
  const pattern = patternOf(marker);
  return received.flatMap(({ where, text }) => {
    const at = text.search(pattern);
    return at < 0 ? [] : `${where}: ${text.slice(Math.max(0, at - 100), at)}`;
  });
}

/**
 * Says who finds a secret and must not. It also says who may read one and does not find it, which proves that the
 * search reaches each secret.
 * @param markers for each secret, a value that occurs nowhere else
 * @param isIgnored picks the places in which a reader may or may not find a secret
 */
export function listSurprises<Secret extends string>(
  { receivedByReader }: Reading,
  markers: Readonly<Record<Secret, string>>,
  readersOf: Readonly<Record<Secret, readonly string[]>>,
  isIgnored = (_who: string, _secret: Secret, _where: string) => false,
): string[] {
  return [...receivedByReader].flatMap(([who, received]) =>
    (Object.keys(markers) as Secret[]).flatMap((secret) => {
      const searched = received.filter(({ where }) => !isIgnored(who, secret, where));
      const places = findMarker(markers[secret], searched);
      if (readersOf[secret].includes(who)) return places.length > 0 ? [] : `${who} does not find ${secret}`;
      return places.slice(0, 3).map((place) => `${who} finds ${secret} in ${place}`);
    }),
  );
}
