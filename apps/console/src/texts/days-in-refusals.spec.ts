import { formatterFor } from './formatter.fixture';

describe.each([
  ['en-GB', '31 December'],
  ['fr', '31 décembre'],
  ['es', '31 de diciembre'],
])('A refusal in %s names %s', (language, day) => {
  it.each(['America/Guayaquil', 'Africa/Dakar', 'Pacific/Fiji'])(
    'for that day, its start and its end in %s',
    (zone) => {
      const format = formatterFor(language, zone, '2026-08-20T08:15:00.000Z');
      const findEdge = (edge: string) => new Date(format.moment('2026-12-31', edge) as string).toISOString();
      const cases = [
        ['STILL_TIME_TO_PREPAY', 'day', '2026-12-31'],
        ['NOT_OVERDUE', 'due', '2026-12-31'],
        ['BILLED_BEFORE_OPENING', 'day', findEdge('start')],
        ['TOO_LATE_TO_OBJECT', 'until', findEdge('end')],
      ] as const;
      for (const [code, name, text] of cases) {
        const sentence = format.refusal({ code, message: `It is ${text}.`, values: [{ name, text }] });
        expect(sentence).toContain(day);
        expect(sentence).not.toContain(':00');
      }
    },
  );
});

it.each([
  ['en-GB', 'It is now 21 August 2026, 11:15 on the server.'],
  ['fr', 'Nous sommes le 21 août 2026, 11:15 sur le serveur.'],
])('In %s, only a refusal that depends on the clock names the server’s time', (language, sentence) => {
  const format = formatterFor(language, 'Pacific/Fiji', '2026-08-20T23:15:00.000Z');
  expect(format.refusal({ code: 'OCCURRED_IN_THE_FUTURE', message: 'No.' })).toContain(`. ${sentence}`);
  expect(format.refusal({ code: 'AMOUNT_NOT_POSITIVE', message: 'No.' })).not.toContain('2026');
});
