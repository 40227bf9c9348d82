export { isLongRun } from '@jointly/domain/testing';

/** How often `npm run test:long` repeats a fault or a random history. The nightly workflow asks for more. */
export const longRounds = Number(process.env['JOINTLY_SOAK_ROUNDS'] ?? 5);
