import { formatterFor } from './formatter.fixture';

describe.each([
  ['en-GB', '31 December'],
  ['fr', '31 décembre'],
  ['es', '31 de diciembre'],
])('A refusal in %s names %s', (language, day) => {
  it.each(['America/Guayaquil', 'Africa/Dakar', 'Pacific/Fiji'])(
    'for that day, its start and its end in %s',
    (zone) => {
      const format = formatterFor(language, zone, '2026-08-20T08:00:00.000Z');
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
