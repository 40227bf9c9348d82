import type { RecordedEvent } from '@jointly/kernel';
import { allEvents } from '../catalogue/catalogue';

const wantedType = process.env['GOLDEN_EVENT'];
let isPrinted = false;

/**
 * Prints the first event of the type that GOLDEN_EVENT names, as a file in test/storage/golden-events has it. Jest reports on
 * standard error, so standard output holds nothing else.
 */
export function printGolden(event: RecordedEvent): void {
  if (isPrinted || event.type !== wantedType) return;
  const { type, data, metadata, ...envelope } = event;
  isPrinted = true;
  const { version } = allEvents.find((definition) => definition.type === type)!;
  const golden = { type, schemaVersion: version, ...envelope, data, metadata };
  process.stdout.write(`${JSON.stringify(golden, null, 2)}\n`);
}
