// The thread of `RulesThread`. It answers each batch once it is checked, and the last one with the result.
import { parentPort, workerData } from 'node:worker_threads';
import { RulesApart } from '@jointly/audit';
import type { Batch } from './rules-thread';

const { hasServerFigures } = workerData as { readonly hasServerFigures: boolean };
const rules = new RulesApart(hasServerFigures);

parentPort?.on('message', ({ messages, isLast }: Batch) => {
  for (const message of messages) rules.take(message);
  parentPort?.postMessage(isLast ? rules.result() : undefined);
});
