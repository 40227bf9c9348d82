// Checks at a server's start that a bucket can do all that the server relies on. Stores that call themselves
// S3-compatible differ, and so do the rights of access keys.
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

/** Checks that the store refuses a write if the object exists (If-None-Match), or has changed (If-Match). */
async function probeConditionalWrites(client: BucketClient, name: string): Promise<void> {
  const refusalForIgnoring = (header: string) =>
    client.refusal(`it ignores ${header}, so that servers could overwrite each other`);
  if (await tryWrite(client, name, { 'if-none-match': '*' })) throw refusalForIgnoring('If-None-Match');
  const originalObject = await client.ask('GET', name);
  await chooseEtags(client, name, originalObject);
  // `chooseEtags` has changed the object, so a write with the original ETag must be refused.
  if (await tryWrite(client, name, client.ifStill(originalObject))) throw refusalForIgnoring('If-Match');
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

/**
 * Checks that the store does not answer 403 for a missing object. The server can't take a 403 to mean "missing", since
 * files count the wrong guesses at sign-in codes. If the access key lost its rights, guesses would have no limit.
 */
async function checkMissing(client: BucketClient, name: string): Promise<void> {
  const { status } = await client.ask('GET', name, { expected: [403, 404] });
  if (status === 403)
    throw client.refusal('it answers 403 for a missing object, so the key needs the right s3:ListBucket on the bucket');
}
