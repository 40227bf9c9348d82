import type { RecordedEvent } from '@jointly/kernel';
import { EntryCorrected, EntryErased } from '@jointly/domain';
import { erasure } from '.';

it('The erasure process destroys a person’s key on an erasure event, and ignores other events', async () => {
  const destroyed: string[] = [];
  const process = erasure((association, subject) => destroyed.push(`${association} ${subject}`));
  for (const [type, subjectId] of [
    [EntryCorrected.type, 'person_almaz'],
    [EntryErased.type, 'person_baraka'],
  ]) {
    const event = { type, association: 'reop', data: { subjectId } } as unknown as RecordedEvent;
    if (!process.ignores!(event)) await process.handle(event);
  }
  expect(destroyed).toEqual(['reop person_baraka']);
});
