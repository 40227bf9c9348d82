import { noMessages } from '@jointly/domain';
import { instant } from '@jointly/kernel';
import { NextSearch } from './next-search';

describe('The next search of an association', () => {
  const begin = () => new NextSearch(instant('2026-01-05T17:04:00Z'), 'Asia/Kathmandu');

  it('comes after a day if nothing is left to tell', () => {
    const next = begin();
    next.noteTopics(noMessages, []);
    expect(next.at).toBe('2026-01-06T17:04:00.000Z');
  });

  it('comes with the first full ten minutes of the local morning if somebody waits for the night to end', () => {
    const next = begin();
    next.noteTopics(noMessages, [{ key: 'decide', dueAt: null }]);
    expect(next.at).toBe('2026-01-06T01:20:00.000Z');
  });

  it.each([
    ['2026-01-05T17:00:00.000Z', false],
    ['2026-01-06T09:00:00.000Z', true],
    ['2026-01-07T09:00:00.000Z', false],
  ])('comes soon only if a refused task can begin and end within a day: %s', (dueAt, isSoon) => {
    const next = begin();
    next.noteRefusedTask({ dueAt });
    expect(next.isSoon).toBe(isSoon);
  });
});
