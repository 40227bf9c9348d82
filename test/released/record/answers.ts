// Sends requests as the tests will, and keeps what is promised of each answer.
import { isPlainObject, mapValues } from 'es-toolkit';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import type { Access, Call, ClockMove, Route, Unanswered } from '../program/recording';
import { Sender } from '../program/sender';

/** Of these fields, only the type is promised. */
const arbitraryFields = ['consistencyToken'];

function keepPromised(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(keepPromised);
  if (!isPlainObject(value)) return value;
  return mapValues(value, (inner, name) =>
    arbitraryFields.includes(String(name)) && inner !== null ? { '~': typeof inner } : keepPromised(inner),
  );
}

export async function answerRoutes(server: SpawnedServer, access: Access, routes: readonly Unanswered<Route>[]) {
  const sender = new Sender(server, access);
  const answered: Route[] = [];
  for (const route of routes) answered.push({ ...route, answer: keepPromised(await sender.request(route)) as object });
  return answered;
}

interface Answer {
  readonly data?: Readonly<Record<string, { readonly userErrors?: readonly unknown[] } | null>>;
  readonly errors?: readonly unknown[];
}

function listFaults(name: string, { data, errors = [] }: Answer): string[] {
  const refusals = Object.values(data ?? {}).flatMap((payload) => payload?.userErrors ?? []);
  return [...errors, ...refusals].map((fault) => `${name}: ${JSON.stringify(fault)}`);
}

/** @throws if a call fails, since its answer would promise nothing */
export async function answerCalls<Step extends Unanswered<Call> | ClockMove>(
  server: SpawnedServer,
  access: Access,
  steps: readonly Step[],
) {
  const sender = new Sender(server, access);
  const answered: (Step & Pick<Call, 'answer'>)[] = [];
  const faults: string[] = [];
  for (const step of steps) {
    const answer = await sender.send(step);
    if ('name' in step) faults.push(...listFaults(step.name, answer));
    answered.push({ ...step, answer: keepPromised(answer) as object });
  }
  if (faults.length > 0) throw new Error(`These calls failed:\n${faults.join('\n')}`);
  return answered;
}
