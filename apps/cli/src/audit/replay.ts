import { History, Names } from '@jointly/audit';
import { parseStreamId, type StreamId } from '@jointly/kernel';
import { Failure } from '@jointly/terminal';
import { readUntil } from './source-of';
import { describeUntil } from './until';

/** Prints the state of one thing at a point in time, folded from its events up to then. */
export async function replay(path: string, stream: string, { to }: { to?: string }): Promise<void> {
  const history = new History();
  let foundStream: StreamId | undefined;
  const names = new Names();
  const associations = new Set<string>();
  await readUntil(path, to, 'Replaying', (input) => {
    names.take(input);
    if (input.is === 'event') associations.add(input.entry.place.association);
    if (input.is !== 'event' || !isNamed(input.entry.place.stream, stream)) return;
    const { event, place } = input.entry;
    foundStream ??= place.stream;
    if (!event) history.hide(place.stream);
    else if (!history.isHidden(place.stream)) history.add(history.upcast(event));
  });
  if (!foundStream)
    throw new Failure(associations.has(stream) ? pointToFigures(path, stream, to) : describeUnknown(stream));
  if (history.isHidden(foundStream))
    throw new Failure(
      `Some events of ${stream} are hidden here, so its state is unknown. Export without --permit, or use an auditor’s archive.`,
    );
  const replayed = history.at(foundStream);
  const text = JSON.stringify(replayed);
  const ownNames = Object.fromEntries([...names.all].filter(([id]) => text.includes(id)));
  console.log(JSON.stringify({ ...replayed, moment: describeUntil(to), names: ownNames }, null, 2));
}

const describeUnknown = (name: string): string =>
  `There are no events of ${name} up to that time. Give an id, or the name of a stream. For tables of savings, participation and reliability, run: jointly audit figures`;

function pointToFigures(path: string, association: string, to = ''): string {
  const [day] = /^\d{4}-\d\d-\d\d/.exec(to) ?? [];
  const command = `jointly audit figures "${path}" --association ${association}${day ? ` --on ${day}` : ''}`;
  return `${association} is a whole association, and replay prints one thing. For its savings, participation and reliability at the end of a day, run:\n${command}`;
}

/** A thing can be named by its id, which is the last part of its stream's name. */
const isNamed = (stream: StreamId, name: string): boolean => stream === name || parseStreamId(stream).id === name;
