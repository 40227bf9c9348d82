import { ifSet } from './if-set';

describe('ifSet', () => {
  it('leaves out undefined and null, and keeps the order of the other fields', () => {
    expect(Object.keys(ifSet({ to: 'a', dueAt: undefined, note: null, from: 'b' }))).toEqual(['to', 'from']);
  });

  it('keeps 0, an empty text and false', () => {
    const fields = { minor: 0, note: '', isFinal: false };
    expect(ifSet(fields)).toStrictEqual(fields);
  });
});
