// A person's device: a session, and its subscription at the push service.
import { eventually, type Client } from '../../support/harness/client';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { exchange, ownCode } from '../sessions/app';
import type { Inbox, PushService } from './push-service';

export interface Device {
  /** Uses the API with the device's session, whose token lasts for some minutes by the server's clock. */
  readonly session: Client;
  readonly sessionId: string;
  readonly inbox: Inbox;
}

/** Signs in with a code, and returns a client that uses the new session. Any client of the association will do. */
export async function openSession(server: SpawnedServer, client: Client, code?: string): Promise<Client> {
  const { access_token } = await exchange(server, code ?? (await ownCode(client)));
  return client.withHeaders({ authorization: `Bearer ${access_token}` });
}

export async function turnOn(session: Client, service: PushService): Promise<Device> {
  const { publicKey, sessionId } = (await session.ask('{ pushOffer { publicKey sessionId } }')).pushOffer;
  const inbox = service.subscribe(publicKey);
  await session.does('subscribeToPush', inbox.subscription);
  return { session, sessionId, inbox };
}

export const addDevice = async (server: SpawnedServer, service: PushService, person: Client): Promise<Device> =>
  turnOn(await openSession(server, person), service);

export const listSubscriptions = async (person: Client): Promise<{ sessionId: string; isFailing: boolean }[]> =>
  (await person.ask('{ pushSubscriptions { sessionId isFailing } }')).pushSubscriptions;

/** Waits until the server has recorded the failure, so that the pause after it begins before the clock is moved. */
export const whenFailing = (person: Client) =>
  eventually(
    () => listSubscriptions(person),
    (subscriptions) => subscriptions.some(({ isFailing }) => isFailing),
  );
