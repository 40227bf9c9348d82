import { accept, firstRefusal, refuse, type Command, type Policy } from './decision';

const command = { type: 'Test', data: 3 } as unknown as Command<number>;
const atMost =
  (limit: number): Policy<number, number, object> =>
  ({ data }, state) =>
    data + state > limit ? { code: `ABOVE_${limit}`, message: `At most ${limit}.`, remedy: 'FIX_INPUT' } : undefined;

describe('firstRefusal', () => {
  test('returns the refusal of the first rule that fails', () => {
    expect(firstRefusal([atMost(9), atMost(4), atMost(2)], command, 2, {})?.code).toBe('ABOVE_4');
  });

  test('returns nothing if all rules pass', () => {
    expect(firstRefusal([atMost(9), atMost(5)], command, 2, {})).toBeUndefined();
    expect(firstRefusal([], command, 2, {})).toBeUndefined();
  });
});

test('accept gives the events, and refuse gives no events and the refusal', () => {
  const event = { type: 'Happened', data: {} };
  expect(accept(event)).toStrictEqual({ events: [event] });
  const refusal = { code: 'NO', message: 'No.', remedy: 'REFRESH' } as const;
  expect(refuse(refusal)).toStrictEqual({ events: [], refusal });
});
