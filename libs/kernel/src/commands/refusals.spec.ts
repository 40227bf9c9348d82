import { money } from '../values/money';
import { quantity } from '../values/quantity';
import { refusals, listRefusalSentences } from './refusals';

const table = {
  CLOSED: 'It is closed.',
  TOO_MANY: ['At most {most}, and {left} are left.', 'amount'],
  NOT_YET: ['It has not begun.', 'WAIT'],
  TAKEN: ['Somebody has it.', 'start', 'ASK_SOMEBODY'],
} as const;
const refusal = refusals(table);

describe('A table of refusals', () => {
  it('gives a code’s refusal with its message and remedy', () => {
    expect(refusal('CLOSED')).toStrictEqual({ code: 'CLOSED', message: 'It is closed.', remedy: 'REFRESH' });
  });

  it('formats numbers, amounts and quantities in the message', () => {
    const most = money(12_50, 'ETB');
    expect(refusal('TOO_MANY', { most, left: 3 }).message).toBe('At most 12.50 ETB, and 3 are left.');
    expect(refusal('TOO_MANY', { most, left: quantity('1.5', 'kg') }).message).toContain('1.5 kg are left.');
  });

  it('keeps the unformatted values in the refusal', () => {
    const most = money(12_50, 'ETB');
    expect(refusal('TOO_MANY', { most, left: 3 }).values).toStrictEqual({ most, left: 3 });
  });

  it('defaults the remedy to FIX_INPUT for a refusal that names a field, and to REFRESH otherwise', () => {
    expect(refusal('TOO_MANY', { most: 1, left: 0 }).remedy).toBe('FIX_INPUT');
    expect(refusal('CLOSED').remedy).toBe('REFRESH');
    expect(refusal('NOT_YET')).toMatchObject({ remedy: 'WAIT' });
    expect(refusal('TAKEN')).toMatchObject({ remedy: 'ASK_SOMEBODY', field: 'start' });
  });

  it('names the input field from the table, unless the caller gives another', () => {
    expect(refusal('TOO_MANY', { most: 1, left: 0 }).field).toBe('amount');
    expect(refusal('TOO_MANY', { most: 1, left: 0, field: 'lines.2' }).field).toBe('lines.2');
    expect(refusal('CLOSED', { field: 'id' }).field).toBe('id');
  });

  it('checks codes and their values at compile time', () => {
    // @ts-expect-error -- no such code
    expect(() => refusal('OPEN')).toThrow();
    // @ts-expect-error -- a value is missing
    expect(refusal('TOO_MANY', { most: 1 }).code).toBe('TOO_MANY');
    // @ts-expect-error -- all values are missing
    expect(refusal('TOO_MANY').code).toBe('TOO_MANY');
  });

  it('can be listed as pairs of code and message', () => {
    expect(listRefusalSentences(table)).toEqual([
      ['CLOSED', 'It is closed.'],
      ['TOO_MANY', 'At most {most}, and {left} are left.'],
      ['NOT_YET', 'It has not begun.'],
      ['TAKEN', 'Somebody has it.'],
    ]);
  });
});
