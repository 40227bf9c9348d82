// Finds the command that leads to each type of event.
import { readdirSync, readFileSync } from 'node:fs';
import { parseStreamId, type StoredEvent } from '@jointly/kernel';

/** What leads to events of one type. */
export interface Origin {
  /** The command; absent for events that only follow from a deadline. */
  readonly command?: string | undefined;
  /** The category of the streams with these events. */
  readonly category: string;
}

/** The origin of each event type, read from the example events. */
export const readEventOrigins = (examples: string): Readonly<Record<string, Origin>> =>
  Object.fromEntries(
    readdirSync(examples)
      .filter((file) => /\.v\d+\.json$/.test(file))
      .map((file) => JSON.parse(readFileSync(`${examples}/${file}`, 'utf8')) as StoredEvent)
      .map(({ type, stream, metadata: { command } }) => [type, { command, category: parseStreamId(stream).category }]),
  );
