import { orThrow } from './or-throw';

describe('orThrow', () => {
  it.each([0, '', false])('returns %p, which is a value', (value) => {
    expect(orThrow(value, 'the amount')).toBe(value);
  });

  it.each([undefined, null])('throws an error that names what is missing when it gets %p', (value) => {
    expect(() => orThrow(value, 'the winning offer')).toThrow('Jointly did not find the winning offer');
  });
});
