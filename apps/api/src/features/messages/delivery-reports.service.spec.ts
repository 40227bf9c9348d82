import Fastify from 'fastify';
import { daysAfter, instant } from '@jointly/kernel';
import { DeliveryReports } from './delivery-reports.service';

const since = instant('2026-01-05T10:00:00Z');

/** A server that awaits the report on yesterday's text to a supplier. `commands` has the types that it sends. */
function awaitSupplierText(isRequired: boolean) {
  const commands: string[] = [];
  const message = { reportId: 'hash', since, isRequired, tender: { movedTo: daysAfter(since, 5) } };
  const models = {
    clock: { now: () => daysAfter(since, 1) },
    head: async () => 1n,
    status: { position: () => 1n },
    acrossAssociations: { associationIds: async () => ['village'] },
    load: async () => ({ state: { awaited: [message] } }),
    of: (): object => models,
    async execute({ type }: { type: string }) {
      commands.push(type);
      message.isRequired ||= type === 'RequireDeliveryReport';
      return { events: [] };
    },
  };
  const installation = { models, channels: { PHONE: {} }, keys: { secrets: { fingerprint: () => 'hash' } } };
  const http = Fastify();
  const host = { httpAdapter: { getInstance: () => http } };
  const unused = undefined as never;
  const reports = new DeliveryReports(installation as never, unused, host as never, unused, unused);
  reports.onModuleInit();
  return { reports, http, commands };
}

test.each([
  ['before', false, ['NoteBidDeadlineMessageLost', 'RequireDeliveryReport']],
  ['after', true, ['NoteBidDeadlineMessageLost']],
])('A delay that is reported %s a supplier’s text was judged is recorded once', async (_when, isJudged, expected) => {
  const { reports, http, commands } = awaitSupplierText(isJudged);
  const headers = { 'content-type': 'application/x-www-form-urlencoded' };
  await http.inject({ method: 'POST', url: '/sms-reports', headers, body: 'id=1&status=Buffered' });
  for (let round = 0; round < 3; round++) await reports.readAll(new AbortController().signal);
  await http.close();
  expect(commands).toEqual(expected);
});
