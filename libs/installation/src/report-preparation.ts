import type { ProjectionStatus } from '@jointly/projections';
import type { Logger } from 'pino';

/** Regularly logs the progress of the read models that are being built from the log, and logs when all are done. */
export function reportPreparation(status: Pick<ProjectionStatus, 'all'>, log: Logger, everyMs = 10_000) {
  let wasPreparing = false;
  const timer = setInterval(() => {
    const unfinishedModels = status.all().filter(({ percent }) => percent !== undefined);
    const progress = unfinishedModels.map(({ projection, percent }) => `${projection} ${percent}%`);
    if (progress.length > 0) log.info(`read models are being prepared: ${progress.join(', ')}`);
    else if (wasPreparing) log.info('no read model is being prepared any more');
    wasPreparing = progress.length > 0;
  }, everyMs).unref();
  return { stop: () => clearInterval(timer) };
}
