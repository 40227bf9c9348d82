import type { RecordedEvent } from '@jointly/kernel';
import { allProcesses } from '../catalogue/catalogue';
import { commandOnLeaving } from '../catalogue/leaving';

/** The commands that a server sends because of this event. */
export function consequencesOf(cause: RecordedEvent, log: readonly RecordedEvent[]) {
  const leaver = cause.type === 'MembershipEnded' ? cause.data['enterpriseId'] : undefined;
  const aboutLeaver = leaver ? log.filter(({ data }) => data['enterpriseId'] === leaver) : [];
  return [
    ...allProcesses.flatMap(({ react }) => react(cause)),
    ...aboutLeaver.flatMap((event) => commandOnLeaving(event) ?? []),
  ];
}
