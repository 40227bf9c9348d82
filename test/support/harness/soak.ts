/** `npm run soak` tries the further seeds and combinations for which CI has no time. Its config lists the specs. */
export const isSoak = process.env['JOINTLY_SOAK_ROUNDS'] !== undefined;
