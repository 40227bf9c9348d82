import type { RecordedEvent } from '@jointly/kernel';
import { allEvents } from '../catalogue/catalogue';

let isPrinted = false;

/**
 * Prints the first event of the type that GOLDEN_EVENT names, as a file in test/golden-events has it. Jest reports on
 * standard error, so standard output holds nothing else.
 */
export function printGolden({ type, data, metadata, ...place }: RecordedEvent): void {
  if (isPrinted || type !== process.env['GOLDEN_EVENT']) return;
  isPrinted = true;
  const { version } = allEvents.find((definition) => definition.type === type)!;
  const golden = { type, schemaVersion: version, ...place, data, metadata };
  process.stdout.write(`${JSON.stringify(golden, null, 2)}\n`);
}
