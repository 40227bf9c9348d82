export { isLongRun } from '@jointly/domain/testing';

/** How often `npm run test:long` repeats a fault, such as a killed server. The nightly workflow asks for more. */
export const longRounds = Number(process.env['JOINTLY_SOAK_ROUNDS'] ?? 10);
