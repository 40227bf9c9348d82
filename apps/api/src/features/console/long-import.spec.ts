import { setImmediate as nextTurn } from 'node:timers/promises';
import fastify from 'fastify';
import type { FieldReader, Server } from '@jointly/console-contract';
import type { MutationContext } from '../../core/commands/handler';
import { inTurn } from '../parties/member-list/progress.fields';
import { answeringEarly } from './long-import';

/** Sends forms whose imports report their first row, and end when the test says so. */
async function withImports(association: string) {
  const http = fastify();
  const withLongImports = answeringEarly(http);
  await http.ready();
  const ends: (() => void)[] = [];
  const act: Server['act'] = (_mutation, form) =>
    inTurn(
      { association, actor: 'person_1', idempotencyKey: form.get('idempotencyKey') } as MutationContext,
      (report) => {
        report({ total: 2, done: 1, entered: 1, updated: 0 });
        return new Promise((resolve) => ends.push(() => resolve({ refused: [] })));
      },
    );
  const send = (idempotencyKey: string) => {
    const form = new FormData();
    for (const [name, value] of Object.entries({ idempotencyKey, showsProgress: 'true' })) form.set(name, value);
    const checkedFirst: Server['act'] = (...sent) => nextTurn().then(() => act(...sent));
    return withLongImports({ act: checkedFirst } as Server, association).act(
      'registerEnterprises',
      form,
      {} as FieldReader,
    );
  };
  return { http, ends, send };
}

const isPending = async (promise: PromiseLike<unknown>): Promise<boolean> => {
  const later = async (): Promise<boolean> => {
    for (let turn = 0; turn < 20; turn++) await nextTurn();
    return true;
  };
  return Promise.race([promise.then(() => false), later()]);
};

it('An import form gets its response before the import ends, and a stopping server waits for the import', async () => {
  const { http, ends, send } = await withImports('town');
  expect(await send('first')).toEqual({ refused: [] });
  const closed = http.close();
  expect(await isPending(closed)).toBe(true);
  ends[0]!();
  await closed;
});

it('A second import of one association waits until the first one has ended', async () => {
  const { ends, send } = await withImports('city');
  await send('first');
  const second = send('second');
  expect(await isPending(second)).toBe(true);
  ends[0]!();
  await second;
  expect(ends).toHaveLength(2);
});
