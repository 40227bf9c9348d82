/**
 * Whether this is `npm run test:long`, which tries the further seeds, rounds and combinations for which CI has no time.
 * That run includes every spec that names this constant.
 */
export const isLongRun = process.env['LONG_RUN'] !== undefined;
