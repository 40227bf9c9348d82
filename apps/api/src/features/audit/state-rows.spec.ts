import { listState } from './state-rows';

it('listState lists one row for each entry of a map whose keys are numbers', () => {
  const hoursByYear = new Map([
    [2026, 12],
    [2027, 30],
  ]);

  expect(listState({ hoursByYear }).fields.map(({ field }) => field)).toEqual(['hoursByYear', 'hoursByYear']);
});
