/** The months by the end of which the first, second and third release of a year are published. */
const releaseMonths = [3, 6, 9];

const yearMs = 365 * 86_400_000;

/**
 * A warning if the time zone data is older than a year: governments change their clocks at short notice.
 * @param version as Node.js names it, such as 2025b
 */
export function outdatedTimeZones(version: string | undefined, now: Date): string | undefined {
  const [, year, letter] = /^(\d{4})([a-z])/.exec(version ?? '') ?? [];
  if (!year || !letter) return undefined;
  // The letter counts the releases of a year, from "a" on. One after the third is dated to the end of the year.
  const releaseIndex = letter.charCodeAt(0) - 'a'.charCodeAt(0);
  const releasedAt = Date.UTC(Number(year), releaseMonths[releaseIndex] ?? 12);
  const isOld = now.getTime() - releasedAt > yearMs;
  return isOld
    ? `The time zone data of this Node.js is from ${version}. Local times may be wrong where clocks have changed since. Update Node.js.`
    : undefined;
}
