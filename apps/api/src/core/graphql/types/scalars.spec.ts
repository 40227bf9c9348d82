import { GraphQLError } from 'graphql';
import { DateTime } from './scalars';

describe('a DateTime', () => {
  it('is returned in UTC, whatever offset it was sent with', () => {
    expect(DateTime.parseValue('2026-05-01T09:30+03:00')).toBe('2026-05-01T06:30:00.000Z');
  });

  it.each(['2026-02-30T10:00:00Z', '2026-13-01T10:00:00Z', '2026-02-30', '2026-05-01T10:00', 7, null])(
    'is refused as a client error if it is invalid: %s',
    (value) => {
      expect(() => DateTime.parseValue(value)).toThrow(GraphQLError);
    },
  );
});
