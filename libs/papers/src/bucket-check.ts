// Stores that call themselves S3-compatible differ, and so do the rights of keys. A server tries all that it relies on.
import { randomUUID } from 'node:crypto';
import { BucketUnreachable, conflicts, type Answer, type BucketClient } from './bucket-client';

/**
 * Writes, changes and deletes a small object, and tells the client which form of ETags the store accepts.
 * @throws BucketRefused
 */
export async function checkStore(client: BucketClient): Promise<void> {
  // Each start has an object of its own, since servers may start at the same time.
  const name = `check-${randomUUID()}`;
  try {
    await client.ask('PUT', name, { body: Buffer.from('Jointly can write here.') });
    await probeConditionalWrites(client, name).finally(() => client.ask('DELETE', name, { expected: [404] }));
    await checkMissing(client, name);
  } catch (fault) {
    throw fault instanceof BucketUnreachable ? client.refusal(`it ${fault.state}`) : fault;
  }
}

async function probeConditionalWrites(client: BucketClient, name: string): Promise<void> {
  const ignored = (header: string) =>
    client.refusal(`it ignores ${header}, so that servers could overwrite each other`);
  if (await tryWrite(client, name, { 'if-none-match': '*' })) throw ignored('If-None-Match');
  const first = await client.ask('GET', name);
  await chooseEtags(client, name, first);
  if (await tryWrite(client, name, client.ifStill(first))) throw ignored('If-Match');
}

/** Changes the object with the first form of its ETag that the store accepts. */
async function chooseEtags(client: BucketClient, name: string, current: Answer): Promise<void> {
  for (const form of ['as sent', 'without quotes'] as const) {
    client.etags = form;
    if (await tryWrite(client, name, client.ifStill(current))) return;
  }
  throw client.refusal('it refuses If-Match with the right ETag, so that no file could be changed');
}

/**
 * Tries a write with these headers, and reads the object to see whether it worked. The status can't tell: a write that
 * is sent again after a lost answer is refused although it worked.
 */
async function tryWrite(client: BucketClient, name: string, headers: Record<string, string>): Promise<boolean> {
  const body = Buffer.from(randomUUID());
  await client.ask('PUT', name, { body, headers, expected: conflicts });
  return (await client.ask('GET', name)).bytes.equals(body);
}

/** A 403 is never taken for a missing file. A key that lost its rights would then allow endless guesses at codes. */
async function checkMissing(client: BucketClient, name: string): Promise<void> {
  const { status } = await client.ask('GET', name, { expected: [403, 404] });
  if (status === 403)
    throw client.refusal('it answers 403 for a missing object, so the key needs the right s3:ListBucket on the bucket');
}
