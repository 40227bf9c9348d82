import { scavengeKeys } from '@jointly/event-store';
import { Failure } from '@jointly/terminal';
import { embedded } from './places';

/** Makes erasures final on the disks of EventStoreDB, and waits until they are. Servers may run. */
export async function scavenge({ eventStoreUrl: url }: { readonly eventStoreUrl: string }): Promise<void> {
  if (url === embedded) throw new Failure('The log is in the data directory, where an erasure is final at once.');
  const unfinished = await scavengeKeys(url, console.log);
  if (unfinished.length > 0)
    throw new Failure(
      `Keys of erased people may still be on the disks of ${unfinished.join(', ')}. Remove the cause that is named above, and run this again.`,
    );
  console.log('No node has the keys of erased people on its disk any more.');
}
