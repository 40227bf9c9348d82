import type { RecordedEvent } from '@jointly/kernel';
import { AssociationErased, EntryCorrected, EntryErased } from '@jointly/domain';
import { erasure } from '.';

it('The erasure process destroys the keys of a person or an association, and ignores other events', async () => {
  const destroyed: string[] = [];
  const process = erasure(
    (association, subject) => destroyed.push(`${association} ${subject}`),
    (association) => destroyed.push(association),
  );
  for (const [type, subjectId] of [
    [EntryCorrected.type, 'person_almaz'],
    [EntryErased.type, 'person_baraka'],
    [AssociationErased.type],
  ]) {
    const event = { type, association: 'reop', data: { subjectId } } as unknown as RecordedEvent;
    if (!process.ignores!(event)) await process.handle(event);
  }
  expect(destroyed).toEqual(['reop person_baraka', 'reop']);
});
