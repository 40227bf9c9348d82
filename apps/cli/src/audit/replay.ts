import { History } from '@jointly/audit';
import { parseStreamId, type StreamId } from '@jointly/kernel';
import { Failure } from '@jointly/terminal';
import { readUntil } from './source-of';

/** Prints the state of one thing at a point in time, folded from its events up to then. */
export async function replay(path: string, stream: string, { to }: { to?: string }): Promise<void> {
  const history = new History();
  let foundStream: StreamId | undefined;
  await readUntil(path, to, 'Replaying', (input) => {
    if (input.is !== 'event' || !isNamed(input.entry.place.stream, stream)) return;
    const { event, place } = input.entry;
    foundStream ??= place.stream;
    if (!event) history.hide(place.stream);
    else if (!history.isHidden(place.stream)) history.add(history.upcast(event));
  });
  if (!foundStream)
    throw new Failure(`There are no events of ${stream} up to that time. Give an id, or the name of a stream.`);
  if (history.isHidden(foundStream))
    throw new Failure(
      `Some events of ${stream} are hidden here, so its state is unknown. Export without --permit, or use an auditor’s archive.`,
    );
  console.log(JSON.stringify(history.at(foundStream), null, 2));
}

/** A thing can be named by its id, which is the last part of its stream's name. */
const isNamed = (stream: StreamId, name: string): boolean => stream === name || parseStreamId(stream).id === name;
