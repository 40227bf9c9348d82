import { DeliveryReports } from './delivery-reports.service';

test('A provider is asked at growing intervals, and a lost message is followed up once', async () => {
  let minute = 0;
  const time = { now: () => new Date(Date.UTC(2026, 0, 5, 8, minute)).toISOString() };
  const reports = new DeliveryReports({ time } as never, { warn: () => undefined } as never, {} as never);
  const askedAt: number[] = [];
  const lostAt: number[] = [];
  const fetchReport = async () => {
    askedAt.push(minute);
    if (minute === 1) throw new Error('Twilio is out of service.');
    return minute < 10 ? 'unknown' : 'lost';
  };
  reports.watch({ fetchReport }, async () => lostAt.push(minute));
  reports.watch({ fetchReport: async () => 'delivered' }, async () => lostAt.push(minute));
  for (; minute < 100; minute++) await reports.readAll(new AbortController().signal);
  expect({ askedAt, lostAt }).toEqual({ askedAt: [0, 1, 4, 16], lostAt: [16] });
});
