// The data of a release: a village of four members in 2026. A release that adds a feature adds a scene with it.
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict, type Payload } from '../../support/harness/client';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { flour } from '../../support/scenes/flour';
import { birr, found, type Village } from '../../support/scenes/village';
import { playJointActions, openRound, type Subjects } from './scenes/joint-actions';
import { playMembersAffairs } from './scenes/members-affairs';
import { billDues, paymentOf } from './scenes/money';
import { playOwnPhones } from './scenes/own-phones';

export const association = 'village';
export const startOfStory = '2026-01-05T08:00:00.000Z';
export const endOfStory = '2026-10-07T09:30:00.000Z';

export const loginOf = (name: string): string => `${name}@${association}`;

export interface Story {
  readonly village: Village;
  readonly subjects: Subjects;
  /** Mutations whose proposals wait for the cashier at the end. */
  readonly waiting: Readonly<Record<string, Payload>>;
  /** The input of a mutation that a program sends again after the upgrade. */
  readonly lastPayment: object;
  readonly programKey: string;
}

/** Sends a request beside GraphQL. A body is sent as a PDF. */
export async function requestAs(server: SpawnedServer, name: string, path: string, body?: string): Promise<Response> {
  const headers = { authorization: `Bearer ${await server.token(loginOf(name))}`, 'jointly-association': association };
  const upload = body && { method: 'POST', body, headers: { ...headers, 'content-type': 'application/pdf' } };
  const response = await fetch(server.url + path, upload || { headers });
  if (!response.ok) throw new Error(`${path} answered ${response.status}: ${await response.text()}`);
  return response;
}

export async function playStory(server: SpawnedServer): Promise<Story> {
  const village = await found(server, association, 4);
  const { coordinator, treasurer } = village.by;
  await treasurer.does('decide', verdict(await coordinator.does('changeRules', { membersMayStart: true }, proposals)));
  const jointActions = await playJointActions(server, village);
  await moveClock(server, '2026-04-20T08:00:00.000Z');
  await billDues(server, village);

  await moveClock(server, '2026-09-28T08:00:00.000Z');
  const upload = await requestAs(server, 'delegate0', '/evidence', '%PDF-1.7 Receipt for boxes');
  const { uri, sha256 } = (await upload.json()) as { uri: string; sha256: string };
  const affairs = await playMembersAffairs(village, { uri, sha256 });

  await moveClock(server, endOfStory);
  const roundId = await openRound(village, jointActions['agreement']!.id, 2, '2026-10-20T14:00:00Z');
  const ownPhones = await playOwnPhones(server, village);
  const subjects = { ...jointActions, ...affairs, ...ownPhones, 'open round': { query: 'orderRound', id: roundId } };
  const story = { village, subjects, programKey: await makeProgramKey(village), ...(await leaveWaiting(village)) };
  await caughtUp(server);
  return story;
}

async function makeProgramKey({ by: { coordinator, treasurer } }: Village): Promise<string> {
  const key = { name: 'Bookkeeping', scopes: ['MONEY'], endsAt: '2027-03-01T00:00:00Z' };
  const made = await coordinator.does('createProgramKey', key, `secret ${proposals}`);
  await treasurer.does('decide', verdict(made));
  return made['secret'];
}

async function leaveWaiting(village: Village): Promise<Pick<Story, 'waiting' | 'lastPayment'>> {
  const { coordinator, treasurer } = village.by;
  const lastPayment = { idempotencyKey: 'last-payment', payments: [paymentOf(village, 3, 50, endOfStory)] };
  const oil = flour(village, { title: 'Oil', amount: birr(700), happenedAt: endOfStory, settlement: 'BILLED' });
  const waiting = {
    'a payment': await treasurer.does('enterPayments', lastPayment, proposals),
    'a billed record': await coordinator.does('recordJointAction', oil, proposals),
  };
  return { waiting, lastPayment };
}
